package dev.faultline.isolation;

import static java.util.Objects.requireNonNull;

import dev.faultline.graph.Digraph;
import dev.faultline.graph.ShortestPaths;
import dev.faultline.graph.StronglyConnectedComponents;
import dev.faultline.isolation.KeyHistory.Access;
import dev.faultline.isolation.KeyVersion.Evidence;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Infers a partial version order of registers: the initial state comes first, and each assumption
 * orders more versions. As in Elle, an assumption that makes the order cyclic is not used.
 */
final class RegisterVersionOrder {
  /** Bounds memory: real time gives each access up to one pair for each concurrent client. */
  private static final int STEPS_PER_PAIR = 20;

  private final IndexedHistory history;
  private final AnomalyCollector anomalies;
  private long stepsLeft;

  /** Two versions whose order is shown by two transactions, or by one. */
  private record Pair(KeyVersion earlier, KeyVersion later, int first, int second) {}

  RegisterVersionOrder(IndexedHistory history, AnomalyCollector anomalies, long maxSteps) {
    this.history = history;
    this.anomalies = anomalies;
    stepsLeft = maxSteps;
  }

  /** Returns whether the order by real time stayed within its limit; a part of it is sound too. */
  boolean isComplete() {
    return stepsLeft >= 0;
  }

  void infer(Set<VersionOrderAssumption> assumptions, boolean exhaustive) {
    for (KeyHistory key : history.keys()) {
      key.versions
          .values()
          .forEach(version -> key.initial.addSuccessor(version, Evidence.OBSERVED));
    }
    List<Pair> accepted = List.of();
    for (VersionOrderAssumption assumption : new TreeSet<>(assumptions)) {
      List<Pair> pairs = new ArrayList<>(accepted);
      for (KeyHistory key : history.keys()) {
        pairs.addAll(
            switch (assumption) {
              case WFR_KEYS -> readsBeforeWrites(key);
              case SEQUENTIAL_KEYS -> processOrder(key);
              case LINEARIZABLE_KEYS -> realTimeOrder(key);
            });
      }
      if (checkAcyclic(pairs, assumption)) {
        accepted = pairs;
      }
    }
    accepted.forEach(pair -> pair.earlier.addSuccessor(pair.later, Evidence.ASSUMED));
    if (exhaustive) {
      for (KeyHistory key : history.keys()) {
        readsBeforeWrites(key)
            .forEach(pair -> pair.earlier.addSuccessor(pair.later, Evidence.READ_BEFORE_WRITE));
      }
    }
  }

  private List<Pair> readsBeforeWrites(KeyHistory key) {
    List<Pair> pairs = new ArrayList<>();
    for (Access access : key.accesses) {
      KeyVersion read = read(key, access);
      if (access.finalWrite != null && !read.isInitial() && read != access.finalWrite) {
        pairs.add(new Pair(read, access.finalWrite, access.transaction, access.transaction));
      }
    }
    return pairs;
  }

  private List<Pair> processOrder(KeyHistory key) {
    List<Pair> pairs = new ArrayList<>();
    Map<Long, Access> latest = new HashMap<>();
    for (Access access : key.accesses) {
      if (history.isOk(access.transaction)) {
        Access previous = latest.put(history.operation(access.transaction).process(), access);
        if (previous != null) {
          addPair(key, previous, access, pairs);
        }
      }
    }
    return pairs;
  }

  /** Orders the writes of transactions that did not overlap, as most databases do. */
  void orderWritesByRealTime() {
    for (KeyHistory key : history.keys()) {
      inRealTimeOrder(
          key.accesses.stream().filter(access -> access.finalWrite != null).toList(),
          (first, second) ->
              requireNonNull(first.finalWrite)
                  .addSuccessor(requireNonNull(second.finalWrite), Evidence.SEARCH));
    }
  }

  private List<Pair> realTimeOrder(KeyHistory key) {
    List<Pair> pairs = new ArrayList<>();
    inRealTimeOrder(key.accesses, (first, second) -> addPair(key, first, second, pairs));
    return pairs;
  }

  /** Orders each access after the completed ones that no other completed access follows. */
  private void inRealTimeOrder(List<Access> accesses, BiConsumer<Access, Access> order) {
    Queue<Access> open = new PriorityQueue<>(Comparator.comparingLong(this::completed));
    Deque<Access> latest = new ArrayDeque<>();
    for (Access access : accesses) {
      while (!open.isEmpty() && completed(open.element()) < invoked(access)) {
        Access done = open.remove();
        while (!latest.isEmpty() && completed(latest.getFirst()) < invoked(done)) {
          latest.removeFirst();
        }
        latest.addLast(done);
      }
      if (!history.isAborted(access.transaction) && isComplete()) {
        stepsLeft -= (long) STEPS_PER_PAIR * latest.size();
        latest.forEach(previous -> order.accept(previous, access));
      }
      if (history.isOk(access.transaction)) {
        open.add(access);
      }
    }
  }

  /** Orders the last version of one access before the first version of a later one. */
  private void addPair(KeyHistory key, Access first, Access second, List<Pair> pairs) {
    KeyVersion earlier = first.finalWrite != null ? first.finalWrite : read(key, first);
    KeyVersion read = read(key, second);
    KeyVersion later = read.isInitial() && second.finalWrite != null ? second.finalWrite : read;
    if (earlier != later && !earlier.isInitial()) {
      pairs.add(new Pair(earlier, later, first.transaction, second.transaction));
    }
  }

  private boolean checkAcyclic(List<Pair> pairs, VersionOrderAssumption assumption) {
    Digraph graph = new Digraph(history.versions().size());
    pairs.forEach(pair -> graph.addEdge(pair.earlier.id, pair.later.id, 0));
    StronglyConnectedComponents components = new StronglyConnectedComponents(graph);
    ShortestPaths paths = new ShortestPaths(graph);
    BitSet cyclicKeys = new BitSet();
    for (Pair pair : pairs) {
      boolean isOnCycle = components.of(pair.earlier.id) == components.of(pair.later.id);
      if ((pair.later.isInitial() || isOnCycle) && !cyclicKeys.get(pair.later.key.id)) {
        cyclicKeys.set(pair.later.key.id);
        List<Pair> cycle = new ArrayList<>(List.of(pair));
        paths
            .find(pair.later.id, vertex -> vertex == pair.earlier.id, edge -> true, edge -> false)
            .ifPresent(path -> path.stream().mapToObj(pairs::get).forEach(cycle::add));
        reportCycle(cycle, assumption);
      }
    }
    return cyclicKeys.isEmpty();
  }

  private void reportCycle(List<Pair> cycle, VersionOrderAssumption assumption) {
    Pair first = cycle.getFirst();
    String order =
        cycle.stream().map(pair -> " < " + text(pair.later)).collect(Collectors.joining());
    String start = (first.later.isInitial() ? text(first.later) + " < " : "") + text(first.earlier);
    anomalies.add(
        AnomalyType.CYCLIC_VERSIONS,
        () ->
            "With the assumption "
                + assumption.key()
                + ", the versions of "
                + MicroOperationFormatter.key(first.later.key)
                + " have the order "
                + start
                + order,
        cycle.stream().flatMapToInt(pair -> IntStream.of(pair.first, pair.second)).toArray());
  }

  private String text(KeyVersion version) {
    return MicroOperationFormatter.value(history.valueOf(version));
  }

  /** Returns the version of an external read, or else the initial one. */
  private KeyVersion read(KeyHistory key, Access access) {
    MicroOp.Read read = access.externalRead();
    return read == null ? key.initial : history.versionRead(key, read);
  }

  private long invoked(Access access) {
    return history.operation(access.transaction).invoked();
  }

  private long completed(Access access) {
    return history.operation(access.transaction).completed();
  }
}
