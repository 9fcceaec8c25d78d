package com.example.microraft;

import dev.faultline.values.About;
import io.microraft.RaftConfig;
import java.time.Duration;

/** The settings of MicroRaft's {@link RaftConfig} that matter in a simulation. */
public record MicroRaftConfig(
    @About("The minimum election timeout; in whole milliseconds.") Duration electionTimeout,
    @About("The maximum interval between a leader's heartbeats; in whole seconds.")
        Duration heartbeatPeriod,
    @About("How long a follower waits for a heartbeat from the leader; in whole seconds.")
        Duration heartbeatTimeout,
    @About("The number of commits between snapshots.") int snapshotEvery) {

  /** Everything as quick as the library allows, and snapshots that a short run meets. */
  static final MicroRaftConfig DEFAULT =
      new MicroRaftConfig(Duration.ofMillis(500), Duration.ofSeconds(1), Duration.ofSeconds(3), 50);

  /**
   * The same for the library.
   *
   * @throws IllegalArgumentException when it refuses them
   */
  RaftConfig toLibrary() {
    return RaftConfig.newBuilder()
        .setLeaderElectionTimeoutMillis(electionTimeout.toMillis())
        .setLeaderHeartbeatPeriodSecs(heartbeatPeriod.toSeconds())
        .setLeaderHeartbeatTimeoutSecs(heartbeatTimeout.toSeconds())
        .setCommitCountToTakeSnapshot(snapshotEvery)
        .build();
  }
}
