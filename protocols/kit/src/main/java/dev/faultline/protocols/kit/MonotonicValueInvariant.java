package dev.faultline.protocols.kit;

import dev.faultline.check.FactAssertion;
import dev.faultline.check.NamedInvariant;
import dev.faultline.check.Sighting;
import dev.faultline.check.Verdicts;
import dev.faultline.check.ViolationMessage;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToLongFunction;

/** The invariant behind {@link DeploymentSpec#neverDecreases}. */
final class MonotonicValueInvariant<F extends Fact> extends NamedInvariant {
  private final ToLongFunction<Fact> number;

  /** The latest fact of each node; never iterated. */
  private final Map<NodeId, Sighting> latest = new HashMap<>();

  MonotonicValueInvariant(String name, Class<F> type, ToLongFunction<F> number) {
    super(name, "Other nodes may have acted on the greater number.", List.of(type));
    this.number = fact -> number.applyAsLong(type.cast(fact));
  }

  @Override
  public Optional<FactAssertion> claim(Fact fact, NodeId node) {
    return observes().getFirst().isInstance(fact)
        ? Optional.of(new FactAssertion(node.name(), Long.toString(number.applyAsLong(fact))))
        : Optional.empty();
  }

  @Override
  public void on(Fact fact, NodeId node, Verdicts verdicts) {
    Sighting before = latest.put(node, verdicts.sighting());
    if (before != null && number.applyAsLong(fact) < number.applyAsLong(before.fact())) {
      verdicts.violated(
          List.of(before, verdicts.sighting()),
          ViolationMessage.of(
              "the value that %s reports went back from %d to %d, but it must never decrease",
              node, number.applyAsLong(before.fact()), number.applyAsLong(fact)));
    }
  }
}
