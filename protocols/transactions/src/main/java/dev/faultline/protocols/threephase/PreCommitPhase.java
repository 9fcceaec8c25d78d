package dev.faultline.protocols.threephase;

import dev.faultline.node.Context;
import dev.faultline.protocols.threephase.ThreePhaseMessage.PreCommit;
import dev.faultline.protocols.transactions.commitment.TransactionTimeoutQueue;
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
 * Phase 2 at an original or a new coordinator: resends the pre-commit until every live participant
 * has acknowledged it.
 */
final class PreCommitPhase {
  private final Context<ThreePhaseMessage> context;
  private final ThreePhaseRules rules;
  private final TransactionTimeoutQueue retries;
  private final SortedMap<Txid, Round> rounds = new TreeMap<>();

  /**
   * The pre-commit phase of one transaction.
   *
   * @param committable the participants that have durably pre-committed
   * @param down the participants that have been down since they voted
   */
  private record Round(
      List<NodeId> participants, Set<NodeId> committable, Set<NodeId> down, Runnable commit) {}

  PreCommitPhase(Context<ThreePhaseMessage> context, Duration timeout, ThreePhaseRules rules) {
    this.context = context;
    this.rules = rules;
    this.retries = new TransactionTimeoutQueue(context, "acknowledgements", timeout, this::repeat);
  }

  /**
   * @param committable the participants that are known to have pre-committed
   * @param down the participants that have been down since they voted
   * @param commit starts phase 3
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

  boolean isActive(Txid id) {
    return rounds.containsKey(id);
  }

  /**
   * Sends the pre-commit to every participant that has not acknowledged it, including suspected
   * ones, which may have restarted.
   */
  private void repeat(Txid id) {
    Round round = rounds.get(id);
    if (round != null) {
      round.participants().stream()
          .filter(participant -> !round.committable().contains(participant))
          .forEach(participant -> context.send(participant, new PreCommit(id)));
      retries.remind(id);
    }
  }

  void acknowledge(NodeId participant, Txid id) {
    Round round = rounds.get(id);
    if (round != null) {
      round.committable().add(participant);
      check(id);
    }
  }

  void onSuspected(NodeId server) {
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

  void end(Txid id) {
    rounds.remove(id);
    retries.forget(id);
  }
}
