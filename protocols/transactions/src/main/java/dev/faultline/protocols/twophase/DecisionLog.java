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
 * The replicated log in which coordinators keep what they decide.
 *
 * @param <M> the messages of its protocol
 * @param system the servers of the log: those that coordinate
 * @param messages their class
 * @param wrap makes a message of two-phase commit of one
 */
public record DecisionLog<M>(
    ReplicatedLog<M> system, Class<M> messages, Function<M, TwoPhaseMessage> wrap) {
  private static final String NAME = "log";

  private static final int SNAPSHOT_EVERY = 1_000;

  /** The log of a system that is set up so; empty where one server coordinates alone. */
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
   * Makes sure that coordinators before and after an upgrade keep the same log and get along.
   *
   * @throws IllegalArgumentException when they do not, saying which rule they break
   */
  public static void checkUpgrade(TwoPhaseConfig before, TwoPhaseConfig after) {
    if (before.coordinator() != after.coordinator()
        || before.coordinators() != after.coordinators()) {
      throw new IllegalArgumentException(
          "an upgrade keeps coordinator and replicas: those that were upgraded would not know what"
              + " the others decided");
    }
    if (before.coordinator() != Coordination.ALONE) {
      settings(before).checkUpgrade(settings(after));
    }
  }

  private static LogSettings settings(TwoPhaseConfig config) {
    return new LogSettings(
        config.electionTimeout(), SNAPSHOT_EVERY, RaftConfig.DEFAULT.clientRetry());
  }

  /** The log's part of a coordinator's disk. */
  public Disk disk(Disk whole) {
    return new NamedDisk(NAME, whole);
  }

  /** The server of the log at a coordinator. */
  LogServer<M> server(
      Context<TwoPhaseMessage> context, StateMachine<?, ?> machine, LeaderProgram program) {
    return system.server(context.embed(NAME, wrap), machine, program);
  }
}
