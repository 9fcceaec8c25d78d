package dev.faultline.protocols.threephase;

import dev.faultline.node.Context;
import dev.faultline.protocols.threephase.ThreePhaseDurableState.Vote;
import dev.faultline.protocols.threephase.ThreePhaseFact.TookOver;
import dev.faultline.protocols.threephase.ThreePhaseMessage.Acknowledgement;
import dev.faultline.protocols.threephase.ThreePhaseMessage.Decision;
import dev.faultline.protocols.threephase.ThreePhaseMessage.State;
import dev.faultline.protocols.threephase.ThreePhaseMessage.StateRequest;
import dev.faultline.protocols.threephase.ThreePhaseMessage.Yes;
import dev.faultline.protocols.transactions.commitment.CommitmentFact.Decided;
import dev.faultline.protocols.transactions.commitment.CommitmentFact.VotedYes;
import dev.faultline.protocols.transactions.commitment.TransactionTimeoutQueue;
import dev.faultline.protocols.transactions.commitment.Txid;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;

/**
 * The termination protocol (BHG): when a coordinator fails, the participants finish its
 * transaction. The first one that has been up since it voted takes over, collects the states of the
 * others, and decides.
 *
 * <p>A participant that was down may have missed a decision, so it only asks. If all were down
 * (total failure), they decide from their logs once all are back.
 */
final class TerminationProtocol {
  private final Context<ThreePhaseMessage> context;
  private final ThreePhaseRules rules;
  private final ThreePhaseDurableState log;
  private final PreCommitPhase preCommitPhase;
  private final BiConsumer<Txid, Boolean> finish;
  private final TransactionTimeoutQueue reminders;
  private final SortedMap<Txid, InDoubtTransaction> doubts = new TreeMap<>();

  /**
   * @param finish applies a decision at this server
   */
  TerminationProtocol(ThreePhaseServerContext server, BiConsumer<Txid, Boolean> finish) {
    this.context = server.context();
    this.rules = server.rules();
    this.log = server.log();
    this.preCommitPhase = server.preCommitPhase();
    this.finish = finish;
    this.reminders =
        new TransactionTimeoutQueue(
            context, "in doubt", server.config().timeout(), this::onTimeout);
  }

  /** Starts to track a transaction for which this server votes yes. */
  void begin(Vote vote) {
    add(new InDoubtTransaction(vote, false));
  }

  /** Resumes a transaction that is in doubt after a restart. */
  void recover(Vote vote) {
    InDoubtTransaction doubt = new InDoubtTransaction(vote, true);
    add(doubt);
    log.decided(doubt.id())
        .ifPresentOrElse(commit -> applyDecision(doubt, commit), () -> resolve(doubt));
  }

  private void add(InDoubtTransaction doubt) {
    doubts.put(doubt.id(), doubt);
    reminders.remind(doubt.id());
  }

  void end(Txid id) {
    doubts.remove(id);
    reminders.forget(id);
    preCommitPhase.end(id);
  }

  private void onTimeout(Txid id) {
    InDoubtTransaction doubt = doubts.get(id);
    if (doubt != null) {
      reminders.remind(id);
      resolve(doubt);
    }
  }

  void onSuspected(NodeId server) {
    List.copyOf(doubts.values()).forEach(doubt -> onSuspected(doubt, server));
  }

  private void onSuspected(InDoubtTransaction doubt, NodeId server) {
    doubt.down.add(server);
    doubt.orphan |= server.equals(doubt.vote.coordinator());
    if (doubt.orphan) {
      resolve(doubt);
    }
  }

  /** Handles a coordinator that no longer knows the transaction. */
  void orphan(NodeId coordinator, Txid id) {
    InDoubtTransaction doubt = doubts.get(id);
    if (doubt != null && !doubt.orphan && coordinator.equals(doubt.vote.coordinator())) {
      doubt.orphan = true;
      resolve(doubt);
    }
  }

  private void resolve(InDoubtTransaction doubt) {
    Progress progress = progress(doubt);
    if (!doubt.orphan) {
      resend(doubt, progress);
      return;
    }
    switch (rules.whenOrphaned(progress)) {
      case TERMINATE -> terminate(doubt, progress);
      case ABORT -> finish.accept(doubt.id(), false);
      case COMMIT -> finish.accept(doubt.id(), true);
    }
  }

  private Progress progress(InDoubtTransaction doubt) {
    return log.progress(doubt.id()).orElseThrow();
  }

  /** Resends the last vote or acknowledgement; the coordinator responds with the next phase. */
  private void resend(InDoubtTransaction doubt, Progress progress) {
    log.wal()
        .whenDurable(() -> {
          if (log.outcome(doubt.id()).isEmpty()) {
            resendNow(doubt, progress);
          }
        });
  }

  private void resendNow(InDoubtTransaction doubt, Progress progress) {
    NodeId coordinator = doubt.vote.coordinator();
    if (progress == Progress.COMMITTABLE) {
      context.send(coordinator, new Acknowledgement(doubt.id()));
    } else {
      context.report(new VotedYes(doubt.id()));
      context.send(coordinator, new Yes(doubt.id(), doubt.vote.branch().seen()));
    }
  }

  private void terminate(InDoubtTransaction doubt, Progress progress) {
    State state = new State(doubt.id(), progress, doubt.wasDown);
    doubt.states.put(context.self(), progress);
    if (doubt.wasDown) {
      broadcast(doubt, state);
      decideAfterTotalFailure(doubt);
    } else if (doubt.successor().equals(context.self())) {
      takeOver(doubt);
    } else {
      log.wal().whenDurable(() -> context.send(doubt.successor(), state));
    }
  }

  private void broadcast(InDoubtTransaction doubt, ThreePhaseMessage message) {
    doubt.participants().stream()
        .filter(participant -> !participant.equals(context.self()))
        .forEach(participant -> context.send(participant, message));
  }

  // The new coordinator.

  private void takeOver(InDoubtTransaction doubt) {
    if (!doubt.tookOver) {
      doubt.tookOver = true;
      context.report(new TookOver(doubt.id()));
    }
    doubt.participants().stream()
        .filter(participant -> !doubt.states.containsKey(participant))
        .forEach(participant -> context.send(participant, new StateRequest(doubt.id())));
    decide(doubt);
  }

  /** Decides once all participants that are up have reported their state. */
  private void decide(InDoubtTransaction doubt) {
    if (doubt.isComplete() && !preCommitPhase.isActive(doubt.id())) {
      switch (rules.terminate(doubt.states.values())) {
        case ABORT -> decide(doubt, false);
        case COMMIT -> decide(doubt, true);
        case PRE_COMMIT ->
            preCommitPhase.begin(
                doubt.id(),
                doubt.participants(),
                doubt.committable(),
                doubt.down,
                () -> decide(doubt, true));
      }
    }
  }

  /**
   * Makes the decision durable before announcing it: after a total failure, it may be the only
   * trace of an abort.
   */
  private void decide(InDoubtTransaction doubt, boolean commit) {
    if (log.decided(doubt.id()).isEmpty()) {
      log.decide(doubt.id(), commit);
      log.wal().sync(() -> applyDecision(doubt, commit));
    }
  }

  private void applyDecision(InDoubtTransaction doubt, boolean commit) {
    context.report(new Decided(doubt.id(), commit, doubt.participants()));
    finish.accept(doubt.id(), commit);
    broadcast(doubt, new Decision(doubt.id(), commit));
  }

  // The other participants.

  /**
   * Responds to a new coordinator. If this server has not voted, it aborts and will never vote yes.
   */
  void answer(NodeId coordinator, Txid id) {
    if (log.progress(id).isEmpty()) {
      finish.accept(id, false);
    }
    InDoubtTransaction doubt = doubts.get(id);
    boolean wasDown = doubt != null && doubt.wasDown;
    State state = new State(id, log.progress(id).orElseThrow(), wasDown);
    log.wal().whenDurable(() -> context.send(coordinator, state));
  }

  /** Handles another participant's state, which is a response or an inquiry. */
  void learn(NodeId other, State state) {
    InDoubtTransaction doubt = doubts.get(state.id());
    if (doubt == null) {
      sendOutcome(other, state.id());
    } else if (doubt.wasDown) {
      if (state.wasDown()) {
        doubt.states.put(other, state.progress());
        decideAfterTotalFailure(doubt);
      }
    } else if (state.wasDown()) {
      onSuspected(doubt, other);
    } else if (doubt.tookOver) {
      doubt.states.put(other, state.progress());
      decide(doubt);
    }
  }

  /** Sends the outcome of a transaction. One that is unknown here is aborted first. */
  void sendOutcome(NodeId other, Txid id) {
    if (log.outcome(id).isEmpty()) {
      finish.accept(id, false);
    }
    boolean commit = log.outcome(id).orElseThrow();
    log.wal().whenDurable(() -> context.send(other, new Decision(id, commit)));
  }

  /**
   * Decides after a total failure (BHG). Once all participants are back, their logs include the
   * state of the last one to fail.
   */
  private void decideAfterTotalFailure(InDoubtTransaction doubt) {
    if (doubt.states.keySet().containsAll(doubt.participants())) {
      decide(doubt, rules.terminate(doubt.states.values()) != ThreePhaseRules.End.ABORT);
    }
  }
}
