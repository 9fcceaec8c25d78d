package dev.faultline.protocols.threephase;

import dev.faultline.node.Context;
import dev.faultline.protocols.threephase.ThreePhaseMessage.PreCommit;
import dev.faultline.protocols.transactions.commitment.Reminders;
import dev.faultline.protocols.transactions.commitment.Txid;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Phase 2, as seen by a coordinator, be it the first one or one that took over: it tells all
 * participants that the transaction will be committed, until nobody who is up is uncertain.
 */
final class SecondPhase {
  private final Context<ThreePhaseMessage> context;
  private final ThreePhaseRules rules;
  private final Reminders repetition;
  private final SortedMap<Txid, Round> rounds = new TreeMap<>();

  /**
   * One transaction.
   *
   * @param committable who will not forget
   * @param down who was down since it voted
   */
  private record Round(
      List<NodeId> participants, Set<NodeId> committable, Set<NodeId> down, Runnable commit) {}

  SecondPhase(Context<ThreePhaseMessage> context, Duration patience, ThreePhaseRules rules) {
    this.context = context;
    this.rules = rules;
    this.repetition = new Reminders(context, "acknowledgements", patience, this::repeat);
  }

  /**
   * @param committable who is known not to forget already
   * @param down who was down since it voted
   * @param commit goes on to phase 3
   */
  void begin(
      Txid id,
      List<NodeId> participants,
      Collection<NodeId> committable,
      Collection<NodeId> down,
      Runnable commit) {
    rounds.put(
        id, new Round(participants, new TreeSet<>(committable), new TreeSet<>(down), commit));
    repeat(id);
    check(id);
  }

  boolean isGoingOn(Txid id) {
    return rounds.containsKey(id);
  }

  /** Tells those again that have not acknowledged it; one that was down may be back. */
  private void repeat(Txid id) {
    Round round = rounds.get(id);
    if (round != null) {
      round.participants().stream()
          .filter(participant -> !round.committable().contains(participant))
          .forEach(participant -> context.send(participant, new PreCommit(id)));
      repetition.remind(id);
    }
  }

  void acknowledge(NodeId participant, Txid id) {
    Round round = rounds.get(id);
    if (round != null) {
      round.committable().add(participant);
      check(id);
    }
  }

  /** A server has died. */
  void miss(NodeId server) {
    rounds.values().forEach(round -> round.down().add(server));
    List.copyOf(rounds.keySet()).forEach(this::check);
  }

  private void check(Txid id) {
    Round round = rounds.get(id);
    if (round != null && rules.mayCommit(round.participants(), round.committable(), round.down())) {
      end(id);
      round.commit().run();
    }
  }

  /** The transaction is over. */
  void end(Txid id) {
    rounds.remove(id);
    repetition.forget(id);
  }
}
