package dev.faultline.protocols.leaderless.invariants;

import dev.faultline.protocols.leaderless.config.QuorumConfig;
import java.util.Locale;

/** What the store is checked for. Those named like a guarantee depend on the settings. */
public enum QuorumSafetyProperty {
  CONSISTENCY_LEVEL_MET(
      Kind.CAUSE, "A request that ends with too few replicas may not overlap with later ones."),
  REPLICAS_KEEP_VERSIONS(
      Kind.CAUSE,
      "A replica that drops a version which nothing supersedes may drop its last copy."),
  TOMBSTONES_KEPT(
      Kind.CAUSE,
      "Without the tombstone, a replica that missed the delete can bring the value back."),
  HINTS_KEPT(
      Kind.CAUSE,
      "A hint may be the only copy of an acknowledged write, which is then lost with it."),
  REPAIRS_COMPLETE(
      Kind.CAUSE,
      "A write or delete that anti-entropy skips may never reach the replica that missed it."),
  GENERATIONS_INCREASE(
      Kind.CAUSE,
      "A server that reuses a generation may execute a write from before its restart again."),
  CONSISTENT_RANGE_MOVEMENT(
      Kind.CAUSE,
      "If a new replica lacks what the old one had, a quorum can miss an acknowledged write."),
  FAILED_MEANS_NO_EFFECT(
      Kind.EFFECT, "A client that is told that a write failed assumes that nobody will read it."),
  READS_SEE_WRITES(
      Kind.EFFECT, "A client could read data that an acknowledged write had already replaced."),
  MONOTONIC_QUORUM_READS(
      Kind.EFFECT, "Clients could act on a write that they read, and then see it disappear."),
  NO_RESURRECTION(
      Kind.EFFECT, "Clients could read data again after its deletion was acknowledged."),
  NO_LOST_WRITES(Kind.AT_REST, "A write was acknowledged, but no later read will reflect it."),
  NO_LOST_UPDATES(Kind.AT_REST, "A read-modify-write was acknowledged, but its change is gone."),
  REPLICAS_CONVERGE(
      Kind.AT_REST, "The result of a read keeps depending on the replica that serves it."),
  HANDOFFS_FINISH(
      Kind.AT_REST,
      "Undelivered hints and unfinished range movements leave replicas without their data.");

  enum Kind {
    CAUSE,
    EFFECT,
    AT_REST
  }

  final Kind kind;
  final String reason;

  QuorumSafetyProperty(Kind kind, String reason) {
    this.kind = kind;
    this.reason = reason;
  }

  String checkName() {
    return "quorum-store/" + key();
  }

  String key() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  boolean isRequiredBy(QuorumConfig config) {
    return config.require().stream().anyMatch(guarantee -> guarantee.name().equals(name()));
  }
}
