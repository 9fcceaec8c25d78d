package dev.faultline.protocols.multipaxos;

import dev.faultline.node.Context;
import dev.faultline.node.Timer;
import dev.faultline.protocols.multipaxos.MultiPaxosMessage.Learn;
import dev.faultline.protocols.multipaxos.MultiPaxosMessage.Learned;
import dev.faultline.protocols.replicated.Command;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The learner role: it learns chosen values in slot order. A leader counts acceptances. A follower
 * uses the leader's last chosen slot for the values that it accepted itself, and fetches the other
 * values (Paxos Made Moderately Complex, section 4.4).
 */
final class Learner {
  private final Context<MultiPaxosMessage> context;
  private final MultiPaxosRules rules;
  private final Storage storage;
  private final ChosenValueApplier applier;
  private final int slotsPerMessage;
  private final Duration retryTimeout;
  private final SnapshotTransfer transfer;
  private final Timer retryTimer;
  private @Nullable NodeId source;
  private long remoteChosen;
  private boolean requestPending;

  private long requestId = MultiPaxosMessage.Learned.UNASKED + 1;

  Learner(
      Context<MultiPaxosMessage> context,
      MultiPaxosRules rules,
      Storage storage,
      ChosenValueApplier applier,
      MultiPaxosConfig config) {
    this.context = context;
    this.rules = rules;
    this.storage = storage;
    this.applier = applier;
    this.slotsPerMessage = config.entriesPerAppend();
    this.retryTimeout = config.heartbeat();
    this.transfer = new SnapshotTransfer(config.snapshotChunk());
    this.retryTimer = context.timer("learn", this::askAgain);
  }

  /** Forgets the chosen slots that other servers reported, since those servers may be gone. */
  void resetRemoteChosen() {
    remoteChosen = storage.slots().chosen();
  }

  private boolean isBehind() {
    return storage.slots().chosen() < remoteChosen;
  }

  /** Marks the next slot as chosen and executes the value that this server accepted in it. */
  void chosenNext() {
    SlotLog slots = storage.slots();
    long slot = slots.chosen() + 1;
    slots.chosenTo(slot);
    applier.execute(slot, slots.chosenAt(slot));
  }

  /** Handles the last chosen slot that the leader announced. */
  void onLeaderCommit(NodeId leader, Ballot ballot, long chosen) {
    SlotLog slots = storage.slots();
    while (slots.chosen() < chosen && isKnownUnder(ballot, slots.at(slots.chosen() + 1))) {
      chosenNext();
    }
    catchUpWith(leader, chosen);
  }

  private boolean isKnownUnder(Ballot ballot, @Nullable Acceptance held) {
    return held != null && rules.knowsValue(held.ballot(), ballot);
  }

  /** Records another server's last chosen slot, and requests any missing values from it. */
  void catchUpWith(NodeId other, long chosen) {
    if (chosen >= remoteChosen) {
      remoteChosen = chosen;
      source = other;
    }
    if (isBehind() && !requestPending) {
      ask();
    }
  }

  private void ask() {
    if (source != null) {
      requestPending = true;
      context.send(source, new Learn(requestId, storage.slots().chosen() + 1, transfer.next()));
      retryTimer.restart(retryTimeout);
    }
  }

  private void askAgain() {
    requestPending = false;
    if (isBehind()) {
      ask();
    }
  }

  /** Answers a catch-up request with chosen values, or with a snapshot if they are compacted. */
  void answer(NodeId from, Learn question) {
    SlotLog slots = storage.slots();
    if (question.firstSlot() < slots.first()) {
      context.send(from, transfer.part(storage.snapshot(), question, slots.chosen()));
      return;
    }
    List<Command> values = slots.chosenFrom(question.firstSlot(), slotsPerMessage);
    if (!values.isEmpty()) {
      context.send(
          from, new Learned(question.number(), question.firstSlot(), values, slots.chosen()));
    }
  }

  /** Handles chosen values, whether requested or not. */
  void receive(NodeId from, Learned answer) {
    completesRequest(answer.number());
    learnValues(answer.firstSlot(), answer.values());
    catchUpWith(from, answer.chosen());
  }

  /** Handles a snapshot chunk from a server that has compacted the missing slots. */
  void receive(NodeId from, MultiPaxosMessage.SnapshotPart answer) {
    if (completesRequest(answer.number()) && answer.part().slot() > storage.slots().chosen()) {
      transfer.receive(answer).ifPresent(applier::install);
    }
    catchUpWith(from, answer.chosen());
  }

  /**
   * Returns whether a response matches the pending request, and if so completes the request.
   * Duplicates must not match: each completion sends a new request, so requests would multiply.
   */
  private boolean completesRequest(long answered) {
    boolean isAnswer = requestPending && answered == requestId;
    if (isAnswer) {
      requestPending = false;
      requestId++;
      retryTimer.cancel();
    }
    return isAnswer;
  }

  /** Stores and executes the chosen values of consecutive slots. */
  void learnValues(long firstSlot, List<Command> values) {
    SlotLog slots = storage.slots();
    for (int i = 0; i < values.size(); i++) {
      if (rules.isNext(firstSlot + i, slots.chosen())) {
        storage.learn(values.get(i));
        applier.execute(firstSlot + i, values.get(i));
      }
    }
  }
}
