package dev.faultline.protocols.services.config;

import dev.faultline.protocols.services.callgraph.CallGraph;
import dev.faultline.values.About;
import dev.faultline.values.Defaults;
import dev.faultline.values.Durations;
import dev.faultline.values.NotSimulated;
import dev.faultline.values.Require;
import dev.faultline.values.Share;
import dev.faultline.values.Spelled;
import dev.faultline.values.UnknownKeyHint;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** An alerting rule with a threshold. */
@UnknownKeyHint(
    keys = "expr",
    advice =
        "there is no PromQL: write a metric and a threshold, as in { metric: error-ratio, above: 1% }")
@UnknownKeyHint(keys = "threshold", advice = "write above: 1%")
@UnknownKeyHint(
    keys = "labels",
    advice = "omit it; the only label is the key severity: page or ticket")
@NotSimulated("annotations")
public record AlertRule(
    @About(
            "error-ratio: failed requests; slow-ratio: successful requests slower than slowerThan; targets-down: failed scrapes; unavailable-replicas: replicas that are not ready.")
        Metric metric,
    @About("What is measured: ingress, or the pods of a service.") String service,
    @About("The share above which the condition holds.") Share above,
    @About("The range over which a ratio of requests is computed; whole seconds.") Duration window,
    @About(
            "A second, shorter range in which the ratio must be above the threshold too, as in a burn-rate alert.")
        Optional<Duration> shortWindow,
    @About(
            "The burn rate that above stands for, such as 14.4; a run then says how near the alert came to paging.")
        Optional<Double> burnRate,
    @About("The latency above which slow-ratio counts a request.") Optional<Duration> slowerThan,
    @Spelled("for") @About("How long the condition must hold at every evaluation before it fires.")
        Duration pendingFor,
    @Spelled("keep_firing_for") @About("How long it keeps firing after the condition has ended.")
        Duration keepFiringFor,
    @About("Only a page counts for timeToPage and falsePages.") Severity severity) {

  @Defaults
  public static final AlertRule DEFAULT =
      new AlertRule(
          Metric.ERROR_RATIO,
          CallGraph.INGRESS,
          Share.NONE,
          Duration.ofMinutes(5),
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Duration.ZERO,
          Duration.ZERO,
          Severity.PAGE);

  public enum Metric {
    ERROR_RATIO,
    SLOW_RATIO,
    TARGETS_DOWN,
    UNAVAILABLE_REPLICAS;

    /** Returns whether it is computed from request counters over a window. */
    public boolean isOfRequests() {
      return this == ERROR_RATIO || this == SLOW_RATIO;
    }
  }

  public enum Severity {
    PAGE,
    TICKET
  }

  public AlertRule {
    MonitoringSpec.requireWholeSeconds("window", window);
    shortWindow.ifPresent(time -> MonitoringSpec.requireWholeSeconds("shortWindow", time));
    if (shortWindow.filter(time -> time.compareTo(window) >= 0).isPresent()) {
      throw new IllegalArgumentException(
          "shortWindow: expected less than the window of " + Durations.format(window));
    }
    Require.withinADay("for", pendingFor);
    Require.withinADay("keep_firing_for", keepFiringFor);
    if (above.value() == 1) {
      throw new IllegalArgumentException(
          "above: must be below 100%, because the metric is a ratio and cannot exceed it");
    }
    if (burnRate.isPresent()
        && !(burnRate.get() > 0 && metric.isOfRequests() && above.value() > 0)) {
      throw new IllegalArgumentException(
          "burnRate: expected more than 0, for error-ratio or slow-ratio with an above of more than 0%");
    }
    if (slowerThan.isPresent() != (metric == Metric.SLOW_RATIO)) {
      throw new IllegalArgumentException(
          "slowerThan: is required for the metric slow-ratio, and not allowed for other metrics");
    }
    if (metric == Metric.UNAVAILABLE_REPLICAS && service.equals(CallGraph.INGRESS)) {
      throw new IllegalArgumentException(
          "service: unavailable-replicas needs the name of a service");
    }
  }

  /** Returns the ranges in each of which a ratio must be above the threshold, the shortest last. */
  public List<Duration> windows() {
    return Stream.concat(Stream.of(window), shortWindow.stream()).toList();
  }
}
