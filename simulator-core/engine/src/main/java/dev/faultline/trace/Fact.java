package dev.faultline.trace;

import org.apiguardian.api.API;

/**
 * A domain event that a node reports, named as in its protocol's paper: {@code BecameLeader(term)},
 * {@code Committed(index, term, value)}. Invariants, coverage, traces and diagrams see a node only
 * through its facts.
 *
 * <p>A fact must be a record whose components are numbers, booleans, strings, enums, {@link
 * dev.faultline.values.NodeId}s, or optionals, lists and records of these.
 *
 * <p>Let all facts of a protocol implement one sealed interface. If invariants observe any facts, a
 * fault trigger can name only those, and the other members of their sealed interfaces.
 */
@API(status = API.Status.STABLE)
public interface Fact {
  /**
   * Describes the fact as a phrase that follows the node's name: {@code "became leader of term 4"}.
   * A stored failure uses this text to describe and recognise the facts that its scenario must
   * reach to still test the bug (its witness).
   */
  default String describe() {
    return FactFormatter.of(this);
  }

  /**
   * Returns whether a text describes this fact. Stored failures keep facts as text, so a fact whose
   * {@link #describe} has changed must override this method to accept the old wording too.
   */
  default boolean isDescribedBy(String words) {
    return words.equals(describe());
  }
}
