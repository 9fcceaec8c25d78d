package dev.faultline.protocols.multipaxos;

import dev.faultline.node.Context;
import dev.faultline.node.Timer;
import dev.faultline.protocols.multipaxos.MultiPaxosMessage.AskElsewhere;
import dev.faultline.protocols.multipaxos.MultiPaxosMessage.Carried;
import dev.faultline.protocols.multipaxos.MultiPaxosMessage.Refused;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Leadership transfer, as in Raft (Ongaro's dissertation, section 3.10). The leader asks the target
 * once to campaign and keeps serving. It aborts the transfer after an election timeout.
 */
final class LeadershipTransfer {
  private final Context<MultiPaxosMessage> context;
  private final Replication replication;
  private final Duration timeout;
  private final Timer timer;

  /** The latest transfer request, kept until this server hears from a new leader. */
  private @Nullable TransferRequest latest;

  /**
   * After a timeout, the heartbeat round that must confirm that this server still leads; else 0.
   */
  private long confirmationRound;

  private record TransferRequest(NodeId operator, long number, NodeId to) {}

  LeadershipTransfer(
      Context<MultiPaxosMessage> context, MultiPaxosConfig config, Replication replication) {
    this.context = context;
    this.replication = replication;
    this.timeout = config.electionTimeout().max();
    this.timer = context.timer("leadership transfer", this::onTimeout);
  }

  /** Starts a transfer. A retry of the same request does not restart it, but gets its outcome. */
  void ask(NodeId operator, long number, NodeId to) {
    TransferRequest request = new TransferRequest(operator, number, to);
    if (!request.equals(latest)) {
      latest = request;
      confirmationRound = 0;
      replication.transferTo(to);
      timer.restart(timeout);
    } else if (!timer.isRunning()) {
      onTimeout();
    }
  }

  private void onTimeout() {
    confirmationRound = replication.startRound();
    proceed();
  }

  /**
   * Refuses a timed-out transfer once a quorum confirms this leader. Call after any state change.
   */
  void proceed() {
    if (latest != null && confirmationRound > 0 && replication.isConfirmed(confirmationRound)) {
      confirmationRound = 0;
      String why = latest.to() + " did not take over in time";
      context.send(latest.operator(), new Refused(latest.number(), why));
    }
  }

  /** Cancels the timeout because this server is no longer leader. */
  void stop() {
    confirmationRound = 0;
    timer.cancel();
  }

  /** Answers a pending transfer request as soon as another server is known to lead. */
  void follow(NodeId leader) {
    if (latest != null) {
      long number = latest.number();
      context.send(
          latest.operator(),
          leader.equals(latest.to())
              ? new Carried(number)
              : new AskElsewhere(number, Optional.of(leader)));
      latest = null;
    }
  }
}
