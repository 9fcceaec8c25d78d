package dev.faultline.protocols.threephase;

import dev.faultline.node.Context;
import dev.faultline.protocols.threephase.ServerLog.Vote;
import dev.faultline.protocols.threephase.ThreePhaseFact.TookOver;
import dev.faultline.protocols.threephase.ThreePhaseMessage.Acknowledgement;
import dev.faultline.protocols.threephase.ThreePhaseMessage.Decision;
import dev.faultline.protocols.threephase.ThreePhaseMessage.State;
import dev.faultline.protocols.threephase.ThreePhaseMessage.StateRequest;
import dev.faultline.protocols.threephase.ThreePhaseMessage.Yes;
import dev.faultline.protocols.transactions.commitment.CommitmentFact.Decided;
import dev.faultline.protocols.transactions.commitment.CommitmentFact.VotedYes;
import dev.faultline.protocols.transactions.commitment.Reminders;
import dev.faultline.protocols.transactions.commitment.Txid;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;

/**
 * The termination protocol (BHG): when the coordinator of a transaction dies, its participants
 * finish it. The first of them that has been up since it voted takes over, asks the others how far
 * they are, and decides.
 *
 * <p>Who was down since then missed what the others did, so it decides nothing and asks. Only when
 * all participants were down, they put together what they wrote down, once all are back.
 */
final class Termination {
  private final Context<ThreePhaseMessage> context;
  private final ThreePhaseRules rules;
  private final ServerLog log;
  private final SecondPhase secondPhase;
  private final BiConsumer<Txid, Boolean> finish;
  private final Reminders reminders;
  private final SortedMap<Txid, Doubt> doubts = new TreeMap<>();

  /**
   * @param finish carries a decision out at this server
   */
  Termination(Server server, BiConsumer<Txid, Boolean> finish) {
    this.context = server.context();
    this.rules = server.rules();
    this.log = server.log();
    this.secondPhase = server.secondPhase();
    this.finish = finish;
    this.reminders = new Reminders(context, "in doubt", server.config().patience(), this::remind);
  }

  /** This server votes for a transaction. */
  void begin(Vote vote) {
    add(new Doubt(vote, false));
  }

  /** This server voted for a transaction, and was down since. */
  void recover(Vote vote) {
    Doubt doubt = new Doubt(vote, true);
    add(doubt);
    log.decided(doubt.id())
        .ifPresentOrElse(commit -> carryOut(doubt, commit), () -> resolve(doubt));
  }

  private void add(Doubt doubt) {
    doubts.put(doubt.id(), doubt);
    reminders.remind(doubt.id());
  }

  /** The transaction is over. */
  void end(Txid id) {
    doubts.remove(id);
    reminders.forget(id);
    secondPhase.end(id);
  }

  private void remind(Txid id) {
    Doubt doubt = doubts.get(id);
    if (doubt != null) {
      reminders.remind(id);
      resolve(doubt);
    }
  }

  /** A server has died. */
  void miss(NodeId server) {
    List.copyOf(doubts.values()).forEach(doubt -> miss(doubt, server));
  }

  private void miss(Doubt doubt, NodeId server) {
    doubt.down.add(server);
    doubt.orphan |= server.equals(doubt.vote.coordinator());
    if (doubt.orphan) {
      resolve(doubt);
    }
  }

  /** The coordinator was down. */
  void orphan(NodeId coordinator, Txid id) {
    Doubt doubt = doubts.get(id);
    if (doubt != null && !doubt.orphan && coordinator.equals(doubt.vote.coordinator())) {
      doubt.orphan = true;
      resolve(doubt);
    }
  }

  private void resolve(Doubt doubt) {
    Progress progress = progress(doubt);
    if (!doubt.orphan) {
      repeat(doubt, progress);
      return;
    }
    switch (rules.whenOrphaned(progress)) {
      case TERMINATE -> terminate(doubt, progress);
      case ABORT -> finish.accept(doubt.id(), false);
      case COMMIT -> finish.accept(doubt.id(), true);
    }
  }

  private Progress progress(Doubt doubt) {
    return log.progress(doubt.id()).orElseThrow();
  }

  /** Says again what it said last; the coordinator answers with what comes next. */
  private void repeat(Doubt doubt, Progress progress) {
    log.wal()
        .whenDurable(() -> {
          if (log.outcome(doubt.id()).isEmpty()) {
            repeatNow(doubt, progress);
          }
        });
  }

  private void repeatNow(Doubt doubt, Progress progress) {
    NodeId coordinator = doubt.vote.coordinator();
    if (progress == Progress.COMMITTABLE) {
      context.send(coordinator, new Acknowledgement(doubt.id()));
    } else {
      context.report(new VotedYes(doubt.id()));
      context.send(coordinator, new Yes(doubt.id(), doubt.vote.branch().seen()));
    }
  }

  private void terminate(Doubt doubt, Progress progress) {
    State state = new State(doubt.id(), progress, doubt.wasDown);
    doubt.states.put(context.self(), progress);
    if (doubt.wasDown) {
      tellOthers(doubt, state);
      decideAfterTotalFailure(doubt);
    } else if (doubt.successor().equals(context.self())) {
      takeOver(doubt);
    } else {
      log.wal().whenDurable(() -> context.send(doubt.successor(), state));
    }
  }

  private void tellOthers(Doubt doubt, ThreePhaseMessage message) {
    doubt.participants().stream()
        .filter(participant -> !participant.equals(context.self()))
        .forEach(participant -> context.send(participant, message));
  }

  // The new coordinator.

  private void takeOver(Doubt doubt) {
    if (!doubt.tookOver) {
      doubt.tookOver = true;
      context.report(new TookOver(doubt.id()));
    }
    doubt.participants().stream()
        .filter(participant -> !doubt.states.containsKey(participant))
        .forEach(participant -> context.send(participant, new StateRequest(doubt.id())));
    decide(doubt);
  }

  /** Once everybody has answered who is up. */
  private void decide(Doubt doubt) {
    if (doubt.isComplete() && !secondPhase.isGoingOn(doubt.id())) {
      switch (rules.terminate(doubt.states.values())) {
        case ABORT -> decide(doubt, false);
        case COMMIT -> decide(doubt, true);
        case PRE_COMMIT ->
            secondPhase.begin(
                doubt.id(),
                doubt.participants(),
                doubt.committable(),
                doubt.down,
                () -> decide(doubt, true));
      }
    }
  }

  /**
   * The decision is on the disk before anybody hears of it: of an abort, nothing else may be left
   * when all participants fail.
   */
  private void decide(Doubt doubt, boolean commit) {
    if (log.decided(doubt.id()).isEmpty()) {
      log.decide(doubt.id(), commit);
      log.wal().sync(() -> carryOut(doubt, commit));
    }
  }

  private void carryOut(Doubt doubt, boolean commit) {
    context.report(new Decided(doubt.id(), commit, doubt.participants()));
    finish.accept(doubt.id(), commit);
    tellOthers(doubt, new Decision(doubt.id(), commit));
  }

  // The others.

  /** A new coordinator asks. Who has not voted can still abort, and will never vote then. */
  void answer(NodeId coordinator, Txid id) {
    if (log.progress(id).isEmpty()) {
      finish.accept(id, false);
    }
    Doubt doubt = doubts.get(id);
    boolean wasDown = doubt != null && doubt.wasDown;
    State state = new State(id, log.progress(id).orElseThrow(), wasDown);
    log.wal().whenDurable(() -> context.send(coordinator, state));
  }

  /** Another participant tells how far it is, because it was asked or does not know the end. */
  void learn(NodeId other, State state) {
    Doubt doubt = doubts.get(state.id());
    if (doubt == null) {
      tell(other, state.id());
    } else if (doubt.wasDown) {
      if (state.wasDown()) {
        doubt.states.put(other, state.progress());
        decideAfterTotalFailure(doubt);
      }
    } else if (state.wasDown()) {
      miss(doubt, other);
    } else if (doubt.tookOver) {
      doubt.states.put(other, state.progress());
      decide(doubt);
    }
  }

  /** Tells how a transaction ended. One that this server has no part in can only be aborted. */
  void tell(NodeId other, Txid id) {
    if (log.outcome(id).isEmpty()) {
      finish.accept(id, false);
    }
    boolean commit = log.outcome(id).orElseThrow();
    log.wal().whenDurable(() -> context.send(other, new Decision(id, commit)));
  }

  /**
   * Total failure (BHG): nobody has been up all the time. When all are back, they know together
   * what the last ones to fail knew.
   */
  private void decideAfterTotalFailure(Doubt doubt) {
    if (doubt.states.keySet().containsAll(doubt.participants())) {
      decide(doubt, rules.terminate(doubt.states.values()) != ThreePhaseRules.End.ABORT);
    }
  }
}
