package dev.faultline.protocols.twophase.system;

import dev.faultline.protocols.transactions.Item;
import dev.faultline.protocols.transactions.commitment.CommitmentFact.Decided;
import dev.faultline.protocols.transactions.commitment.CommitmentFact.Finished;
import dev.faultline.protocols.transactions.commitment.CommitmentFact.InDoubt;
import dev.faultline.protocols.transactions.commitment.CommitmentFact.Recorded;
import dev.faultline.protocols.transactions.commitment.CommitmentFact.VotedReadOnly;
import dev.faultline.protocols.transactions.commitment.CommitmentFact.VotedYes;
import dev.faultline.protocols.transactions.commitment.RequestFact.Attempted;
import dev.faultline.protocols.transactions.commitment.Txid;
import dev.faultline.protocols.twophase.TwoPhaseMessage.Conflict;
import dev.faultline.protocols.twophase.TwoPhaseMessage.Prepare;
import dev.faultline.protocols.twophase.TwoPhaseMessage.Refusal;
import dev.faultline.stateview.Shapes;
import dev.faultline.stateview.StateView;
import dev.faultline.stateview.TableShape;
import dev.faultline.stateview.Tone;
import dev.faultline.trace.Crashed;
import dev.faultline.trace.Fact;
import dev.faultline.trace.Wiped;
import dev.faultline.values.NodeId;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Collectors;

/** Draws, for each transaction, the votes, the decision and the locks. */
final class TwoPhaseStateView implements StateView {
  private static final String ROLE = "role";
  private static final String VOTE = "vote";
  private static final String DECISION = "decision";
  private static final String LOCKS = "locks";

  private record Branch(Txid id, NodeId participant) {}

  private final Shapes shapes;
  private final TableShape transactions;

  /** The keys of each branch that was asked to prepare. */
  private final Map<Branch, String> keys = new HashMap<>();

  /** The coordinator of each transaction that has no decision yet. */
  private final Map<Txid, NodeId> undecided = new LinkedHashMap<>();

  TwoPhaseStateView(Shapes shapes) {
    this.shapes = shapes;
    transactions = shapes.table("Transaction", ROLE, VOTE, DECISION, LOCKS);
  }

  @Override
  public void onSend(Object message, NodeId from, NodeId to) {
    switch (message) {
      case Prepare prepare -> {
        String names =
            prepare.items().stream().map(Item::key).distinct().collect(Collectors.joining(", "));
        if (keys.put(new Branch(prepare.id(), to), names) == null) {
          transactions.set(prepare.id(), to, ROLE, "participant", Tone.NEUTRAL);
          transactions.set(prepare.id(), to, VOTE, "asked", Tone.PENDING);
        }
      }
      case Conflict(Txid id) -> transactions.set(id, from, VOTE, "no: conflict", Tone.BAD);
      case Refusal(Txid id) -> transactions.set(id, from, VOTE, "no: refused", Tone.BAD);
      default -> {}
    }
  }

  @Override
  public void on(Fact fact, NodeId node) {
    switch (fact) {
      case Attempted attempt -> {
        undecided.put(attempt.id(), node);
        transactions.set(attempt.id(), node, ROLE, "coordinator", Tone.NEUTRAL);
        transactions.set(attempt.id(), node, DECISION, "undecided", Tone.PENDING);
      }
      case VotedYes(Txid id) -> {
        transactions.set(id, node, VOTE, "yes", Tone.GOOD);
        prepared(id, node);
      }
      case VotedReadOnly(Txid id) -> {
        transactions.set(id, node, VOTE, "read-only", Tone.GOOD);
        NodeId coordinator = undecided.remove(id);
        if (coordinator != null) {
          transactions.set(id, coordinator, DECISION, "none needed", Tone.NEUTRAL);
        }
      }
      case InDoubt(Txid id) -> prepared(id, node);
      case Recorded(Txid id) -> decided(id, node, true);
      case Decided decision -> {
        decided(decision.id(), node, decision.commit());
        shapes.keyMoment(decision.commit() ? "commit" : "abort");
      }
      case Finished(Txid id, boolean commit, long money) -> {
        transactions.set(
            id, node, DECISION, commit ? "committed" : "aborted", commit ? Tone.GOOD : Tone.BAD);
        transactions.set(id, node, LOCKS, "released", Tone.NEUTRAL);
      }
      case Crashed crashed -> forget(node);
      case Wiped wiped -> transactions.clear(node);
      default -> {}
    }
  }

  private void prepared(Txid id, NodeId node) {
    String names = keys.getOrDefault(new Branch(id, node), "");
    transactions.set(id, node, DECISION, "in doubt", Tone.PENDING);
    transactions.set(id, node, LOCKS, names.isEmpty() ? "held" : "holds " + names, Tone.PENDING);
  }

  private void decided(Txid id, NodeId node, boolean commit) {
    undecided.remove(id);
    transactions.set(
        id, node, DECISION, commit ? "commit" : "abort", commit ? Tone.GOOD : Tone.BAD);
  }

  /** The crash may have come just after a decision became durable, which no fact has shown. */
  private void forget(NodeId node) {
    undecided.forEach((id, coordinator) -> {
      if (coordinator.equals(node)) {
        transactions.set(id, node, DECISION, "none announced before the crash", Tone.BAD);
      }
    });
    undecided.values().removeIf(node::equals);
  }
}
