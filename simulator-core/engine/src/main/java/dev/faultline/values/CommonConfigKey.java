package dev.faultline.values;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** The keys that mean the same in every protocol, each with other words for it. */
public enum CommonConfigKey {
  REPLICAS(
      "replicas",
      "replication factor",
      "replicationFactor replication numReplicas replicaCount rf copies dfs.replication default.replication.factor"),
  MIN_IN_SYNC("minInSync", "minimum of in-sync replicas", "min.insync.replicas minIsr"),
  SHARDS("shards", "number of shards", "numShards shardCount partitions num.partitions"),
  VALUE_SIZE("valueSize", "size of values", "valueBytes recordBytes recordSize writeBytes"),
  HEARTBEAT("heartbeat", "heartbeat interval", "heartbeatInterval heartbeatPeriod heartbeatEvery"),
  FAILURE_TIMEOUT("failureTimeout", "timeout of a failure detector", "heartbeatTimeout"),
  GOSSIP_INTERVAL("gossipInterval", "gossip interval", "gossipPeriod gossipEvery"),
  CLIENT_RETRY("clientRetry", "wait before a request is repeated", "rpcRetry clientRetryInterval"),
  BACKOFF("backoff", "backoff before a retry", "retryBackoff reconnectBackoff"),
  MAX_INFLIGHT("maxInflight", "limit on unacknowledged messages", "maxOutstanding pipeline NSTART"),
  SNAPSHOT_EVERY(
      "snapshotEvery", "snapshot interval", "compactEvery snapshotCount snapshotThreshold"),
  RECOVER_WITHIN("recoverWithin", "time that recovery may take", "recoversWithin");

  private final String key;
  private final String meaning;
  private final String synonyms;

  CommonConfigKey(String key, String meaning, String synonyms) {
    this.key = key;
    this.meaning = meaning;
    this.synonyms = synonyms;
  }

  public String key() {
    return key;
  }

  /** Returns what the key sets, as a noun without an article. */
  public String meaning() {
    return meaning;
  }

  /** Returns whether a key is that of a time for which the real systems have different units. */
  public static boolean needsUnit(String key) {
    return key.equals(HEARTBEAT.key) || key.equals(FAILURE_TIMEOUT.key);
  }

  /** Returns the common key that a word stands for, whatever its case and its separators. */
  public static Optional<CommonConfigKey> meantBy(String word) {
    return Stream.of(values()).filter(common -> common.words().contains(letters(word))).findFirst();
  }

  /** Returns whether another key, such as {@code heartbeatMillis}, contains this one. */
  public boolean isPartOf(String other) {
    return letters(other).contains(letters(key));
  }

  private List<String> words() {
    return Stream.of((key + " " + synonyms).split(" ")).map(CommonConfigKey::letters).toList();
  }

  private static String letters(String word) {
    return word.replaceAll("[._-]", "").toLowerCase(Locale.ROOT);
  }
}
