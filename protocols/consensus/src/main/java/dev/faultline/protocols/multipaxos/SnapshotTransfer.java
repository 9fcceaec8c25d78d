package dev.faultline.protocols.multipaxos;

import dev.faultline.protocols.multipaxos.MultiPaxosMessage.Learn;
import dev.faultline.protocols.multipaxos.MultiPaxosMessage.Piece;
import dev.faultline.protocols.multipaxos.MultiPaxosMessage.SnapshotPart;
import dev.faultline.protocols.replicated.Item;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Snapshots on their way, in parts: the server that lacks one asks for each part in turn, so that
 * parts which are lost, late or there twice do no harm. A crash loses what has arrived.
 */
final class SnapshotTransfer {
  private final int itemsPerMessage;
  private final List<Item> arrived = new ArrayList<>();
  private long slot;

  SnapshotTransfer(int itemsPerMessage) {
    this.itemsPerMessage = itemsPerMessage;
  }

  /** What is needed next. */
  Piece next() {
    return new Piece(slot, arrived.size());
  }

  /** The part of a snapshot that another server asks for; its beginning if it wants another one. */
  SnapshotPart part(Snapshot snapshot, Learn question, long chosen) {
    Piece wanted = question.from();
    List<Item> items = snapshot.items();
    int start = wanted.slot() == snapshot.slot() ? Math.min(wanted.offset(), items.size()) : 0;
    int end = Math.min(items.size(), start + itemsPerMessage);
    return new SnapshotPart(
        question.number(),
        new Piece(snapshot.slot(), start),
        new Snapshot(snapshot.slot(), snapshot.governing(), items.subList(start, end)),
        end == items.size(),
        chosen);
  }

  /** A part arrived; the whole snapshot, if that was the last one. */
  Optional<Snapshot> receive(SnapshotPart message) {
    if (message.part().slot() != slot) {
      slot = message.part().slot();
      arrived.clear();
    }
    if (message.place().offset() != arrived.size()) {
      return Optional.empty();
    }
    arrived.addAll(message.part().items());
    if (!message.complete()) {
      return Optional.empty();
    }
    Snapshot whole = new Snapshot(slot, message.part().governing(), arrived);
    slot = 0;
    arrived.clear();
    return Optional.of(whole);
  }
}
