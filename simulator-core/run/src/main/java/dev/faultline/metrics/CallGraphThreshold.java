package dev.faultline.metrics;

import dev.faultline.callgraph.CallGraph;
import dev.faultline.callgraph.CallGraphFigures.ServiceFigures;
import dev.faultline.callgraph.CallStats;
import dev.faultline.check.Ending;
import dev.faultline.metrics.Threshold.Unit;
import java.util.Optional;

/**
 * A gate on a figure of one service or one edge.
 *
 * @param caller the calling service for an edge; empty for all calls into the service
 */
public record CallGraphThreshold(
    Optional<String> caller, String service, Measure measure, Threshold threshold)
    implements WorstCaseGate {

  /** The figures that can be gated. */
  public enum Measure {
    AVAILABILITY("availability", Unit.SHARE),
    P50("p50", Unit.DURATION),
    P99("p99", Unit.DURATION),
    ATTEMPTS_PER_CALL("attemptsPerCall", Unit.NUMBER),
    READY_PODS("readyPods", Unit.NUMBER),
    RESTARTS("restarts", Unit.NUMBER);

    private final String key;
    private final Unit unit;

    Measure(String key, Unit unit) {
      this.key = key;
      this.unit = unit;
    }

    /** Returns the name used in scenarios. */
    public String key() {
      return key;
    }

    public Unit unit() {
      return unit;
    }

    /** Returns whether this is a figure of calls, which edges have too. */
    public boolean isOfCalls() {
      return this != READY_PODS && this != RESTARTS;
    }
  }

  public CallGraphThreshold {
    threshold.require(measure.unit);
    if (caller.isPresent() && !measure.isOfCalls()) {
      throw new IllegalArgumentException("an edge has no " + measure.key);
    }
  }

  @Override
  public String name() {
    return caller.map(from -> "edge." + from).orElse("service") + "." + service + "." + measure.key;
  }

  @Override
  public boolean readsHistory() {
    return false;
  }

  @Override
  public Judgement judge(Ending ending) {
    Optional<ServiceFigures> callee =
        ending.readings().callGraph().flatMap(all -> all.service(service));
    Optional<CallStats> calls = calls(ending);
    if (callee.isEmpty() || calls.isEmpty()) {
      return ThresholdResults.undecided("the system has no " + subject());
    }
    boolean isLatency = measure.unit == Unit.DURATION;
    if (measure.isOfCalls() && (isLatency ? calls.get().succeeded() : calls.get().calls()) == 0) {
      return ThresholdResults.undecided(
          "no call of " + subject() + (isLatency ? " succeeded" : " ended"));
    }
    Judgement judgement = judge(callee.get(), calls.get(), ending);
    return measure.isOfCalls()
        ? PassVerdictDowngrader.downgradeIf(judgement, () -> caveat(calls.get(), ending))
        : judgement;
  }

  @Override
  public Optional<String> assumption(Ending ending) {
    return missing(ending).map(missing -> missing.describe() + ", which the limit tolerates");
  }

  private Optional<CallStats> calls(Ending ending) {
    return ending
        .readings()
        .callGraph()
        .flatMap(all ->
            caller.isPresent()
                ? all.edge(caller.get(), service)
                : all.service(service).map(ServiceFigures::calls));
  }

  private Optional<MissingCalls> missing(Ending ending) {
    return calls(ending)
        .filter(calls -> measure.isOfCalls())
        .flatMap(calls ->
            MissingCalls.find(
                calls, ending.readings().callGraph().orElseThrow().windowNanos(), ending));
  }

  /** Returns the first reason why a pass is inconclusive. */
  private Optional<String> caveat(CallStats calls, Ending ending) {
    Optional<String> gap =
        missing(ending)
            .filter(missing -> !holdsWithout(calls, missing.count()))
            .map(missing ->
                missing.describe()
                    + ", as when the caller is down; limit the caller's or the clients' availability");
    SampleSize sample = SampleSize.tolerating(tolerated());
    return measure.unit == Unit.DURATION
        ? gap.or(() -> SampleSize.tooFewSuccesses(calls.succeeded(), calls.calls(), "calls"))
            .or(() -> sample.shortfall(calls.succeeded(), "successful calls", ending))
        : gap.or(() -> sample.shortfall(calls.calls(), "calls", ending));
  }

  /** Returns whether the limit tolerates this many more calls that miss it. */
  private boolean holdsWithout(CallStats calls, long missing) {
    double all = (double) (calls.calls() + missing);
    return measure == Measure.AVAILABILITY
        ? threshold.admits((double) calls.succeeded() / all)
            && threshold.admits((double) (calls.succeeded() + missing) / all)
        : (double) missing <= tolerated() * all;
  }

  /** Returns the share of calls that may miss the limit; a mean is treated like a median. */
  private double tolerated() {
    return switch (measure) {
      case AVAILABILITY -> threshold.toleratedShare();
      case P99 -> 0.01;
      case P50, ATTEMPTS_PER_CALL -> 0.5;
      case READY_PODS, RESTARTS -> 0;
    };
  }

  private Judgement judge(ServiceFigures callee, CallStats calls, Ending ending) {
    record Measured(double value, String text) {}
    Measured measured =
        switch (measure) {
          case AVAILABILITY ->
              new Measured(
                  (double) calls.succeeded() / (double) calls.calls(),
                  ThresholdResults.share(calls.succeeded(), calls.calls()));
          case P50 -> new Measured((double) calls.p50(), ThresholdResults.time(calls.p50()));
          case P99 -> new Measured((double) calls.p99(), ThresholdResults.time(calls.p99()));
          case ATTEMPTS_PER_CALL ->
              new Measured(
                  (double) calls.attempts() / (double) calls.calls(),
                  ThresholdResults.decimal(calls.attempts(), calls.calls()));
          case READY_PODS ->
              readyPods(callee) == callee.minReady()
                  ? new Measured(callee.minReady(), "at least " + callee.minReady())
                  : new Measured(callee.maxReady(), "at most " + callee.maxReady());
          case RESTARTS ->
              new Measured((double) callee.restarts(), Long.toString(callee.restarts()));
        };
    return ThresholdResults.judgement(
        name(),
        threshold.admits(measured.value()),
        measure.isOfCalls() ? calls.calls() : callee.replicas().size(),
        measure.key + " of " + subject() + " is " + measured.text(),
        threshold.toString(),
        ending);
  }

  /** Returns the extreme that is closer to violating the limit, which must hold at all times. */
  private int readyPods(ServiceFigures callee) {
    return switch (threshold.comparison()) {
      case ABOVE, AT_LEAST -> callee.minReady();
      case BELOW, AT_MOST -> callee.maxReady();
    };
  }

  private String subject() {
    return caller.map(from -> new CallGraph.Edge(from, service).toString()).orElse(service);
  }
}
