package dev.faultline.isolation;

import dev.faultline.graph.Digraph;
import dev.faultline.isolation.AnomalyCollector.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Finds, in each component of a dependency graph, a cycle of each kind that no other implies. */
final class CycleSearch {
  /** In each list, a cycle of one type is also an instance of the types after it. */
  private static final List<List<AnomalyType>> HIERARCHIES =
      List.of(
          List.of(AnomalyType.G0, AnomalyType.G1C),
          List.of(AnomalyType.G_SINGLE, AnomalyType.G_NONADJACENT, AnomalyType.G2_ITEM));

  /** The steps that a search may spend on a better example, beyond one for each edge. */
  private static final long EXAMPLE_STEPS = 20_000;

  /** Naming the examples may take this many times more, as it scans all edges of their vertices. */
  private static final long NAMING_FACTOR = 10;

  private final ParallelEdgeResolver parallelEdges;
  private final List<DependencyCycle> cycles = new ArrayList<>();
  private final List<DependencyCycle> ambiguous = new ArrayList<>();
  private long stepsLeft;
  private boolean complete = true;

  /** Searches the graph; the limit applies to G-single, whose search may take quadratic time. */
  CycleSearch(
      IndexedHistory history, Digraph graph, TransactionOrderConstraint precedence, long maxSteps) {
    parallelEdges = new ParallelEdgeResolver(history, graph);
    stepsLeft = maxSteps;
    for (StronglyConnectedComponent component : StronglyConnectedComponent.of(graph)) {
      Digraph split = StartCommitDependencyGraph.of(component.graph());
      for (List<AnomalyType> hierarchy : HIERARCHIES) {
        List<AnomalyType> moreSevere =
            findMostSevere(component, split, hierarchy, TransactionOrderConstraint.NONE);
        if (precedence != TransactionOrderConstraint.NONE) {
          findMostSevere(component, split, moreSevere, precedence);
        }
      }
    }
  }

  List<DependencyCycle> cycles() {
    return cycles;
  }

  /** Returns the cycles that {@link ParallelEdgeResolver} turn into another kind. */
  List<DependencyCycle> ambiguous() {
    return ambiguous;
  }

  /** Returns whether the search for G-single stayed within its limit. */
  boolean isComplete() {
    return complete;
  }

  /** Finds the first of the types that occurs, and returns those before it. */
  private List<AnomalyType> findMostSevere(
      StronglyConnectedComponent component,
      Digraph split,
      List<AnomalyType> types,
      TransactionOrderConstraint precedence) {
    for (AnomalyType type : types) {
      Kind kind = new Kind(type, precedence);
      if (find(
          new ShortCycleEnumerator(component, split, kind), kind, EXAMPLE_STEPS + split.edges())) {
        return types.subList(0, types.indexOf(type));
      }
    }
    return types;
  }

  private boolean find(ShortCycleEnumerator candidates, Kind kind, long exampleSteps) {
    Optional<DependencyCycle> first = first(candidates, kind);
    long limit = candidates.steps() + exampleSteps;
    long namingLimit = parallelEdges.steps() + NAMING_FACTOR * exampleSteps;
    DependencyCycle best = null;
    for (Optional<DependencyCycle> next = first; next.isPresent(); next = candidates.next(limit)) {
      DependencyCycle cycle = parallelEdges.strongest(next.get());
      boolean shorter = best == null || cycle.edges().size() < best.edges().size();
      if (shorter && cycle.kind().equals(kind) && parallelEdges.reducedKind(cycle).equals(kind)) {
        best = cycle;
      }
      if ((best != null && best.edges().size() == 2) || parallelEdges.steps() > namingLimit) {
        break;
      }
    }
    if (best == null) {
      first.ifPresent(ambiguous::add);
      return false;
    }
    cycles.add(best);
    return true;
  }

  private Optional<DependencyCycle> first(ShortCycleEnumerator candidates, Kind kind) {
    if (kind.type() != AnomalyType.G_SINGLE) {
      return candidates.next(Long.MAX_VALUE);
    }
    Optional<DependencyCycle> first = candidates.next(stepsLeft);
    stepsLeft -= candidates.steps();
    complete &= first.isPresent() || candidates.isExhausted();
    return first;
  }
}
