package dev.faultline.protocols.sharded.metrics;

import dev.faultline.diagnostic.Diagnostic;
import dev.faultline.figures.MetricValue;
import dev.faultline.figures.Panel;
import dev.faultline.protocols.sharded.ShardFact.ChunkSent;
import dev.faultline.protocols.sharded.ShardFact.MoveFinished;
import dev.faultline.protocols.sharded.ShardFact.MoveStarted;
import dev.faultline.protocols.sharded.ShardFact.ShardActivated;
import dev.faultline.protocols.sharded.ShardFact.ShardFenced;
import dev.faultline.protocols.sharded.ShardedDiagnostics;
import dev.faultline.trace.Fact;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/** The moves of a run. Every replica reports each step, and the first report gives its time. */
final class ShardMoveHistory {
  private static final long NEVER = Long.MAX_VALUE;
  private static final int MAX_MOVES_DRAWN = 30;

  private static final class Move {
    String label = "";
    long started = NEVER;
    long fenced = NEVER;
    long activated = NEVER;
    long finished = NEVER;
    boolean isAborted;
  }

  private final SortedMap<Long, Move> moves = new TreeMap<>();

  /** The start and end of each period in which at least one move ran. */
  private final NavigableMap<Long, Long> periods = new TreeMap<>();

  private int running;
  private long bytes;

  void on(Fact fact, long time) {
    switch (fact) {
      case MoveStarted step when move(step.move()).started == NEVER -> start(step, time);
      case ChunkSent chunk -> bytes += chunk.bytes();
      case ShardFenced step when move(step.move()).fenced == NEVER ->
          move(step.move()).fenced = time;
      case ShardActivated step when move(step.move()).activated == NEVER ->
          move(step.move()).activated = time;
      case MoveFinished step when move(step.move()).finished == NEVER -> finish(step, time);
      default -> {}
    }
  }

  private Move move(long number) {
    return moves.computeIfAbsent(number, any -> new Move());
  }

  private void start(MoveStarted step, long time) {
    Move move = move(step.move());
    move.started = time;
    move.label = "shard " + step.shard().id();
    if (running++ == 0) {
      periods.put(time, NEVER);
    }
  }

  private void finish(MoveFinished step, long time) {
    Move move = move(step.move());
    move.finished = time;
    move.isAborted = step.aborted();
    if (--running == 0) {
      periods.put(periods.lastKey(), time);
    }
  }

  boolean isEmpty() {
    return moves.isEmpty();
  }

  /** Returns whether a move ran at any moment between two past times. */
  boolean overlaps(long from, long to) {
    Map.Entry<Long, Long> period = periods.floorEntry(to);
    return period != null && period.getValue() >= from;
  }

  List<MetricValue> values(long storedBytes, long end) {
    boolean isFinal = running == 0;
    long finished =
        moves.values().stream().filter(move -> move.finished != NEVER && !move.isAborted).count();
    long busy =
        periods.entrySet().stream()
            .mapToLong(period -> Math.min(end, period.getValue()) - period.getKey())
            .sum();
    return List.of(
        ShardedStoreMetric.MOVES.exactly(finished),
        ShardedStoreMetric.BYTES_MOVED.soFar(bytes, isFinal),
        storedBytes == 0
            ? ShardedStoreMetric.SHARE_MOVED.unmeasured("no rows were preloaded")
            : ShardedStoreMetric.SHARE_MOVED.soFar((double) bytes / storedBytes, isFinal),
        longest(
            ShardedStoreMetric.MOVE_TIME,
            move -> move.started,
            move -> Math.min(end, move.finished)),
        moves.isEmpty()
            ? ShardedStoreMetric.REBALANCE_TIME.unmeasured("no shard moved")
            : ShardedStoreMetric.REBALANCE_TIME.soFar(busy, isFinal),
        longest(
            ShardedStoreMetric.UNAVAILABLE_TIME,
            move -> move.fenced,
            move -> Math.min(end, move.activated)));
  }

  private MetricValue longest(
      ShardedStoreMetric figure, ToLongFunction<Move> from, ToLongFunction<Move> to) {
    OptionalLong longest =
        moves.values().stream()
            .filter(move -> from.applyAsLong(move) != NEVER)
            .mapToLong(move -> Math.max(0, to.applyAsLong(move) - from.applyAsLong(move)))
            .max();
    return longest.isPresent()
        ? figure.soFar(longest.getAsLong(), running == 0)
        : figure.unmeasured(
            moves.isEmpty() ? "no shard moved" : "no shard move reached that phase");
  }

  Optional<Panel> timeline(long end) {
    List<Panel.Interval> phases =
        moves.values().stream()
            .limit(MAX_MOVES_DRAWN)
            .flatMap(move -> phases(move, Math.min(end, move.finished)))
            .toList();
    String title =
        moves.size() > MAX_MOVES_DRAWN
            ? "Shard moves, the first " + MAX_MOVES_DRAWN
            : "Shard moves";
    return phases.isEmpty() ? Optional.empty() : Optional.of(new Panel.Timeline(title, phases));
  }

  Optional<Diagnostic> unfinished() {
    if (running == 0) {
      return Optional.empty();
    }
    return Optional.of(
        ShardedDiagnostics.UNFINISHED_MOVES
            .of(
                "the load ended with "
                    + running
                    + " of "
                    + moves.size()
                    + " started moves unfinished, and more may have been waiting")
            .withRemedy("raise duration, moves.throttle or moves.concurrency"));
  }

  private static Stream<Panel.Interval> phases(Move move, long end) {
    return Stream.of(
            new Panel.Interval(move.label, "copy", move.started, Math.min(end, move.fenced)),
            new Panel.Interval(
                move.label, "cutover (unavailable)", move.fenced, Math.min(end, move.activated)),
            new Panel.Interval(move.label, "cleanup", move.activated, end))
        .filter(phase -> phase.from() < phase.to());
  }
}
