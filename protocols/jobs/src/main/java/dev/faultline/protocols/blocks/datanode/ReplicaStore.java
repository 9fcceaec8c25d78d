package dev.faultline.protocols.blocks.datanode;

import dev.faultline.node.Context;
import dev.faultline.protocols.blocks.Block;
import dev.faultline.protocols.blocks.BlockFact.CorruptionFound;
import dev.faultline.protocols.blocks.BlockFact.ReplicaDeleted;
import dev.faultline.protocols.blocks.BlockFact.ReplicaServed;
import dev.faultline.protocols.blocks.BlockFact.ReplicaStored;
import dev.faultline.protocols.blocks.BlockFact.ScanFinished;
import dev.faultline.protocols.blocks.BlockStoreSafetyRules;
import dev.faultline.protocols.blocks.ReplicaChange;
import dev.faultline.protocols.kit.PeriodicTimer;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** Reads, writes and scans the replicas of a data node, with their stamps and checksums. */
final class ReplicaStore {

  /** The scanner verifies this fraction of the replicas at a time. */
  private static final int SCAN_STEPS = 16;

  private final Context<?> context;
  private final BlockStoreSafetyRules rules;
  private final ReplicaVolume volume;
  private final BiConsumer<Block, ReplicaChange.Kind> onChange;

  ReplicaStore(
      Context<?> context,
      BlockStoreSafetyRules rules,
      ReplicaVolume volume,
      BiConsumer<Block, ReplicaChange.Kind> onChange) {
    this.context = context;
    this.rules = rules;
    this.volume = volume;
    this.onChange = onChange;
  }

  void startScanner(Duration period) {
    PeriodicTimer.start(context, "block scanner", period.dividedBy(SCAN_STEPS), this::scanStep);
  }

  /** Returns a version for a client or a copy, unless the replica is missing, stale or corrupt. */
  Optional<Block> serve(int block, long stamp) {
    Optional<Block> content = read(verified(block), stamp);
    content.ifPresent(data -> context.report(new ReplicaServed(stamp, data)));
    return content;
  }

  /** Syncs received data, and tells the callback whether the node now has that version. */
  void write(Block data, Optional<Block> base, Consumer<Boolean> done) {
    context.disk().cell("replica being written").write(data);
    rules.syncThenAcknowledge(context.disk(), () -> done.accept(finalizeReplica(data, base)));
  }

  void delete(int block) {
    volume.reportDamage(context);
    volume
        .get(block)
        .ifPresent(replica -> {
          volume.remove(block);
          context.report(new ReplicaDeleted(block));
          onChange.accept(replica.written(), ReplicaChange.Kind.DELETED);
        });
  }

  private boolean finalizeReplica(Block data, Optional<Block> base) {
    Optional<Replica> existing = verified(data.id());
    if (read(existing, data.stamp())
        .filter(version -> version.stamp() == data.stamp())
        .isPresent()) {
      return true;
    }
    if (existing.isPresent()
        && !rules.acceptsWrite(data.stamp(), existing.get().written().stamp())) {
      return false;
    }
    Optional<Block> prefix = base.flatMap(version -> read(existing, version.stamp()));
    if (base.isPresent() && prefix.isEmpty()) {
      return false;
    }
    Block written = data.appendedTo(prefix);
    volume.put(new Replica(written, prefix));
    context.report(new ReplicaStored(written, prefix));
    onChange.accept(written, ReplicaChange.Kind.STORED);
    return true;
  }

  private Optional<Block> read(Optional<Replica> replica, long stamp) {
    return replica
        .filter(found -> !rules.isStale(found.written().stamp(), stamp))
        .flatMap(found -> found.dataAt(stamp));
  }

  private Optional<Replica> verified(int block) {
    volume.reportDamage(context);
    return volume.get(block).filter(replica -> verify(replica, false));
  }

  private boolean verify(Replica replica, boolean byScanner) {
    Block written = replica.written();
    boolean intact = rules.passesChecksum(written.digest() + replica.damage(), written.digest());
    if (!intact && !replica.corrupt()) {
      volume.put(new Replica(written, replica.prefix(), replica.damage(), true));
      context.report(new CorruptionFound(written.id(), byScanner, context.self()));
      onChange.accept(written, ReplicaChange.Kind.CORRUPT);
    }
    return intact;
  }

  private void scanStep() {
    volume.reportDamage(context);
    // The offset keeps the replicas of one block from being scanned at the same time.
    long offset = context.self().key();
    for (Replica replica :
        volume.list(block -> Math.floorMod(block + offset, SCAN_STEPS) == volume.scanCursor)) {
      verify(replica, true);
    }
    volume.scanCursor = (volume.scanCursor + 1) % SCAN_STEPS;
    if (volume.scanCursor == 0) {
      context.report(new ScanFinished());
    }
  }
}
