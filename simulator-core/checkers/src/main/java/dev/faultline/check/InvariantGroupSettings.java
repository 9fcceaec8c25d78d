package dev.faultline.check;

import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.Optional;
import java.util.function.BiFunction;

/**
 * What the {@linkplain NamedInvariant invariants} of one protocol have in common.
 *
 * @param prefix begins their names
 * @param idleAllowed see {@link Invariant#mayBeIdle}
 * @param claims see {@link Invariant#claim}
 * @param observedOnly whether only the facts that an invariant observes have a claim
 */
public record InvariantGroupSettings(
    String prefix,
    boolean idleAllowed,
    BiFunction<Fact, NodeId, Optional<FactAssertion>> claims,
    boolean observedOnly) {
  static final InvariantGroupSettings NONE =
      new InvariantGroupSettings("", false, (fact, node) -> Optional.empty(), false);

  /** Returns the group of a protocol, whose invariants are named {@code protocol/property}. */
  public static InvariantGroupSettings of(
      String protocol, BiFunction<Fact, NodeId, Optional<FactAssertion>> claims) {
    return new InvariantGroupSettings(protocol + "/", false, claims, false);
  }

  public InvariantGroupSettings mayBeIdle() {
    return new InvariantGroupSettings(prefix, true, claims, observedOnly);
  }

  public InvariantGroupSettings claimingOnlyObservedFacts() {
    return new InvariantGroupSettings(prefix, idleAllowed, claims, true);
  }
}
