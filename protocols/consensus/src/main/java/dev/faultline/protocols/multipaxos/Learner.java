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
 * The learner role. It learns chosen values in slot order: by counting acceptances as leader, from
 * the leader's last chosen slot for values that it accepted itself, or by fetching the values
 * (Paxos Made Moderately Complex, section 4.4).
 */
final class Learner {
  private final Context<MultiPaxosMessage> context;
  private final MultiPaxosRules rules;
  private final Storage storage;
  private final ChosenValueApplier execution;
  private final int slotsPerMessage;
  private final Duration retryTimeout;
  private final SnapshotTransfer transfer;
  private final Timer askAgain;
  private @Nullable NodeId source;
  private long known;
  private boolean asked;

  /** The ID of the pending catch-up request, or else of the next one. */
  private long number = MultiPaxosMessage.Learned.UNASKED + 1;

  Learner(
      Context<MultiPaxosMessage> context,
      MultiPaxosRules rules,
      Storage storage,
      ChosenValueApplier execution,
      MultiPaxosConfig config) {
    this.context = context;
    this.rules = rules;
    this.storage = storage;
    this.execution = execution;
    this.slotsPerMessage = config.entriesPerAppend();
    this.retryTimeout = config.heartbeat();
    this.transfer = new SnapshotTransfer(config.snapshotChunk());
    this.askAgain = context.timer("learn", this::askAgain);
  }

  /** Forgets the last chosen slot that other servers reported, since those servers may be gone. */
  void forgetOthers() {
    known = storage.slots().chosen();
  }

  /** Returns whether another server has reported chosen slots that this one lacks. */
  private boolean isBehind() {
    return storage.slots().chosen() < known;
  }

  /** Marks the next slot as chosen with the value stored there, and executes it. */
  void chosenNext() {
    SlotLog slots = storage.slots();
    long slot = slots.chosen() + 1;
    slots.chosenTo(slot);
    execution.execute(slot, slots.chosenAt(slot));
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
    if (chosen >= known) {
      known = chosen;
      source = other;
    }
    if (isBehind() && !asked) {
      ask();
    }
  }

  private void ask() {
    if (source != null) {
      asked = true;
      context.send(source, new Learn(number, storage.slots().chosen() + 1, transfer.next()));
      askAgain.restart(retryTimeout);
    }
  }

  private void askAgain() {
    asked = false;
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
      transfer.receive(answer).ifPresent(execution::install);
    }
    catchUpWith(from, answer.chosen());
  }

  /**
   * Completes the pending request if this response matches it. Each response triggers the next
   * request, so duplicates must be ignored or the requests would multiply.
   */
  private boolean completesRequest(long answered) {
    boolean isAnswer = asked && answered == number;
    if (isAnswer) {
      asked = false;
      number++;
      askAgain.cancel();
    }
    return isAnswer;
  }

  /** Stores and executes the chosen values of consecutive slots. */
  void learnValues(long firstSlot, List<Command> values) {
    SlotLog slots = storage.slots();
    for (int i = 0; i < values.size(); i++) {
      if (rules.isNext(firstSlot + i, slots.chosen())) {
        storage.learn(values.get(i));
        execution.execute(firstSlot + i, values.get(i));
      }
    }
  }
}
