package dev.faultline.cli.importer.traces;

import dev.faultline.cli.importer.traces.ObservedCallGraph.Call;
import dev.faultline.cli.importer.traces.Request.Address;
import dev.faultline.cli.importer.traces.Request.Attempt;
import java.util.ArrayList;
import java.util.Collection;
import java.util.IntSummaryStatistics;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiPredicate;

/** Merges the calls of many requests to one endpoint into one sequence of steps. */
final class StepEstimator {
  private static final int MAX_TIMES = 1000;

  private StepEstimator() {}

  /** The calls to one endpoint, by the number of the request that made them. */
  private record Usage(Address callee, SortedMap<Integer, List<Attempt>> byRequest) {
    /** Sums the votes of the requests that called both endpoints; each votes 1 or -1. */
    int vote(Usage other, BiPredicate<List<Attempt>, List<Attempt>> holds) {
      int votes = 0;
      for (Map.Entry<Integer, List<Attempt>> mine : byRequest.entrySet()) {
        List<Attempt> theirs = other.byRequest.get(mine.getKey());
        if (theirs != null) {
          votes += holds.test(mine.getValue(), theirs) ? 1 : -1;
        }
      }
      return votes;
    }

    boolean precedes(Usage other) {
      return vote(other, (mine, theirs) -> mine.getFirst().start() < theirs.getFirst().start()) > 0;
    }

    boolean overlaps(Usage other) {
      return vote(other, (mine, theirs) -> overlap(mine.getFirst(), theirs.getFirst())) > 0;
    }

    boolean isConcurrent() {
      return byRequest.values().stream()
              .filter(calls -> calls.size() > 1)
              .mapToInt(calls -> overlap(calls.get(0), calls.get(1)) ? 1 : -1)
              .sum()
          > 0;
    }
  }

  static List<List<Call>> steps(List<Request> requests, Warnings warnings) {
    // A failed request stops early, which would make its later calls look optional.
    boolean anySucceeded = requests.stream().anyMatch(request -> !request.span().failed());
    List<Request> counted =
        requests.stream().filter(request -> !anySucceeded || !request.span().failed()).toList();
    List<List<Usage>> steps = new ArrayList<>();
    for (Usage usage : ordered(usages(counted, warnings))) {
      if (steps.isEmpty() || steps.getLast().stream().noneMatch(usage::overlaps)) {
        steps.add(new ArrayList<>());
      }
      steps.getLast().add(usage);
    }
    return steps.stream()
        .map(step -> step.stream().map(usage -> call(usage, counted.size(), warnings)).toList())
        .toList();
  }

  private static Collection<Usage> usages(List<Request> requests, Warnings warnings) {
    Map<Address, Usage> usages = new LinkedHashMap<>();
    for (int i = 0; i < requests.size(); i++) {
      Request request = requests.get(i);
      List<Attempt> calls = Request.withoutRetried(request.attempts());
      warnings.addIf(
          calls.size() < request.attempts().size(),
          request.address() + " retries failed calls; each counts as one call");
      for (Attempt call : calls) {
        if (call.callee().isPresent()) {
          usages
              .computeIfAbsent(call.callee().get(), callee -> new Usage(callee, new TreeMap<>()))
              .byRequest()
              .computeIfAbsent(i, number -> new ArrayList<>())
              .add(call);
        }
      }
    }
    return usages.values();
  }

  /** Sorts by insertion, because majorities need not be transitive. */
  private static List<Usage> ordered(Collection<Usage> usages) {
    List<Usage> ordered = new ArrayList<>();
    for (Usage usage : usages) {
      int index = 0;
      while (index < ordered.size() && !usage.precedes(ordered.get(index))) {
        index++;
      }
      ordered.add(index, usage);
    }
    return ordered;
  }

  private static Call call(Usage usage, int requests, Warnings warnings) {
    IntSummaryStatistics counts =
        usage.byRequest().values().stream().mapToInt(List::size).summaryStatistics();
    warnings.addIf(
        counts.getMax() > MAX_TIMES,
        "the calls of one request to " + usage.callee() + " are limited to " + MAX_TIMES);
    int times = Math.min(counts.getMax(), MAX_TIMES);
    return new Call(
        usage.callee().service(),
        usage.callee().endpoint(),
        times,
        Math.min(1, (double) counts.getSum() / requests / times),
        usage.isConcurrent());
  }

  private static boolean overlap(Attempt one, Attempt other) {
    return one.start() < other.end() && other.start() < one.end();
  }
}
