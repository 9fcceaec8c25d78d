package dev.faultline.campaign.fuzz;

import dev.faultline.campaign.CampaignSettings;
import dev.faultline.campaign.CancellableTasks;
import dev.faultline.campaign.FailureGroup;
import dev.faultline.campaign.Hang;
import dev.faultline.campaign.ProgressMonitor;
import dev.faultline.campaign.WatchdogFuture;
import dev.faultline.campaign.shrink.CpuTimeClock;
import dev.faultline.campaign.shrink.ShrinkLimits;
import dev.faultline.campaign.shrink.ShrinkResult;
import dev.faultline.campaign.shrink.Shrinker;
import dev.faultline.execution.Progress;
import dev.faultline.execution.ProgressAggregator;
import dev.faultline.execution.SimulationStartListener;
import dev.faultline.scenario.Protocols;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;

/**
 * Shrinks the failure groups of a campaign in parallel. Each group gets an equal share of the time
 * for one uninterrupted attempt, as in {@code shrink}, because a pass that is cut short loses its
 * work. Those that need more then continue, largest first, with the time that the others have left.
 */
final class FailureGroupShrinker {
  /** The least CPU time for which shrinking is started; less would achieve nothing. */
  private static final Duration MIN_TIME = Duration.ofSeconds(1);

  private interface Work {
    Optional<ShrinkResult> shrink(SimulationStartListener simulationListener, Progress progress);
  }

  private final FuzzListener listener;
  private final Shrinker shrinker;
  private final ShrinkLimits effortPerFailure;
  private final ShrinkCpuBudget budget;
  private final CancellableTasks tasks;
  private final List<Hang> hangs = new ArrayList<>();

  /** The smallest failing scenario so far, by the index of its failure group. */
  private final SortedMap<Integer, ShrinkResult> minimals = new TreeMap<>();

  private final Set<Integer> givenUp = new TreeSet<>();

  FailureGroupShrinker(
      FuzzListener listener,
      Protocols protocols,
      FuzzPlan.Shrinking limits,
      CampaignSettings settings) {
    this.listener = listener;
    this.effortPerFailure = limits.effort();
    this.budget = limits.budget();
    this.shrinker =
        new Shrinker(protocols, limits.version(), effortPerFailure).until(listener::isCancelled);
    this.tasks =
        new CancellableTasks(
            listener::isCancelled,
            settings.jobs(),
            settings.hangTimeout(),
            CancellableTasks.LONG_GRACE);
  }

  /** Shrinks one run of each failure group, and returns the results in the same order. */
  List<FuzzFailure> shrink(List<FailureGroup> groups) {
    budget.next();
    if (!groups.isEmpty()) {
      runFirstAttempts(groups);
    }
    List<Integer> unfinished = hasCostlyRuns(groups) ? List.of() : unfinished();
    while (!unfinished.isEmpty() && !listener.isCancelled()) {
      continueShrinking(unfinished, groups);
      unfinished = unfinished();
    }
    return IntStream.range(0, groups.size())
        .mapToObj(i -> new FuzzFailure(groups.get(i), Optional.ofNullable(minimals.get(i))))
        .toList();
  }

  /**
   * Costly runs get a single attempt with all the time, because each attempt repeats several runs.
   */
  private static boolean hasCostlyRuns(List<FailureGroup> groups) {
    return groups.stream()
        .anyMatch(group -> group.smallest().scenario().system().hasExternalProcesses());
  }

  private void runFirstAttempts(List<FailureGroup> groups) {
    int affordable = (int) Math.max(1, budget.among(1).dividedBy(MIN_TIME));
    List<FailureGroup> tried = groups.subList(0, Math.min(groups.size(), affordable));
    Duration time = Collections.min(List.of(effortPerFailure.time(), budget.among(tried.size())));
    Shrinker first = shrinker.with(effortPerFailure.within(time));
    List<Work> work = new ArrayList<>();
    for (FailureGroup group : tried) {
      work.add((simulationListener, progress) ->
          first.withListener(simulationListener).shrink(group.smallest().scenario(), progress));
    }
    List<Integer> all = IntStream.range(0, tried.size()).boxed().toList();
    run(all, work, groups);
    int others = groups.size() - tried.size();
    if (others > 0) {
      listener.note(
          "not shrunk: "
              + others
              + " of "
              + groups.size()
              + " groups of failures; use a longer --shrink-time, or run 'shrink'");
    }
  }

  /** Returns the indexes of the groups to shrink further in the time left, most steps first. */
  private List<Integer> unfinished() {
    List<Integer> unfinished =
        minimals.entrySet().stream()
            .filter(entry -> entry.getValue().isCutShort())
            .filter(entry -> entry.getValue().runs() < effortPerFailure.runs())
            .filter(entry -> !givenUp.contains(entry.getKey()))
            .sorted(Comparator.comparingInt(entry -> -entry.getValue().steps().size()))
            .map(Map.Entry::getKey)
            .toList();
    int affordable = (int) budget.among(1).dividedBy(MIN_TIME);
    return unfinished.subList(0, Math.min(unfinished.size(), affordable));
  }

  private void continueShrinking(List<Integer> unfinished, List<FailureGroup> groups) {
    Duration time = budget.among(unfinished.size());
    List<Work> work = new ArrayList<>();
    for (int group : unfinished) {
      ShrinkResult cut = Objects.requireNonNull(minimals.get(group));
      Shrinker rest = shrinker.with(new ShrinkLimits(effortPerFailure.runs() - cut.runs(), time));
      work.add((simulationListener, progress) ->
          Optional.of(rest.withListener(simulationListener).further(cut, progress)));
    }
    run(unfinished, work, groups);
  }

  private void run(List<Integer> numbers, List<Work> work, List<FailureGroup> groups) {
    List<WatchdogFuture.End<Optional<ShrinkResult>>> ends;
    try (ProgressMonitor.Task bar = listener.startTask("shrinking")) {
      ProgressAggregator shares = new ProgressAggregator(bar, work.size());
      ends =
          tasks.ends(
              IntStream.range(0, work.size())
                  .mapToObj(i -> timed(work.get(i), shares.of(i), groups.get(numbers.get(i))))
                  .toList(),
              Progress.NONE);
    }
    for (int i = 0; i < numbers.size(); i++) {
      recordOutcome(numbers.get(i), groups.get(numbers.get(i)).fileName(), ends.get(i));
    }
  }

  private Function<SimulationStartListener, Optional<ShrinkResult>> timed(
      Work work, Progress progress, FailureGroup group) {
    LongSupplier clock = CpuTimeClock.clockFor(group.smallest().scenario());
    return simulationListener -> {
      long began = clock.getAsLong();
      try {
        return work.shrink(simulationListener, progress);
      } finally {
        budget.spend(clock.getAsLong() - began);
      }
    };
  }

  /** Records a task's outcome. If the task did not complete, the group keeps its last result. */
  private void recordOutcome(
      int group, String name, WatchdogFuture.End<Optional<ShrinkResult>> end) {
    switch (end) {
      case WatchdogFuture.End.Done<Optional<ShrinkResult>>(Optional<ShrinkResult> minimal) ->
          minimal.ifPresent(smaller -> minimals.put(group, smaller));
      case WatchdogFuture.End.Threw<Optional<ShrinkResult>>(Throwable thrown) ->
          giveUp(group, name, thrown.toString());
      case WatchdogFuture.End.Skipped<Optional<ShrinkResult>> skipped ->
          giveUp(
              group,
              name,
              listener.isCancelled()
                  ? "interrupted"
                  : "all workers are stuck on shrinking other failures");
      case WatchdogFuture.End.Stuck<Optional<ShrinkResult>>(Hang hang) -> {
        hangs.add(hang);
        giveUp(group, name, "in a smaller scenario, " + hang.describe());
      }
    }
  }

  private void giveUp(int group, String name, String why) {
    givenUp.add(group);
    String stays = minimals.containsKey(group) ? " was not shrunk further: " : " was not shrunk: ";
    listener.note(name + stays + why);
  }

  /** Returns the hangs that occurred in candidate scenarios. */
  List<Hang> hangs() {
    return hangs;
  }
}
