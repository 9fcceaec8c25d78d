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
 * An operator wants another member to lead, as in Raft (Ongaro's dissertation, section 3.10). The
 * leader asks it once to stand for election, and serves on. When nothing has come of it after an
 * election timeout, it is given up.
 */
final class Handover {
  private final Context<MultiPaxosMessage> context;
  private final Replication replication;
  private final Duration patience;
  private final Timer timer;

  /** The latest order, until this server hears who leads instead. */
  private @Nullable Wanted latest;

  /** Who confirms it, confirms that nobody has taken over. */
  private long roundAfter;

  private record Wanted(NodeId operator, long number, NodeId to) {}

  Handover(Context<MultiPaxosMessage> context, MultiPaxosConfig config, Replication replication) {
    this.context = context;
    this.replication = replication;
    this.patience = config.electionTimeout().max();
    this.timer = context.timer("leadership transfer", this::giveUp);
  }

  /** Tries it, unless it was tried; then the operator asks what became of it. */
  void ask(NodeId operator, long number, NodeId to) {
    Wanted wanted = new Wanted(operator, number, to);
    if (!wanted.equals(latest)) {
      latest = wanted;
      roundAfter = 0;
      replication.handOverTo(to);
      timer.restart(patience);
    } else if (!timer.isRunning()) {
      giveUp();
    }
  }

  private void giveUp() {
    roundAfter = replication.startRound();
    proceed();
  }

  /** Tells the operator that it was in vain, once that is sure; call it after any news. */
  void proceed() {
    if (latest != null && roundAfter > 0 && replication.isConfirmed(roundAfter)) {
      roundAfter = 0;
      String why = latest.to() + " did not take over in time";
      context.send(latest.operator(), new Refused(latest.number(), why));
    }
  }

  /** This server leads no more. */
  void stop() {
    roundAfter = 0;
    timer.cancel();
  }

  /** Another server leads: whoever wanted this one to hand over hears of it at once. */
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
