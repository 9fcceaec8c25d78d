package dev.faultline.check;

import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** A base class for invariants that takes the name, reason and observed facts as arguments. */
public abstract class NamedInvariant implements Invariant {
  private final String name;
  private final String reason;
  private final List<Class<? extends Fact>> observed;

  protected NamedInvariant(String name, String reason, List<Class<? extends Fact>> observed) {
    this.name = name;
    this.reason = reason;
    this.observed = List.copyOf(observed);
  }

  @Override
  public final String name() {
    return name;
  }

  @Override
  public final String reason() {
    return reason;
  }

  @Override
  public final List<Class<? extends Fact>> observes() {
    return observed;
  }

  @Override
  public abstract void on(Fact fact, NodeId node, Verdicts verdicts);

  /** Sorts evidence oldest first, as {@link Verdicts#violated} requires. */
  protected static List<Sighting> inOrder(Sighting... evidence) {
    return Stream.of(evidence).sorted(Comparator.comparingLong(Sighting::event)).toList();
  }
}
