package dev.faultline.protocols.multipaxos;

import dev.faultline.node.Context;
import dev.faultline.protocols.multipaxos.MultiPaxosMessage.Accept;
import dev.faultline.protocols.multipaxos.MultiPaxosMessage.Prepare;
import dev.faultline.protocols.multipaxos.MultiPaxosMessage.Promise;
import dev.faultline.protocols.multipaxos.MultiPaxosMessage.Rejected;
import dev.faultline.protocols.replicated.Command;
import dev.faultline.values.NodeId;

/** What a server promises and accepts: Simple, section 2.2, with section 3's many slots at once. */
final class Acceptor {
  private final Context<MultiPaxosMessage> context;
  private final MultiPaxosRules rules;
  private final Storage storage;
  private final int slotsPerMessage;

  Acceptor(
      Context<MultiPaxosMessage> context,
      MultiPaxosRules rules,
      Storage storage,
      int slotsPerMessage) {
    this.context = context;
    this.rules = rules;
    this.storage = storage;
    this.slotsPerMessage = slotsPerMessage;
  }

  /** May the server promise, or accept, under a ballot? If not, whoever asks is told why. */
  boolean permits(NodeId from, Prepare request) {
    return permits(from, request.disk(), rules.mayPromise(storage.promised(), request.ballot()));
  }

  /** Like {@link #permits(NodeId, Prepare)}. */
  boolean permits(NodeId from, Accept request) {
    return permits(from, request.disk(), rules.mayAccept(storage.promised(), request.ballot()));
  }

  private boolean permits(NodeId from, long disk, boolean permitted) {
    if (!permitted) {
      Rejected answer = new Rejected(disk, storage.promised());
      rules.whenDurable(storage, () -> context.send(from, answer));
    }
    return permitted;
  }

  /** Phase 1b. */
  void promise(NodeId from, Prepare prepare) {
    if (!storage.promised().equals(prepare.ballot())) {
      storage.promise(prepare.ballot());
    }
    rules.whenDurable(storage, () -> answer(from, prepare));
  }

  /** Makes the promise of a ballot, if that is news. */
  void adopt(Ballot ballot) {
    if (ballot.isAbove(storage.promised())) {
      storage.promise(ballot);
    }
  }

  /** What was accepted under a higher ballot since would be no answer. */
  private void answer(NodeId from, Prepare prepare) {
    if (!storage.promised().equals(prepare.ballot())) {
      return;
    }
    SlotLog slots = storage.slots();
    context.report(new MultiPaxosFact.Promised(storage.disk(), prepare.ballot()));
    context.send(
        from,
        new Promise(
            prepare.disk(),
            prepare.ballot(),
            prepare.firstSlot(),
            slots.chosen(),
            slots.chosenFrom(prepare.firstSlot(), slotsPerMessage),
            slots.heldFrom(Math.max(prepare.firstSlot(), slots.chosen() + 1))));
  }

  /**
   * What of a batch the server can say that it holds. It has no values of slots that a snapshot
   * stands for, and where it knows that another value was chosen, a later leader overtook the
   * sender: from there on it accepts nothing.
   */
  Batch acceptable(Batch proposed) {
    SlotLog slots = storage.slots();
    long slot = Math.max(proposed.firstSlot(), slots.first());
    Batch kept = proposed.between(slot, Long.MAX_VALUE);
    for (Command value : kept.values()) {
      if (slot <= slots.chosen() && !slots.chosenAt(slot).equals(value)) {
        return kept.between(kept.firstSlot(), slot);
      }
      slot++;
    }
    return kept;
  }

  /**
   * Accepts a batch of values; the disk has them, and the promise, before {@code durable} runs.
   *
   * @param batch all of it {@linkplain #acceptable acceptable}
   * @param durable answers, or counts
   */
  void accept(Ballot ballot, Batch batch, Runnable durable) {
    adopt(ballot);
    long first = batch.firstSlot();
    for (int i = 0; i < batch.size(); i++) {
      accept(first + i, ballot, batch.values().get(i));
    }
    rules.whenDurable(
        storage,
        () -> {
          for (int i = 0; i < batch.size(); i++) {
            context.report(
                new MultiPaxosFact.Accepted(
                    storage.disk(), first + i, ballot, batch.values().get(i)));
          }
          durable.run();
        });
  }

  /**
   * What was accepted under the same ballot, or is known to be chosen, need not be written again.
   */
  private void accept(long slot, Ballot ballot, Command value) {
    SlotLog slots = storage.slots();
    Acceptance held = slots.at(slot);
    boolean isThere = held != null && held.ballot().equals(ballot);
    if (slot > slots.chosen() && !isThere) {
      storage.accept(slot, ballot, value);
    }
  }
}
