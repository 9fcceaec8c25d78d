package dev.faultline.protocols.sharded.server;

import dev.faultline.node.Context;
import dev.faultline.node.Timer;
import dev.faultline.protocols.sharded.Change;
import dev.faultline.protocols.sharded.Change.Phase;
import dev.faultline.protocols.sharded.ChunkId;
import dev.faultline.protocols.sharded.ShardMessage;
import dev.faultline.protocols.sharded.ShardMessage.PhaseDone;
import dev.faultline.protocols.sharded.ShardMessage.Probed;
import dev.faultline.protocols.sharded.ShardedClusterSetup;
import dev.faultline.protocols.sharded.StoredCell;
import dev.faultline.values.NodeId;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The source's side of the phases {@code COPY} and {@code FENCE}. It sends the shard in passes,
 * each with the cells that were written since the previous one began. A new leader starts the phase
 * over.
 */
final class ShardSender {
  /** Bounds the catch-up when writes outpace the throttle. */
  private static final int MAX_PASSES = 4;

  private final Context<ShardMessage> context;
  private final ShardedClusterSetup cluster;
  private final Change move;
  private final ShardReplica replica;
  private final Consumer<PhaseDone> done;
  private final ChunkStream stream;
  private final Timer throttle;
  private final Deque<List<StoredCell>> unsent = new ArrayDeque<>();
  private long copiedUpTo;
  private long lastSentAt;
  private int passes;
  private boolean finished;

  ShardSender(
      Context<ShardMessage> context,
      ShardedClusterSetup cluster,
      Change move,
      ShardReplica replica,
      Consumer<PhaseDone> done) {
    this.context = context;
    this.cluster = cluster;
    this.move = move;
    this.replica = replica;
    this.done = done;
    this.stream = new ChunkStream(context, cluster.retryInterval(), move, this::sendChunks);
    this.throttle = context.timer("throttle", this::sendChunks);
    this.copiedUpTo = move.copiedUpTo();
    this.lastSentAt = context.nanoTime();
  }

  void start() {
    beginPass(changedCells());
  }

  /** Returns whether this sender runs an earlier phase or move than the given one. */
  boolean precedes(Change other) {
    return move.number() != other.number()
        ? move.number() < other.number()
        : move.phase().compareTo(other.phase()) < 0;
  }

  void reportIfFinished() {
    if (finished) {
      done.accept(new PhaseDone(move.number(), move.phase(), copiedUpTo));
    }
  }

  void uploaded(NodeId node, ChunkId chunk) {
    stream.uploaded(node, chunk);
  }

  void probed(NodeId node, Probed response) {
    stream.probed(node, response);
  }

  void ingested(ChunkId chunk) {
    if (stream.ingested(chunk)) {
      if (unsent.isEmpty() && stream.isDrained()) {
        endPass();
      } else {
        sendChunks();
      }
    }
  }

  void stop() {
    stream.stop();
    throttle.cancel();
  }

  private boolean isFenced() {
    return move.phase() == Phase.FENCE;
  }

  private List<StoredCell> changedCells() {
    return replica.cells().all().stream()
        .filter(cell -> cluster.rules().needsCopy(cell, copiedUpTo))
        .toList();
  }

  private int cellsPerChunk() {
    return Math.clamp(
        cluster.config().moves().chunkSize().bytes() / cluster.valueBytes(), 1, Integer.MAX_VALUE);
  }

  /** Sends one chunk at least, which starts the destination's log or carries the replies. */
  private void beginPass(List<StoredCell> cells) {
    passes++;
    copiedUpTo = replica.stamp();
    int from = 0;
    do {
      int to = from + Math.min(cellsPerChunk(), cells.size() - from);
      unsent.add(cells.subList(from, to));
      from = to;
    } while (from < cells.size());
    sendChunks();
  }

  private void endPass() {
    List<StoredCell> changed = isFenced() || passes == MAX_PASSES ? List.of() : changedCells();
    if (changed.size() > cellsPerChunk()) {
      beginPass(changed);
    } else {
      finished = true;
      reportIfFinished();
    }
  }

  private void sendChunks() {
    for (Optional<ChunkUpload> lost = stream.firstLost();
        lost.isPresent();
        lost = stream.firstLost()) {
      if (!tryAcquire(lost.get().bytes())) {
        return;
      }
      stream.repeat(lost.get());
    }
    while (!unsent.isEmpty() && stream.hasRoom()) {
      long bytes = unsent.element().stream().mapToLong(cluster::bytes).sum();
      if (!tryAcquire(stream.networkBytes(bytes))) {
        return;
      }
      List<StoredCell> cells = unsent.remove();
      boolean isLast = isFenced() && unsent.isEmpty();
      stream.send(
          cells, isLast ? cluster.rules().inheritedReplies(replica.replies()) : List.of(), bytes);
    }
  }

  /** Takes these bytes from the throttle, or sets its timer to when they may be sent. */
  private boolean tryAcquire(long bytes) {
    long wait = delayNanos(bytes) - (context.nanoTime() - lastSentAt);
    if (wait > 0) {
      throttle.restart(wait);
      return false;
    }
    lastSentAt = context.nanoTime();
    return true;
  }

  private long delayNanos(long bytes) {
    return isFenced()
        ? 0
        : cluster.rules().chunkDelayNanos(cluster.config().moves().throttle(), bytes);
  }
}
