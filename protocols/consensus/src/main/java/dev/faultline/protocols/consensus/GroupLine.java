package dev.faultline.protocols.consensus;

import dev.faultline.node.Context;
import dev.faultline.node.Timer;
import dev.faultline.protocols.consensus.ConsensusMessage.AskGroup;
import dev.faultline.protocols.consensus.ConsensusMessage.ToGroup;
import dev.faultline.protocols.paxos.Pace;
import dev.faultline.protocols.paxos.PaxosMessage;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * How a proposer reaches a group: through one member, and through the next one when that one is
 * silent for too long. When that one is silent, too, the group may be busy rather than down, and
 * would get ever more to do: so each silence doubles the wait for the next. One thing at a time is
 * open about each key, the newest.
 */
final class GroupLine {
  private final Context<ConsensusMessage> context;
  private final Group group;
  private final Duration patience;
  private final Timer silence;
  private final Map<String, Errand> open = new LinkedHashMap<>();
  private NodeId leader;

  /** How many members in a row were silent. */
  private int silences;

  /**
   * What the group has not answered yet.
   *
   * @param tries how many members are still asked, this one included
   */
  private record Errand(ToGroup message, int tries) {
    Errand next(NodeId silent) {
      return new Errand(message.insteadOf(silent), tries - 1);
    }
  }

  GroupLine(Context<ConsensusMessage> context, Group group, Duration patience) {
    this.context = context;
    this.group = group;
    this.patience = patience;
    leader = group.members().getFirst();
    silence = context.timer("silence of group " + group.number(), this::passOver);
  }

  Group group() {
    return group;
  }

  void send(ToGroup message) {
    open.put(message.content().key(), new Errand(message, group.members().size()));
    context.send(leader, message);
    if (!silence.isRunning()) {
      restart();
    }
  }

  /** A member has answered, and so leads its group. */
  void answered(NodeId member, PaxosMessage content) {
    leader = member;
    silences = 0;
    Errand errand = open.get(content.key());
    if (errand != null && errand.message().content().equals(content)) {
      open.remove(content.key());
    }
    restart();
  }

  /** No vote about a key is needed any more. */
  void endVote(String key) {
    Errand errand = open.get(key);
    if (errand != null && errand.message() instanceof AskGroup) {
      open.remove(key);
      restart();
    }
  }

  private void restart() {
    if (open.isEmpty()) {
      silence.cancel();
    } else {
      silence.restart(Pace.doubled(patience, silences));
    }
  }

  private void passOver() {
    silences++;
    NodeId silent = leader;
    leader = group.next(silent);
    open.values().removeIf(errand -> errand.tries() == 1);
    open.replaceAll((key, errand) -> errand.next(silent));
    open.values().forEach(errand -> context.send(leader, errand.message()));
    restart();
  }
}
