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
 * How a server gets to know what was chosen, in the order of the slots: from its own count as
 * leader, from a leader's word about what it accepted itself, or by asking for the values
 * (Moderate, section 4.4).
 */
final class Learner {
  private final Context<MultiPaxosMessage> context;
  private final MultiPaxosRules rules;
  private final Storage storage;
  private final Execution execution;
  private final int slotsPerMessage;
  private final Duration patience;
  private final SnapshotTransfer transfer;
  private final Timer askAgain;
  private @Nullable NodeId source;
  private long known;
  private boolean asked;

  /** Of the question that is open, or of the next one. */
  private long number = MultiPaxosMessage.Learned.UNASKED + 1;

  Learner(
      Context<MultiPaxosMessage> context,
      MultiPaxosRules rules,
      Storage storage,
      Execution execution,
      MultiPaxosConfig config) {
    this.context = context;
    this.rules = rules;
    this.storage = storage;
    this.execution = execution;
    this.slotsPerMessage = config.entriesPerAppend();
    this.patience = config.heartbeat();
    this.transfer = new SnapshotTransfer(config.snapshotChunk());
    this.askAgain = context.timer("learn", this::askAgain);
  }

  /** Who knew more before may be gone. */
  void forgetOthers() {
    known = storage.slots().chosen();
  }

  /** Does the server know of a chosen slot whose value, or one before it, it does not know? */
  private boolean isBehind() {
    return storage.slots().chosen() < known;
  }

  /** This server counted, as leader: the next slot is chosen with the value that it holds. */
  void chosenNext() {
    SlotLog slots = storage.slots();
    long slot = slots.chosen() + 1;
    slots.chosenTo(slot);
    execution.execute(slot, slots.chosenAt(slot));
  }

  /** A leader told up to where its slots are chosen. */
  void told(NodeId leader, Ballot ballot, long chosen) {
    SlotLog slots = storage.slots();
    while (slots.chosen() < chosen && isKnownUnder(ballot, slots.at(slots.chosen() + 1))) {
      chosenNext();
    }
    catchUpWith(leader, chosen);
  }

  private boolean isKnownUnder(Ballot ballot, @Nullable Acceptance held) {
    return held != null && rules.knowsValue(held.ballot(), ballot);
  }

  /** Another server knows what was chosen up to a slot: this one asks for what it lacks. */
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
      askAgain.restart(patience);
    }
  }

  private void askAgain() {
    asked = false;
    if (isBehind()) {
      ask();
    }
  }

  /** Tells what was chosen, by a snapshot if the values are not kept. */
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

  /** An answer, or news. */
  void receive(NodeId from, Learned answer) {
    settles(answer.number());
    takeOver(answer.firstSlot(), answer.values());
    catchUpWith(from, answer.chosen());
  }

  /** The answer of a server that keeps a snapshot in the place of what this one lacks. */
  void receive(NodeId from, MultiPaxosMessage.SnapshotPart answer) {
    if (settles(answer.number()) && answer.part().slot() > storage.slots().chosen()) {
      transfer.receive(answer).ifPresent(execution::install);
    }
    catchUpWith(from, answer.chosen());
  }

  /**
   * Is this the answer to the open question? One question leads to the next, so an answer that
   * arrives twice must lead to one, or there would be ever more of them.
   */
  private boolean settles(long answered) {
    boolean isAnswer = asked && answered == number;
    if (isAnswer) {
      asked = false;
      number++;
      askAgain.cancel();
    }
    return isAnswer;
  }

  /** What was chosen in a run of slots. */
  void takeOver(long firstSlot, List<Command> values) {
    SlotLog slots = storage.slots();
    for (int i = 0; i < values.size(); i++) {
      if (rules.isNext(firstSlot + i, slots.chosen())) {
        storage.learn(values.get(i));
        execution.execute(firstSlot + i, values.get(i));
      }
    }
  }
}
