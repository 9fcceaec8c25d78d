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
public record InvariantGroup(
    String prefix,
    boolean idleAllowed,
    BiFunction<Fact, NodeId, Optional<Claim>> claims,
    boolean observedOnly) {
  static final InvariantGroup NONE =
      new InvariantGroup("", false, (fact, node) -> Optional.empty(), false);

  /** Returns the group of a protocol, whose invariants are named {@code protocol/property}. */
  public static InvariantGroup of(
      String protocol, BiFunction<Fact, NodeId, Optional<Claim>> claims) {
    return new InvariantGroup(protocol + "/", false, claims, false);
  }

  public InvariantGroup mayBeIdle() {
    return new InvariantGroup(prefix, true, claims, observedOnly);
  }

  public InvariantGroup claimingOnlyObservedFacts() {
    return new InvariantGroup(prefix, idleAllowed, claims, true);
  }
}
