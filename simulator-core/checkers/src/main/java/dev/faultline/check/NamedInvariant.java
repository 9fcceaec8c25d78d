package dev.faultline.check;

import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A base class for invariants that takes the name, reason and observed facts as arguments. */
public abstract class NamedInvariant implements Invariant {
  private final InvariantGroupSettings group;
  private final String name;
  private final String reason;
  private final List<Class<? extends Fact>> observed;

  protected NamedInvariant(String name, String reason, List<Class<? extends Fact>> observed) {
    this(InvariantGroupSettings.NONE, name, reason, observed);
  }

  /** Creates an invariant of a group; the name is without the group's prefix. */
  protected NamedInvariant(
      InvariantGroupSettings group,
      String name,
      String reason,
      List<Class<? extends Fact>> observed) {
    this.group = group;
    this.name = group.prefix() + name;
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
  public boolean mayBeIdle() {
    return group.idleAllowed();
  }

  @Override
  public Optional<FactAssertion> claim(Fact fact, NodeId node) {
    return group.observedOnly() && !observed.contains(fact.getClass())
        ? Optional.empty()
        : group.claims().apply(fact, node);
  }

  @Override
  public abstract void on(Fact fact, NodeId node, Verdicts verdicts);

  /** Reports a violation whose only evidence is the current fact. */
  @SuppressWarnings("AnnotateFormatMethod") // the core has no dependency on Error Prone
  protected static void violated(Verdicts verdicts, String format, Object... args) {
    verdicts.violated(List.of(verdicts.sighting()), format, args);
  }

  /** Like {@link #violated(Verdicts, String, Object...)}, for a message with a signature. */
  protected static void violated(Verdicts verdicts, ViolationMessage message) {
    verdicts.violated(List.of(verdicts.sighting()), message);
  }

  /** Returns the current fact, preceded by an earlier one if there is any. */
  protected static List<Sighting> evidence(@Nullable Sighting earlier, Verdicts verdicts) {
    return earlier == null ? List.of(verdicts.sighting()) : List.of(earlier, verdicts.sighting());
  }

  /** Sorts evidence oldest first, as {@link Verdicts#violated} requires. */
  protected static List<Sighting> inOrder(Sighting... evidence) {
    return Stream.of(evidence).sorted(Comparator.comparingLong(Sighting::event)).toList();
  }
}
