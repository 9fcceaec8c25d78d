package dev.faultline.protocols.multipaxos;

import dev.faultline.protocols.multipaxos.MultiPaxosMessage.Learn;
import dev.faultline.protocols.multipaxos.MultiPaxosMessage.Piece;
import dev.faultline.protocols.multipaxos.MultiPaxosMessage.SnapshotPart;
import dev.faultline.protocols.replicated.Item;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Transfers snapshots in chunks. The receiver requests each chunk in turn, so lost, late and
 * duplicate chunks are harmless. A crash discards the chunks received so far.
 */
final class SnapshotTransfer {
  private final int itemsPerMessage;
  private final List<Item> received = new ArrayList<>();
  private long slot;

  SnapshotTransfer(int itemsPerMessage) {
    this.itemsPerMessage = itemsPerMessage;
  }

  /** Returns the position of the next chunk to request. */
  Piece next() {
    return new Piece(slot, received.size());
  }

  /** Returns the requested chunk, or the first one if the request is for another snapshot. */
  SnapshotPart part(Snapshot snapshot, Learn question, long chosen) {
    Piece wanted = question.from();
    List<Item> items = snapshot.items();
    int start = wanted.slot() == snapshot.slot() ? Math.min(wanted.offset(), items.size()) : 0;
    int end = start + Math.min(itemsPerMessage, items.size() - start);
    return new SnapshotPart(
        question.number(),
        new Piece(snapshot.slot(), start),
        new Snapshot(snapshot.slot(), snapshot.governing(), items.subList(start, end)),
        end == items.size(),
        chosen);
  }

  /** Adds a chunk, and returns the whole snapshot if it was the last. */
  Optional<Snapshot> receive(SnapshotPart message) {
    if (message.part().slot() != slot) {
      slot = message.part().slot();
      received.clear();
    }
    if (message.place().offset() != received.size()) {
      return Optional.empty();
    }
    received.addAll(message.part().items());
    if (!message.complete()) {
      return Optional.empty();
    }
    Snapshot whole = new Snapshot(slot, message.part().governing(), received);
    slot = 0;
    received.clear();
    return Optional.of(whole);
  }
}
