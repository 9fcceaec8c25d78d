package dev.faultline.explore.search;

import dev.faultline.explore.search.SearchResult.End;
import dev.faultline.values.IntList;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Visits all states of a {@link StateSpace}, level by level.
 *
 * <p>It works in rounds of a fixed number of blocks. All threads expand the blocks, with the
 * transitions that are known. One thread then expands the states that needed others, in order, and
 * learns those. All threads then add the successors to the shards, each shard in the order of the
 * blocks. So nothing depends on the number of threads, and users' code runs on only one.
 */
public final class BreadthFirstSearch {
  private static final int BLOCKS_PER_ROUND = 32;

  private final StateSpace space;
  private final SearchLimits limits;
  private final SearchListener listener;
  private final long began = System.nanoTime();
  private final Shard[] shards = new Shard[Shard.COUNT];
  private final BlockExpansion[] expansions = new BlockExpansion[BLOCKS_PER_ROUND];
  private final BlockExpansion learner;
  private final Deque<IntList> level = new ArrayDeque<>();

  /** The blocks of the level that are being expanded. */
  private List<IntList> round = List.of();

  private long levelBytes;
  private int[] root = {};

  /** The depth of the level; negative while the nodes start. */
  private int depth;

  private long statesBeforeStart;

  /** Those of the nodes' starts, and of a search that had to begin again. */
  private long transitionsBefore;

  private BreadthFirstSearch(StateSpace space, SearchLimits limits, SearchListener listener) {
    this.space = space;
    this.limits = limits;
    this.listener = listener;
    this.learner = new BlockExpansion(space, true);
    Arrays.setAll(shards, Shard::new);
    Arrays.setAll(expansions, i -> new BlockExpansion(space, false));
  }

  public static SearchResult run(StateSpace space, SearchLimits limits, SearchListener listener) {
    BreadthFirstSearch search = new BreadthFirstSearch(space, limits, listener);
    try (WorkerPool pool = new WorkerPool(limits.jobs())) {
      return search.complete(pool);
    } catch (OutOfMemoryError full) {
      search.depth--; // The ends of the level are unchecked.
      search.round = List.of();
      search.level.clear();
      Stream.of(search.shards).forEach(Shard::takeFrontier);
      return search.result(End.MEMORY_LIMIT, Optional.empty());
    }
  }

  private SearchResult complete(WorkerPool pool) {
    try {
      End end = search(pool);
      return checkRestOfLevel().orElseGet(() -> result(end, Optional.empty()));
    } catch (ViolationException violation) {
      int state = learner.parent();
      return violation
          .move()
          .flatMap(move -> checkRestOfLevel())
          .orElseGet(() -> result(violation, state));
    }
  }

  /**
   * Looks for a violation in which a path ends at the depth of the level. It is shorter than one
   * that takes another move, and a search that stops claims to have checked this depth.
   */
  private Optional<SearchResult> checkRestOfLevel() {
    try {
      round.forEach(learner::checkEnds);
      level.forEach(learner::checkEnds);
      return Optional.empty();
    } catch (ViolationException violation) {
      return Optional.of(result(violation, learner.parent()));
    }
  }

  private SearchResult result(ViolationException violation, int state) {
    return result(End.VIOLATION, Optional.of(trace(violation, state)));
  }

  private End search(WorkerPool pool) {
    root = space.root();
    begin(pool);
    for (nextLevel(); !level.isEmpty(); nextLevel()) {
      if (depth < 0) {
        statesBeforeStart += states();
      } else if (depth >= limits.depth()) {
        return End.DEPTH_LIMIT;
      }
      while (!level.isEmpty()) {
        Optional<End> limit = reachedLimit();
        if (limit.isPresent()) {
          return limit.get();
        }
        runRound(pool);
      }
      depth++;
      if (depth == 0) {
        transitionsBefore = transitions();
      }
      if (space.ignored.update()) {
        begin(pool);
      }
    }
    depth--;
    return End.EXHAUSTED;
  }

  /** Forgets all global states but the root. What the tables have learned stays. */
  private void begin(WorkerPool pool) {
    Arrays.setAll(shards, Shard::new);
    statesBeforeStart = 0;
    transitionsBefore = transitions();
    depth = -space.pendingStarts(root);
    learner.proposeRoot(root);
    addSuccessors(pool);
  }

  private long transitions() {
    return learner.transitions()
        + Stream.of(expansions).mapToLong(BlockExpansion::transitions).sum();
  }

  private void nextLevel() {
    Stream.of(shards).forEach(shard -> level.addAll(shard.takeFrontier()));
    levelBytes = level.stream().mapToLong(IntList::bytes).sum();
    if (depth >= 0) {
      listener.viewVisitor().ifPresent(visitor -> level.forEach(block -> visit(block, visitor)));
    }
  }

  private void visit(IntList block, Consumer<List<Optional<Record>>> visitor) {
    int[] data = block.array();
    for (int at = 0; at < block.size(); at += Shard.BLOCK_HEADER + data[at + 1]) {
      int from = at + Shard.BLOCK_HEADER;
      visitor.accept(space.views(Arrays.copyOfRange(data, from, from + data[at + 1])));
    }
  }

  private void runRound(WorkerPool pool) {
    List<IntList> blocks = new ArrayList<>();
    while (blocks.size() < BLOCKS_PER_ROUND && !level.isEmpty()) {
      blocks.add(level.remove());
      levelBytes -= blocks.getLast().bytes();
    }
    round = blocks;
    pool.run(blocks.size(), i -> expansions[i].expand(blocks.get(i)));
    for (BlockExpansion expansion : expansions) {
      learner.expand(expansion.deferred());
      expansion.deferred().clear();
    }
    round = List.of();
    addSuccessors(pool);
    listener.progress(states(), Math.max(0, depth), bytes());
  }

  private void addSuccessors(WorkerPool pool) {
    pool.run(
        Shard.COUNT,
        shard -> {
          for (BlockExpansion expansion : expansions) {
            shards[shard].accept(expansion.candidates(shard));
          }
          shards[shard].accept(learner.candidates(shard));
        });
  }

  private Optional<End> reachedLimit() {
    // Half of what references can number leaves room for uneven shards.
    if (states() >= Math.min(limits.states(), (long) Shard.MAX_STATES * Shard.COUNT / 2)) {
      return Optional.of(End.STATE_LIMIT);
    } else if (bytes() >= limits.bytes()) {
      return Optional.of(End.MEMORY_LIMIT);
    } else if (listener.isCancelled()) {
      return Optional.of(End.INTERRUPTED);
    }
    return limits
        .time()
        .filter(time -> System.nanoTime() - began >= time.toNanos())
        .map(time -> End.TIME_LIMIT);
  }

  private long states() {
    return Stream.of(shards).mapToLong(Shard::states).sum() - statesBeforeStart;
  }

  private long bytes() {
    return Stream.of(shards).mapToLong(Shard::bytes).sum() + levelBytes + space.bytes();
  }

  private SearchResult.Trace trace(ViolationException violation, int last) {
    if (last == Shard.NO_PARENT) {
      return new SearchResult.Trace(violation.check(), space.start().schedule());
    }
    Deque<Integer> ordinals = new ArrayDeque<>();
    for (int state = last;
        shard(state).parent(state) != Shard.NO_PARENT;
        state = shard(state).parent(state)) {
      ordinals.push(shard(state).ordinal(state));
    }
    TraceBuilder trace = new TraceBuilder(space, root);
    ordinals.forEach(trace::follow);
    depth += violation.move().isPresent() ? 1 : 0;
    return new SearchResult.Trace(violation.check(), trace.finish(violation.move()));
  }

  private Shard shard(int reference) {
    return shards[Shard.indexOf(reference)];
  }

  private SearchResult result(End end, Optional<SearchResult.Trace> violation) {
    double collision =
        pairs(states()) + pairs(space.nodes.hashCount()) + pairs(space.monitors.hashCount());
    return new SearchResult(
        end,
        violation,
        states(),
        depth < 0 ? 0 : transitions() - transitionsBefore,
        Math.max(0, depth),
        space.nodes.stateCount(),
        space.nodes.handlers(),
        bytes(),
        Math.scalb(collision, -Long.SIZE),
        space.monitors.coverage(),
        space.nodes.coverage());
  }

  private static double pairs(long count) {
    return count * (count - 1.0) / 2;
  }
}
