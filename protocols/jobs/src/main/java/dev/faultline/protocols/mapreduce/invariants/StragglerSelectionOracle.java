package dev.faultline.protocols.mapreduce.invariants;

import dev.faultline.check.ViolationMessage;
import dev.faultline.protocols.mapreduce.speculation.SpeculationSettings;
import dev.faultline.protocols.mapreduce.speculation.StragglerSearch;
import dev.faultline.protocols.mapreduce.speculation.StragglerSearch.Running;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.ToDoubleFunction;
import java.util.stream.DoubleStream;
import org.jspecify.annotations.Nullable;

/** Checks the result of a search for stragglers against the definition of its policy. */
record StragglerSelectionOracle(
    SpeculationSettings settings, StragglerSearch search, JobMasterStateModel master) {
  /** A task this near to a threshold may fall on either side of it. */
  private static final double TOLERANCE = 1e-9;

  private static final long REPORT_REPEATED_NANOS = Duration.ofSeconds(9).toNanos();

  /** Returns what is wrong, in words that follow "the search", or null. */
  @Nullable ViolationMessage error() {
    List<Running> single =
        search.attempts().stream()
            .filter(attempt -> master.tasks.get(attempt.task()).running.size() == 1)
            .toList();
    List<Running> old =
        single.stream().filter(attempt -> age(attempt) >= settings.minRuntime().toNanos()).toList();
    return switch (settings.policy()) {
      case NONE -> null;
      case HADOOP -> errorOfHadoop(single);
      case PROGRESS_GAP -> errorOfProgressGap(old);
      case LATE -> old.isEmpty() ? null : errorOfLate(old);
    };
  }

  private @Nullable ViolationMessage errorOfHadoop(List<Running> candidates) {
    if (stage().runtimes.isEmpty() || 20 * stage().completeTasks < stage().plan.tasks()) {
      return search.stragglers().isEmpty()
          ? null
          : ViolationMessage.of("selected a task before 5%% of the tasks were complete");
    }
    double mean = stage().runtimeSum / stage().runtimes.size();
    double toBeat =
        candidates.stream()
            .filter(attempt -> search.stragglers().contains(attempt.task()))
            .mapToDouble(this::extrapolatedTimeLeft)
            .reduce(mean, Math::max);
    return misclassified(candidates, attempt -> extrapolatedTimeLeft(attempt) / toBeat - 1);
  }

  private double extrapolatedTimeLeft(Running attempt) {
    long sinceReport = (search.clockNanos() - attempt.reportedAt()) % REPORT_REPEATED_NANOS;
    return (age(attempt) - sinceReport) / Math.max(0.0001, attempt.score()) - age(attempt);
  }

  private @Nullable ViolationMessage errorOfProgressGap(List<Running> candidates) {
    Map<Integer, Double> scores = new TreeMap<>();
    search.attempts().forEach(attempt -> scores.merge(attempt.task(), attempt.score(), Math::max));
    double mean =
        (stage().completeTasks + scores.values().stream().reduce(0.0, Double::sum))
            / stage().plan.tasks();
    return misclassified(
        candidates, attempt -> mean - attempt.score() - settings.progressGap().value());
  }

  private @Nullable ViolationMessage errorOfLate(List<Running> candidates) {
    Map<Integer, Double> timesLeft = new HashMap<>();
    candidates.forEach(
        attempt -> timesLeft.put(attempt.task(), (1 - attempt.score()) / rate(attempt)));
    double previous = Double.POSITIVE_INFINITY;
    for (int task : search.stragglers()) {
      double left = timesLeft.getOrDefault(task, previous);
      if (left > previous * (1 + TOLERANCE)) {
        return ViolationMessage.of(
            "ranked task %s after one with less time left, but the longest time left must come first",
            task);
      }
      previous = left;
    }
    double[] rates =
        DoubleStream.concat(
                stage().runtimes.values().stream().mapToDouble(nanos -> 1.0 / Math.max(1, nanos)),
                search.attempts().stream().mapToDouble(this::rate).filter(rate -> rate > 0))
            .sorted()
            .toArray();
    if (rates.length == 0) {
      return null;
    }
    double rank = settings.slowTaskThreshold().value() * (rates.length - 1);
    double slow = (1 - rank % 1) * rates[(int) rank] + (rank % 1) * rates[(int) Math.ceil(rank)];
    return misclassified(candidates, attempt -> 1 - rate(attempt) / slow);
  }

  /** Finds a candidate on the wrong side of the threshold; a straggler has a positive excess. */
  private @Nullable ViolationMessage misclassified(
      List<Running> candidates, ToDoubleFunction<Running> excess) {
    Set<Integer> found = new HashSet<>(search.stragglers());
    for (Running attempt : candidates) {
      boolean isFound = found.contains(attempt.task());
      if (excess.applyAsDouble(attempt) * (isFound ? -1 : 1) > TOLERANCE) {
        return isFound
            ? ViolationMessage.of(
                "selected task %d, which is no straggler by the speculation policy", attempt.task())
            : ViolationMessage.of(
                "missed task %d, which is a straggler by the speculation policy", attempt.task());
      }
    }
    return null;
  }

  private double rate(Running attempt) {
    return attempt.score() / Math.max(1, age(attempt));
  }

  private long age(Running attempt) {
    return search.clockNanos() - attempt.startedAt();
  }

  private JobMasterStateModel.StageView stage() {
    return master.stages.get(search.stage());
  }
}
