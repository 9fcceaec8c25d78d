package dev.faultline.protocols.sharded.invariants;

import dev.faultline.check.NamedInvariant;
import dev.faultline.check.Sighting;
import dev.faultline.check.Verdicts;
import dev.faultline.check.ViolationMessage;
import dev.faultline.protocols.sharded.ShardFact.ChunkSent;
import dev.faultline.protocols.sharded.ShardFact.MoveFinished;
import dev.faultline.protocols.sharded.ShardFact.MoveStarted;
import dev.faultline.protocols.sharded.config.MoveSettings;
import dev.faultline.trace.Crashed;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Checks the number of concurrent moves, and the rate of each by its sender's clock. */
final class MoveThrottleInvariant extends NamedInvariant {
  private final MoveSettings limits;
  private final Map<NodeId, Map<Long, Sighting>> lastChunks = new HashMap<>();
  private final Set<Long> running = new HashSet<>();
  private long lastMove;

  MoveThrottleInvariant(MoveSettings limits) {
    super(
        "sharded-store/throttle-holds",
        "Moves beyond their limits take bandwidth from clients, whose latency rises.",
        List.of(ChunkSent.class, MoveStarted.class, MoveFinished.class, Crashed.class));
    this.limits = limits;
  }

  @Override
  public void on(Fact fact, NodeId node, Verdicts verdicts) {
    switch (fact) {
      case ChunkSent chunk when !chunk.fenced() -> checkRate(chunk, node, verdicts);
      case MoveStarted start when start.move() > lastMove ->
          checkConcurrency(start.move(), verdicts);
      case MoveFinished end -> running.remove(end.move());
      case Crashed crashed -> lastChunks.remove(node);
      default -> {}
    }
  }

  private void checkConcurrency(long move, Verdicts verdicts) {
    lastMove = move;
    running.add(move);
    if (running.size() > limits.concurrency()) {
      verdicts.violated(
          List.of(verdicts.sighting()),
          "%d moves run at once, and the limit is %d",
          running.size(),
          limits.concurrency());
    }
  }

  private void checkRate(ChunkSent chunk, NodeId node, Verdicts verdicts) {
    Sighting last =
        lastChunks
            .computeIfAbsent(node, any -> new HashMap<>())
            .put(chunk.move(), verdicts.sighting());
    if (last != null
        && chunk.nanoTime() - ((ChunkSent) last.fact()).nanoTime()
            < limits.throttle().nanos(chunk.bytes())) {
      verdicts.violated(
          List.of(last, verdicts.sighting()),
          ViolationMessage.of(
              "%s sends the chunks of move %d faster than the 'moves.throttle' of %s",
              node, chunk.move(), limits.throttle()));
    }
  }
}
