package dev.faultline.protocols.twophase;

import dev.faultline.disk.Disk;
import dev.faultline.disk.NamedDisk;
import dev.faultline.node.Context;
import dev.faultline.protocols.logs.LogSettings;
import dev.faultline.protocols.multipaxos.MultiPaxosMessage;
import dev.faultline.protocols.multipaxos.system.MultiPaxosProtocol;
import dev.faultline.protocols.raft.RaftConfig;
import dev.faultline.protocols.raft.RaftMessage;
import dev.faultline.protocols.raft.system.RaftProtocol;
import dev.faultline.protocols.replicated.LeaderProgram;
import dev.faultline.protocols.replicated.LogServer;
import dev.faultline.protocols.replicated.ReplicatedLog;
import dev.faultline.protocols.replicated.StateMachine;
import dev.faultline.protocols.twophase.TwoPhaseMessage.OfMultiPaxos;
import dev.faultline.protocols.twophase.TwoPhaseMessage.OfRaft;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * The replicated log in which coordinators store their decisions.
 *
 * @param <M> the messages of the log's protocol
 * @param system the log's deployment on the coordinators
 * @param messages the class of the log's messages
 * @param wrap wraps one of them in a two-phase commit message
 */
public record DecisionLog<M>(
    ReplicatedLog<M> system, Class<M> messages, Function<M, TwoPhaseMessage> wrap) {
  private static final String NAME = "log";

  private static final int SNAPSHOT_EVERY = 1_000;

  /** Returns the log for a configuration; empty with a single coordinator. */
  public static Optional<DecisionLog<?>> of(TwoPhaseConfig config, List<NodeId> coordinators) {
    return switch (config.coordinator()) {
      case ALONE -> Optional.empty();
      case RAFT ->
          Optional.of(
              new DecisionLog<>(
                  new RaftProtocol()
                      .deploy(settings(config).raft(), coordinators, Optional.empty()),
                  RaftMessage.class,
                  OfRaft::new));
      case MULTI_PAXOS ->
          Optional.of(
              new DecisionLog<>(
                  new MultiPaxosProtocol()
                      .deploy(settings(config).multiPaxos(), coordinators, Optional.empty()),
                  MultiPaxosMessage.class,
                  OfMultiPaxos::new));
    };
  }

  /**
   * Checks that a rolling upgrade keeps the coordinators and their log compatible.
   *
   * @throws IllegalArgumentException if it does not
   */
  public static void checkUpgrade(TwoPhaseConfig before, TwoPhaseConfig after) {
    if (before.coordinator() != after.coordinator()
        || before.coordinators() != after.coordinators()) {
      throw new IllegalArgumentException(
          "an upgrade cannot change 'coordinator' or 'replicas', because upgraded servers would lose earlier commit decisions");
    }
    if (before.coordinator() != Coordination.ALONE) {
      settings(before).checkUpgrade(settings(after));
    }
  }

  private static LogSettings settings(TwoPhaseConfig config) {
    return new LogSettings(
        config.electionTimeout(), SNAPSHOT_EVERY, RaftConfig.DEFAULT.clientRetry());
  }

  /** Returns the log's part of a coordinator's disk. */
  public Disk disk(Disk whole) {
    return new NamedDisk(NAME, whole);
  }

  LogServer<M> server(
      Context<TwoPhaseMessage> context, StateMachine<?, ?> machine, LeaderProgram program) {
    return system.server(context.embed(NAME, wrap), machine, program);
  }
}
