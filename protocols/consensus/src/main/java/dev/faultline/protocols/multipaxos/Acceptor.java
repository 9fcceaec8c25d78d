package dev.faultline.protocols.multipaxos;

import dev.faultline.node.Context;
import dev.faultline.protocols.multipaxos.MultiPaxosMessage.Accept;
import dev.faultline.protocols.multipaxos.MultiPaxosMessage.Prepare;
import dev.faultline.protocols.multipaxos.MultiPaxosMessage.Promise;
import dev.faultline.protocols.multipaxos.MultiPaxosMessage.Rejected;
import dev.faultline.protocols.replicated.Command;
import dev.faultline.values.NodeId;

/** The acceptor role (Paxos Made Simple, section 2.2), for many slots at once (section 3). */
record Acceptor(
    Context<MultiPaxosMessage> context,
    MultiPaxosRules rules,
    Storage storage,
    int slotsPerMessage) {

  /** Returns whether the acceptor may promise this ballot; if not, sends a rejection. */
  boolean permits(NodeId from, Prepare request) {
    return permits(from, request.disk(), rules.mayPromise(storage.promised(), request.ballot()));
  }

  /** Returns whether the acceptor may accept under this ballot; if not, sends a rejection. */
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

  /** Phase 1b: persists the promise, then responds. */
  void promise(NodeId from, Prepare prepare) {
    if (!storage.promised().equals(prepare.ballot())) {
      storage.promise(prepare.ballot());
    }
    rules.whenDurable(storage, () -> answer(from, prepare));
  }

  /** Promises a ballot if it is higher than the current promise. */
  void adopt(Ballot ballot) {
    if (ballot.isAbove(storage.promised())) {
      storage.promise(ballot);
    }
  }

  /** Sends the promise, unless a higher ballot was promised while the disk was syncing. */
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
   * Returns the part of a batch that the acceptor can acknowledge. Compacted slots are skipped. The
   * part ends before the first slot in which a different value was chosen, because the sender is
   * then a deposed leader.
   */
  SlotBatch acceptable(SlotBatch proposed) {
    SlotLog slots = storage.slots();
    long slot = Math.max(proposed.firstSlot(), slots.first());
    SlotBatch kept = proposed.between(slot, Long.MAX_VALUE);
    for (Command value : kept.values()) {
      if (slot <= slots.chosen() && !slots.chosenAt(slot).equals(value)) {
        return kept.between(kept.firstSlot(), slot);
      }
      slot++;
    }
    return kept;
  }

  /**
   * Accepts a batch of values, and runs {@code durable} once the values and the promise are on
   * disk.
   *
   * @param batch a result of {@link #acceptable}, or the leader's own proposals
   */
  void accept(Ballot ballot, SlotBatch batch, Runnable durable) {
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

  /** Stores a value, unless the slot is chosen or was already accepted under this ballot. */
  private void accept(long slot, Ballot ballot, Command value) {
    SlotLog slots = storage.slots();
    Acceptance held = slots.at(slot);
    boolean isThere = held != null && held.ballot().equals(ballot);
    if (slot > slots.chosen() && !isThere) {
      storage.accept(slot, ballot, value);
    }
  }
}
