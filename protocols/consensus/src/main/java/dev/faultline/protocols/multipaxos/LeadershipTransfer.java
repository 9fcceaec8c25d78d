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

  /** The heartbeat round whose confirmation proves that no other server took over; 0 for none. */
  private long confirmationRound;

  private record TransferRequest(NodeId operator, long number, NodeId to) {}

  LeadershipTransfer(
      Context<MultiPaxosMessage> context, MultiPaxosConfig config, Replication replication) {
    this.context = context;
    this.replication = replication;
    this.timeout = config.electionTimeout().max();
    this.timer = context.timer("leadership transfer", this::giveUp);
  }

  /** Starts a transfer. A repeated request only asks for the outcome of the earlier attempt. */
  void ask(NodeId operator, long number, NodeId to) {
    TransferRequest request = new TransferRequest(operator, number, to);
    if (!request.equals(latest)) {
      latest = request;
      confirmationRound = 0;
      replication.transferTo(to);
      timer.restart(timeout);
    } else if (!timer.isRunning()) {
      giveUp();
    }
  }

  private void giveUp() {
    confirmationRound = replication.startRound();
    proceed();
  }

  /** Reports a failed transfer once the failure is certain. Call after any state change. */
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
