package dev.faultline.execution;

import dev.faultline.diagnostic.CommonDiagnostics;
import dev.faultline.diagnostic.Diagnostic;
import dev.faultline.history.OperationClass;
import dev.faultline.history.OperationStats;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.service.DefaultTimeout;
import dev.faultline.simulation.Deployment;
import dev.faultline.simulation.RunResult;
import dev.faultline.simulation.Timeout;
import dev.faultline.values.Durations;
import dev.faultline.values.NumberFormats;
import dev.faultline.workload.WorkloadSettings;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Warns when {@code workload.timeout}, rather than the system, decided how operations ended. The
 * warning follows the run, because a timeout that no operation reaches changes nothing.
 */
final class WorkloadTimeoutWarning {
  private static final int MAX_NAMED = 3;

  /** Fewer timeouts in a run without faults are the tail of its latency. */
  private static final double NOTABLE_SHARE = 0.01;

  /** Timeouts that are a smaller share of the losses do not explain them. */
  private static final double SHARE_OF_LOSSES = 0.1;

  /** Allows for the precision of a histogram. */
  private static final double PRECISION = 0.99;

  private WorkloadTimeoutWarning() {}

  static Optional<Diagnostic> of(
      Scenario scenario, Deployment<?> system, Protocols protocols, RunResult result) {
    if (scenario.workload().isEmpty()
        || scenario.found().isPresent()
        || scenario.schedule().isPresent()) {
      return Optional.empty();
    }
    WorkloadSettings workload = scenario.workload().get();
    Duration timeout = workload.timeout();
    OperationStats measured = result.traffic().measured();
    long timedOut = measured.counts().of(OperationClass.TIMED_OUT);
    // A reset connection and a timeout of the system are in the same class.
    if (timedOut == 0 || measured.unanswered().max() < PRECISION * (double) timeout.toNanos()) {
      return Optional.empty();
    }
    // A scenario does not record whether its file stated the value.
    boolean equalsDefault =
        timeout.equals(DefaultTimeout.of(protocols.serviceOf(scenario.system(), workload)));
    List<Timeout> longer = atLeast(timeout, system);
    boolean noneSucceeded = measured.counts().of(OperationClass.SUCCEEDED) == 0;
    boolean isUnexplained =
        result.faults().isEmpty() && timedOut > NOTABLE_SHARE * (double) measured.counts().total();
    long lost = measured.counts().counted() - measured.counts().counted(OperationClass.SUCCEEDED);
    boolean isRelevant = equalsDefault && timedOut >= SHARE_OF_LOSSES * (double) lost;
    if (!noneSucceeded && !(isRelevant && (!longer.isEmpty() || isUnexplained))) {
      return Optional.empty();
    }
    String observation =
        NumberFormats.count(timedOut, "operation")
            + " timed out"
            + (noneSucceeded ? " and none succeeded" : "")
            + ": workload.timeout is "
            + Durations.words(timeout);
    Optional<String> advice =
        Optional.of(
            longer.isEmpty()
                ? "Raise it if operations may take longer"
                : "Raise it to see what the system would do");
    long queued = measured.counts().of(OperationClass.NEVER_STARTED);
    // Waiting for a client also takes up the timeout, and a longer one blocks clients for longer.
    if ((noneSucceeded || longer.isEmpty())
        && queued > SHARE_OF_LOSSES * (double) lost
        && ClientLoadDiagnostics.sessionLimit(result).isEmpty()) {
      advice = adviceOnQueued(queued, result);
    }
    return Optional.of(
        CommonDiagnostics.LOAD_TIMEOUT.of(
            observation
                + (longer.isEmpty()
                    ? ""
                    : ", which does not exceed the system's own " + names(longer))
                + advice.map(sentence -> ". " + sentence).orElse("")));
  }

  /** Gives none in a run that is undecided for another reason, such as servers that never start. */
  private static Optional<String> adviceOnQueued(long queued, RunResult result) {
    return result.undecided().stream().allMatch(RunResult.NOTHING_SUCCEEDED::equals)
        ? Optional.of(
            "Another "
                + NumberFormats.count(queued)
                + " never started, because their clients were busy: set workload.open to unlimited"
                + " before you change the timeout")
        : Optional.empty();
  }

  private static List<Timeout> atLeast(Duration limit, Deployment<?> system) {
    return system.timeouts().stream()
        .filter(timeout -> timeout.longest().compareTo(limit) >= 0)
        .sorted(Comparator.comparing(Timeout::longest).reversed())
        .toList();
  }

  private static String names(List<Timeout> timeouts) {
    return timeouts.stream()
        .map(timeout -> timeout.setting() + " (" + Durations.words(timeout.longest()) + ")")
        .distinct()
        .limit(MAX_NAMED)
        .collect(Collectors.joining(" or "));
  }
}
