package dev.faultline.reports.story;

import dev.faultline.check.Violation;
import dev.faultline.check.ViolationMessageTimeEditor;
import dev.faultline.fault.FaultSpan;
import dev.faultline.history.FaultObservations;
import dev.faultline.metrics.Availability;
import dev.faultline.metrics.Latency;
import dev.faultline.recording.Recording;
import dev.faultline.reports.DominantDip;
import dev.faultline.reports.story.ExplanationSentence.Priority;
import dev.faultline.simulation.RunResult;
import dev.faultline.simulation.loading.PluginLoader;
import dev.faultline.values.NodeId;
import dev.faultline.values.NumberFormats;
import dev.faultline.values.Rounding;
import dev.faultline.work.ServerLoad;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;

/**
 * Explains a run in which a system under load missed a threshold, or its goodput did not recover.
 * No single operation shows this, so the explanation uses measurements: the baseline, the faults,
 * the longest queue and the worst time window.
 */
final class OverloadExplainer {
  private static final String OVERLOAD_REASON =
      "The backlog, retries and work for requests that already timed out can keep a system overloaded long after a fault has ended.";
  private static final String EJECTION_REASON =
      OVERLOAD_REASON
          + " So can the ejection of overloaded servers, which leaves more load to the others.";
  private static final String FAILURE_REASON =
      "Each operation that fails or times out is a user who was not served.";

  private static final int MIN_LATE_SUSPICIONS = 3;
  private static final int MAX_FAULTS = 2;

  private final ExplanationInput account;
  private final Violation violation;
  private final RunResult result;
  private final Availability availability;
  private final List<Optional<Latency>> latencies;
  private final ExplanationSentenceSelector builder = new ExplanationSentenceSelector();

  OverloadExplainer(ExplanationInput account, Violation violation) {
    this.account = account;
    this.violation = violation;
    this.result = account.result();
    this.availability = result.availability();
    this.latencies = result.traffic().latencyPerWindow();
  }

  static boolean appliesTo(ExplanationInput account, Violation violation) {
    String check = violation.check();
    if (check.equals(StallExplainer.LIVENESS)) {
      return violation.standstill().isEmpty();
    }
    RunResult result = account.result();
    return (check.startsWith(StallExplainer.LATENCY) || isAboutFailures(check))
        && (!result.hasHistory() || !result.readings().servers().isEmpty());
  }

  private static boolean isAboutFailures(String check) {
    return check.equals(StallExplainer.AVAILABILITY)
        || check.startsWith(StallExplainer.AVAILABILITY + ".")
        || check.equals("timeToRecover")
        || check.equals("requestsLost");
  }

  Story story() {
    describeBaseline();
    Optional<ServerLoad> busiest =
        result.readings().servers().stream().max(Comparator.comparingDouble(ServerLoad::meanQueue));
    describeFaults(busiest.map(server -> NodeId.of(server.name())));
    busiest.ifPresent(this::describeQueue);
    List<RunExplainerPlugin> plugins = PluginLoader.providers(RunExplainerPlugin.class);
    long until =
        violation.check().equals(StallExplainer.LIVENESS) ? violation.time() : result.measured();
    plugins.stream()
        .flatMap(family -> family.causes(result, until).stream())
        .forEach(cause -> builder.add(cause.time(), 0, cause.text(), Priority.CAUSE));
    return switch (violation.check()) {
      case StallExplainer.LIVENESS -> {
        describeFailures();
        describeRecovery();
        boolean ejectsServers = describeLateSuspicions();
        yield story(
            plugins.stream()
                .flatMap(family -> family.whyNotRecovered(result).stream())
                .findFirst()
                .orElse(ejectsServers ? EJECTION_REASON : OVERLOAD_REASON));
      }
      case String check when isAboutFailures(check) -> {
        describePartialOutage();
        describeFailures();
        describeTotals();
        yield story(FAILURE_REASON);
      }
      default -> {
        describeSlowest();
        describeTotals();
        yield story(StallExplainer.LATENCY_REASON);
      }
    };
  }

  private Story story(String reason) {
    return new Story(
        Story.Opening.LOAD,
        ViolationMessageTimeEditor.rounded(violation.message()) + dip(),
        reason,
        "",
        builder.steps(),
        Story.Picture.of(new TreeSet<>(), List.of(), account.faults()));
  }

  private String dip() {
    return violation.check().startsWith(StallExplainer.LATENCY)
        ? ""
        : DominantDip.describe(result).map("; "::concat).orElse("");
  }

  /** Describes the performance in the time window halfway to the first fault, as a baseline. */
  private void describeBaseline() {
    long first = account.faults().stream().mapToLong(FaultSpan::from).min().orElse(0);
    int window = availability.windows().indexOf(first / 2);
    if (window > 0 && counts(window).due() > 0) {
      describe(window, "Before any fault");
    }
  }

  /** Describes a few faults: first those on the server with the longest queue, then the longest. */
  private void describeFaults(Optional<NodeId> busiest) {
    account.faults().stream()
        .sorted(
            Comparator.comparing(
                    (FaultSpan fault) -> busiest.filter(fault.nodes()::contains).isEmpty())
                .thenComparingLong(fault -> fault.from() - fault.to()))
        .limit(MAX_FAULTS)
        .forEach(this::describe);
  }

  private void describe(FaultSpan fault) {
    Recording recording = account.recording();
    String text = new FaultDescriber(account, fault, result.end()).text();
    builder.add(fault.from(), FaultStartEventFinder.of(recording, fault), text, Priority.FAULT);
  }

  /** The success rate alone would not show that the failures belong to one subject. */
  private void describePartialOutage() {
    account
        .worstOutage()
        .filter(worst -> !worst.isTotal())
        .ifPresent(worst ->
            builder.add(
                worst.from(), 0, "In a partial outage, " + worst.describe(), Priority.CAUSE));
  }

  private void describeQueue(ServerLoad server) {
    highest(window -> queue(server, window))
        .filter(window -> queue(server, window) >= 1)
        .ifPresent(window -> describeQueue(server, window));
  }

  private void describeQueue(ServerLoad server, int window) {
    List<ServerLoad> all = result.readings().servers();
    double elsewhere =
        all.stream()
            .filter(other -> !other.name().equals(server.name()))
            .mapToDouble(other -> queue(other, window))
            .reduce(0, Double::sum);
    String others =
        all.size() == 1
            ? ""
            : "; at the other servers "
                + NumberFormats.significant(elsewhere / (all.size() - 1))
                + " wait on average";
    builder.add(
        start(window),
        0,
        "The queue of "
            + server.name()
            + " has grown to "
            + Math.round(queue(server, window))
            + others,
        Priority.SUBJECT);
  }

  private static double queue(ServerLoad server, int window) {
    return window < server.overTime().size() ? server.overTime().get(window).meanQueue() : 0;
  }

  private void describeSlowest() {
    highest(window -> (double) latencies.get(window).map(Latency::p99).orElse(0L))
        .ifPresent(window -> describe(window, "Answers are slowest"));
  }

  private void describeFailures() {
    highest(window -> 1 - share(window))
        .ifPresent(window -> describe(window, "The success rate is lowest"));
  }

  /** Returns the first window after the warm-up with the highest value, if that is above 0. */
  private Optional<Integer> highest(IntToDoubleFunction value) {
    return IntStream.range(0, latencies.size())
        .filter(window -> start(window + 1) > result.readings().period().from())
        .filter(window -> value.applyAsDouble(window) > 0)
        .boxed()
        .max(Comparator.comparingDouble(value::applyAsDouble));
  }

  private void describe(int window, String when) {
    long length = Math.min(start(window + 1), result.measured()) - start(window);
    String asked =
        NumberFormats.compact(NumberFormats.significant(counts(window).due() * 1e9 / length))
            + " operations a second";
    builder.add(
        start(window),
        0,
        when + ": of " + asked + " " + describeResults(share(window), latencies.get(window)),
        Priority.SUBJECT);
  }

  /**
   * Adds the sentences that the faults ended and that goodput did not recover in time. The verdict
   * may come long after the recovery deadline, when goodput has recovered after all.
   */
  private void describeRecovery() {
    builder.add(faultsEnd(), 0, "All faults are over, and the load continues", Priority.SUBJECT);
    builder.add(
        violation.time(),
        0,
        "The check fails: goodput had not recovered"
            + (violation.isOfOverload() ? ", and the system is overloaded" : " by the deadline"),
        Priority.CULPRIT);
  }

  /** Describes the suspicions after all faults, and returns whether there are several. */
  private boolean describeLateSuspicions() {
    long over = faultsEnd();
    List<FaultObservations.Suspicion> later =
        result.readings().symptoms().suspicions().orElse(List.of()).stream()
            .filter(each -> each.time() > over && each.time() <= violation.time())
            .toList();
    if (later.size() < MIN_LATE_SUSPICIONS) {
      return false;
    }
    FaultObservations.Suspicion first = later.getFirst();
    builder.add(
        first.time(),
        0,
        first.node()
            + " marks "
            + first.suspect()
            + " as unhealthy; with no fault active, servers are marked so at least "
            + NumberFormats.count(later.size(), "time")
            + ", until "
            + NumberFormats.moment(later.getLast().time()),
        Priority.CAUSE);
    return true;
  }

  private long faultsEnd() {
    return account.faults().stream().mapToLong(FaultSpan::to).max().orElse(result.duration());
  }

  private void describeTotals() {
    String asked =
        NumberFormats.count(availability.due(), "operation")
            + (result.readings().period().from() > 0 ? " after the warm-up " : " ");
    String mean = result.traffic().meanLatency().map(nanos -> ", mean " + time(nanos)).orElse("");
    builder.add(
        result.measured(),
        0,
        "Of " + asked + describeResults(availability.share(), result.latency()) + mean,
        Priority.CULPRIT);
  }

  private static String describeResults(double share, Optional<Latency> latency) {
    return latency
        .map(known ->
            (share == 1
                    ? "all"
                    : NumberFormats.compact(NumberFormats.percent(share, Rounding.DOWN)))
                + " succeed, with p50 "
                + time(known.p50())
                + ", p99 "
                + time(known.p99()))
        .orElse("none succeeds");
  }

  private static String time(long nanos) {
    return NumberFormats.compact(NumberFormats.scaledDuration(nanos));
  }

  private double share(int window) {
    Availability.Counts counts = counts(window);
    return counts.due() == 0 ? 1 : (double) counts.succeeded() / counts.due();
  }

  private Availability.Counts counts(int window) {
    return availability.perWindow().get(window);
  }

  private long start(int window) {
    return availability.windows().start(window);
  }
}
