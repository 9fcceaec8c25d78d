package dev.faultline.values;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** The keys that mean the same in every protocol, each with other words for it. */
public enum CommonConfigKey {
  REPLICAS(
      "replicas",
      "replicationFactor replication numReplicas replicaCount rf copies dfs.replication default.replication.factor"),
  MIN_IN_SYNC("minInSync", "min.insync.replicas minIsr"),
  SHARDS("shards", "numShards shardCount partitions num.partitions"),
  VALUE_SIZE("valueSize", "valueBytes recordBytes recordSize writeBytes"),
  HEARTBEAT("heartbeat", "heartbeatInterval heartbeatPeriod heartbeatEvery"),
  FAILURE_TIMEOUT("failureTimeout", "heartbeatTimeout"),
  GOSSIP_INTERVAL("gossipInterval", "gossipPeriod gossipEvery"),
  CLIENT_RETRY("clientRetry", "rpcRetry clientRetryInterval"),
  BACKOFF("backoff", "retryBackoff reconnectBackoff"),
  MAX_INFLIGHT("maxInflight", "maxOutstanding pipeline NSTART"),
  SNAPSHOT_EVERY("snapshotEvery", "compactEvery snapshotCount snapshotThreshold"),
  RECOVER_WITHIN("recoverWithin", "recoversWithin");

  private final String key;
  private final String synonyms;

  CommonConfigKey(String key, String synonyms) {
    this.key = key;
    this.synonyms = synonyms;
  }

  public String key() {
    return key;
  }

  /** Returns whether a key is that of a time for which the real systems have different units. */
  public static boolean needsUnit(String key) {
    return key.equals(HEARTBEAT.key) || key.equals(FAILURE_TIMEOUT.key);
  }

  /** Returns the common key that a word stands for, whatever its case and its separators. */
  public static Optional<CommonConfigKey> meantBy(String word) {
    return Stream.of(values()).filter(common -> common.words().contains(letters(word))).findFirst();
  }

  private List<String> words() {
    return Stream.of((key + " " + synonyms).split(" ")).map(CommonConfigKey::letters).toList();
  }

  private static String letters(String word) {
    return word.replaceAll("[._-]", "").toLowerCase(Locale.ROOT);
  }
}
