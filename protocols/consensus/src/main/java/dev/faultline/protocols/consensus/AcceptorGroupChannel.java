package dev.faultline.protocols.consensus;

import dev.faultline.node.Context;
import dev.faultline.node.Timer;
import dev.faultline.protocols.consensus.ConsensusMessage.AskGroup;
import dev.faultline.protocols.consensus.ConsensusMessage.ToGroup;
import dev.faultline.protocols.paxos.PaxosMessage;
import dev.faultline.protocols.paxos.ProposerBackoff;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * A proposer's channel to a group of acceptors. It sends to one member, and fails over to the next
 * after a timeout. The timeout doubles with each consecutive failover, because the group may be
 * overloaded rather than down. Only the newest request for each key is resent.
 */
final class AcceptorGroupChannel {
  private final Context<ConsensusMessage> context;
  private final Group group;
  private final Duration timeout;
  private final Timer timer;
  private final Map<String, PendingRequest> pending = new LinkedHashMap<>();
  private NodeId leader;

  private int consecutiveTimeouts;

  /**
   * A request that the group has not answered yet.
   *
   * @param tries how many members are left to try, including the current one
   */
  private record PendingRequest(ToGroup message, int tries) {
    PendingRequest next(NodeId silent) {
      return new PendingRequest(message.insteadOf(silent), tries - 1);
    }
  }

  AcceptorGroupChannel(Context<ConsensusMessage> context, Group group, Duration timeout) {
    this.context = context;
    this.group = group;
    this.timeout = timeout;
    leader = group.members().getFirst();
    timer = context.timer("silence of group " + group.number(), this::failOver);
  }

  void send(ToGroup message) {
    pending.put(message.content().key(), new PendingRequest(message, group.members().size()));
    context.send(leader, message);
    if (!timer.isRunning()) {
      restartTimer();
    }
  }

  /** Handles a response, and treats its sender as the group's leader from now on. */
  void answered(NodeId member, PaxosMessage content) {
    leader = member;
    consecutiveTimeouts = 0;
    PendingRequest request = pending.get(content.key());
    if (request != null && request.message().content().equals(content)) {
      pending.remove(content.key());
    }
    restartTimer();
  }

  void cancelVote(String key) {
    PendingRequest request = pending.get(key);
    if (request != null && request.message() instanceof AskGroup) {
      pending.remove(key);
      restartTimer();
    }
  }

  private void restartTimer() {
    if (pending.isEmpty()) {
      timer.cancel();
    } else {
      timer.restart(ProposerBackoff.doubled(timeout, consecutiveTimeouts));
    }
  }

  private void failOver() {
    consecutiveTimeouts++;
    NodeId silent = leader;
    leader = group.next(silent);
    pending.values().removeIf(request -> request.tries() == 1);
    pending.replaceAll((key, request) -> request.next(silent));
    pending.values().forEach(request -> context.send(leader, request.message()));
    restartTimer();
  }
}
