package dev.faultline.protocols.blocks.namenode;

import dev.faultline.protocols.blocks.Block;
import dev.faultline.protocols.blocks.placement.PlacementPolicy;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedSet;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * The replicas that are expected from copies and from committed writes, until they are reported or
 * time out.
 */
final class PendingReplicas {

  /** A copy, or a write if it has no source. */
  static final class Entry {
    final Block block;
    final int source;
    final List<NodeId> targets;
    final long since;

    Entry(Block block, int source, List<NodeId> targets, long since) {
      this.block = block;
      this.source = source;
      this.targets = new ArrayList<>(targets);
      this.since = since;
    }

    boolean isCopy() {
      return source != PlacementPolicy.NONE;
    }
  }

  private final DataNodeCommandQueues commands;
  private final Map<Integer, List<Entry>> byBlock = new HashMap<>();
  private final SequencedSet<Entry> byAge = new LinkedHashSet<>();
  private int copies;

  PendingReplicas(DataNodeCommandQueues commands) {
    this.commands = commands;
  }

  int copies() {
    return copies;
  }

  void add(Entry entry) {
    byBlock.computeIfAbsent(entry.block.id(), block -> new ArrayList<>(1)).add(entry);
    byAge.add(entry);
    if (entry.isCopy()) {
      copies++;
      commands.queueCopy(entry);
    }
  }

  /** Returns the targets of the selected entries of a block. */
  List<NodeId> targets(int block, Predicate<Entry> selected) {
    List<Entry> entries = byBlock.get(block);
    return entries == null
        ? List.of()
        : entries.stream().filter(selected).flatMap(entry -> entry.targets.stream()).toList();
  }

  /** Stops waiting for some targets of a block. */
  void removeTargets(int block, Predicate<NodeId> done) {
    for (Entry entry : List.copyOf(byBlock.getOrDefault(block, List.of()))) {
      entry.targets.removeIf(done);
      if (entry.targets.isEmpty()) {
        remove(entry);
      }
    }
  }

  /** Removes the entries that were added before a time, and passes each to an action. */
  void expire(long before, Consumer<Entry> action) {
    while (!byAge.isEmpty() && byAge.getFirst().since - before < 0) {
      Entry oldest = byAge.getFirst();
      remove(oldest);
      action.accept(oldest);
    }
  }

  private void remove(Entry entry) {
    List<Entry> entries = Objects.requireNonNull(byBlock.get(entry.block.id()));
    entries.remove(entry);
    if (entries.isEmpty()) {
      byBlock.remove(entry.block.id());
    }
    byAge.remove(entry);
    if (entry.isCopy()) {
      copies--;
      commands.cancelCopy(entry);
    }
  }
}
