package dev.faultline.protocols.storage;

import dev.faultline.node.Correction;
import dev.faultline.values.Semantics;

/** The corrections of the stores and the cache. */
public enum StorageCorrection implements Correction {
  PREWARMING_IS_DEFERRED(
      Semantics.V6,
      "A cache of unlimited capacity loads its prewarmed keys beyond the first 10 000 only when they are used."),
  QUORUM_REPLICAS_ARE_SPREAD(
      Semantics.V6,
      "`quorum-store` spreads a key's replicas over regions, zones and racks (`class: SimpleStrategy` ignores them)."),
  SHARD_REPLICAS_ARE_SPREAD(
      Semantics.V6,
      "`sharded-store` spreads a shard's replicas over regions and racks as well as zones, and warnings about stopped servers take that placement into account."),
  CLIENTS_FOLLOW_THE_JAVA_DRIVER(
      Semantics.V7,
      "In the mode `cassandra`, clients of `quorum-store` behave like Cassandra's Java driver, and lose requests in flight to a failed coordinator (`driver: false` restores the former client, which `clientHeartbeat` needs)."),
  QUORUM_KV_HAS_THE_DRIVER_TIMEOUT(
      Semantics.V7, "The default `workload.timeout` of `quorum-kv` is 2s instead of 1s."),
  WIPED_SERVER_AWAITS_REPLACEMENT(
      Semantics.V7,
      "A wiped server of `quorum-store` stays out of the ring until it is replaced, and a dead server may replace itself."),
  RING_CHANGES_CHECK_FOR_DEAD_SERVERS(
      Semantics.V7,
      "A membership change in `quorum-store` first finds out which servers are down, removes a dead one without its help, and is refused if a server that it must stream from is down."),
  DEAD_SERVER_DISCARDS_ITS_HINTS(
      Semantics.V7,
      "A server of `quorum-store` that was removed as dead discards the hints that it holds if it returns."),
  HINT_WINDOW_IS_PERSISTENT(
      Semantics.V7,
      "With `hint_window_persistent_enabled`, no further hints are stored for a server once its oldest hint is older than the hint window."),
  COMMIT_LOG_LAG_BLOCKS_WRITES(
      Semantics.V7,
      "With a periodic commit log, writes wait while the last sync is older than `periodic_commitlog_sync_lag_block`."),
  READS_PREFER_THE_OWN_RACK(
      Semantics.V7,
      "Within its region, a coordinator of `quorum-store` prefers to read from its own zone and rack."),
  DIGEST_MISMATCH_REPEATS_THE_READ(
      Semantics.V7,
      "In the mode `cassandra`, a read whose replicas disagree takes a second round for the full rows."),
  WRITE_AT_ANY_NEVER_TIMES_OUT(
      Semantics.V7,
      "In the mode `cassandra`, a write at `ANY` succeeds even if no hint could be stored."),
  SHARD_LEADER_AWAITS_ITS_OWN_DISK(
      Semantics.V7,
      "A leader of `sharded-store` answers only once its own disk has the writes that the answer reveals."),
  STOP_HANDS_OVER_SHARDS(
      Semantics.V7,
      "On `stop`, a server of `sharded-store` hands over the shards that it leads before it exits."),
  SHARD_CLIENT_NOTICES_BROKEN_CONNECTIONS(
      Semantics.V7,
      "A client of `sharded-store` turns to the next replica when a connection is refused or reset, without waiting for a timeout.");

  private final Semantics since;
  private final String description;

  StorageCorrection(Semantics since, String description) {
    this.since = since;
    this.description = description;
  }

  @Override
  public Semantics since() {
    return since;
  }

  @Override
  public String description() {
    return description;
  }
}
