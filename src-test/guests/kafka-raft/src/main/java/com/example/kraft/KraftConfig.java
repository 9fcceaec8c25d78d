package com.example.kraft;

import dev.faultline.values.About;
import java.time.Duration;
import java.util.Map;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.raft.QuorumConfig;

/** The settings of Kafka's {@link QuorumConfig} that matter in a simulation, in milliseconds. */
public record KraftConfig(
    @About("How long a candidate waits for votes: controller.quorum.election.timeout.ms.")
        Duration electionTimeout,
    @About(
            "How long a follower waits for a successful fetch from the leader: controller.quorum.fetch.timeout.ms.")
        Duration fetchTimeout,
    @About("The maximum backoff between elections: controller.quorum.election.backoff.max.ms.")
        Duration electionBackoff,
    @About("How long a server waits for a response: controller.quorum.request.timeout.ms.")
        Duration requestTimeout,
    @About("How long a leader gathers records for a batch: controller.quorum.append.linger.ms.")
        Duration appendLinger,
    @About("The number of records between snapshots, each of which compacts the log.")
        int snapshotEvery,
    @About(
            "Whether the voter set is stored in the log (kraft.version 1) rather than in the static configuration (0).")
        boolean votersInLog) {

  /** Kafka's own, and snapshots that a short run meets. */
  static final KraftConfig DEFAULT =
      new KraftConfig(
          Duration.ofMillis(QuorumConfig.DEFAULT_QUORUM_ELECTION_TIMEOUT_MS),
          Duration.ofMillis(QuorumConfig.DEFAULT_QUORUM_FETCH_TIMEOUT_MS),
          Duration.ofMillis(QuorumConfig.DEFAULT_QUORUM_ELECTION_BACKOFF_MAX_MS),
          Duration.ofMillis(QuorumConfig.DEFAULT_QUORUM_REQUEST_TIMEOUT_MS),
          Duration.ofMillis(QuorumConfig.DEFAULT_QUORUM_LINGER_MS),
          50,
          true);

  /**
   * Makes sure that Kafka can work with them.
   *
   * @throws IllegalArgumentException when it cannot
   */
  void check() {
    requireMillis("electionTimeout", electionTimeout);
    requireMillis("fetchTimeout", fetchTimeout);
    requireMillis("electionBackoff", electionBackoff);
    requireMillis("requestTimeout", requestTimeout);
    if (snapshotEvery < 1) {
      throw new IllegalArgumentException("snapshotEvery must be at least 1, got " + snapshotEvery);
    }
  }

  private static void requireMillis(String name, Duration setting) {
    if (setting.toMillis() < 1) {
      throw new IllegalArgumentException(name + " is at least 1ms");
    }
  }

  /** The same for the library. */
  QuorumConfig toLibrary() {
    return new QuorumConfig(
        new AbstractConfig(
            QuorumConfig.CONFIG_DEF,
            Map.of(
                QuorumConfig.QUORUM_ELECTION_TIMEOUT_MS_CONFIG, millis(electionTimeout),
                QuorumConfig.QUORUM_FETCH_TIMEOUT_MS_CONFIG, millis(fetchTimeout),
                QuorumConfig.QUORUM_ELECTION_BACKOFF_MAX_MS_CONFIG, millis(electionBackoff),
                QuorumConfig.QUORUM_REQUEST_TIMEOUT_MS_CONFIG, millis(requestTimeout),
                QuorumConfig.QUORUM_LINGER_MS_CONFIG, millis(appendLinger)),
            false));
  }

  private static int millis(Duration setting) {
    return Math.toIntExact(setting.toMillis());
  }
}
