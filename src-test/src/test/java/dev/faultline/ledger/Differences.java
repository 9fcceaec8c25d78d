package dev.faultline.ledger;

import static dev.faultline.ledger.Reference.MILLI;
import static dev.faultline.ledger.Reference.count;

import dev.faultline.fault.FaultSpan;
import dev.faultline.ledger.ImpactReference.Impact;
import dev.faultline.ledger.Reference.Op;
import dev.faultline.ledger.Reference.Span;
import dev.faultline.service.DefaultTimeout;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.BiPredicate;
import java.util.function.ToLongFunction;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Where a {@code result.json} differs from the reference. */
final class Differences {
  /** The product's histograms have three significant digits. */
  private static final double HISTOGRAM_ERROR = 1e-3;

  private static final double ROUNDING = 1e-6;

  private final List<String> found = new ArrayList<>();
  private final Reference reference;
  private final FactReference facts;
  private final JsonNode json;

  /** As the product rounded it, so that everything else must agree to the nanosecond. */
  private final long threshold;

  private final DipReference dipReference;
  private final ImpactReference impactReference;
  private final GateReference gateReference;

  /** Ends early where a violation stopped the run. */
  private final Span measured;

  /** For each fault without an end, the time from its start to the end of its dips. */
  private final List<Span> endless = new ArrayList<>();

  /** For each fault whose stretch is longer, the time that it lasted. */
  private final List<Span> lasted = new ArrayList<>();

  private boolean anyFaultInWarmUp;

  private Differences(Reference reference, FactReference facts, Run run) {
    this.facts = facts;
    this.reference = reference;
    this.json = run.json();
    this.threshold = nanos("/availability/outageThresholdMillis");
    this.dipReference = new DipReference(reference, threshold);
    this.impactReference = new ImpactReference(reference, dipReference, threshold);
    this.gateReference = new GateReference(reference, dipReference, threshold);
    this.measured = new Span(reference.measured().from(), run.measured());
  }

  static List<String> of(Reference reference, FactReference facts, Run run, Case.Gates gates) {
    Differences differences = new Differences(reference, facts, run);
    differences.classes();
    differences.availability();
    differences.latency();
    if (DefaultTimeout.isLongRunning(
        Run.PROTOCOLS.service(run.completed().scenario()).orElseThrow())) {
      differences.noOutages();
      return differences.found;
    }
    differences.gates("", List.of(differences.measured), gates);
    List<Span> stretches = differences.faults(run);
    differences.counts(run, "executedTwice", facts.secondExecutions());
    run.meteredLostWrites()
        .ifPresentOrElse(
            lost -> differences.number("/writesLost", lost.longValue()),
            () -> differences.counts(run, "writesLost", facts.lostWrites()));
    if (run.completed().result().hasHistory()) {
      differences.gates(".window", differences.windows(gates.window() * MILLI), gates);
      if (!stretches.isEmpty()) {
        differences.gates(".faults", stretches, gates);
      }
    }
    return differences.found;
  }

  private void classes() {
    List<Op> ops = reference.ops;
    ops.stream()
        .filter(op -> !op.type().equals(op.line().claimed()))
        .findFirst()
        .ifPresent(op -> found.add("class: expected " + op.type() + " of " + op.line()));
    ops.stream()
        .filter(op -> reference.age(op.line()) != op.line().age())
        .findFirst()
        .ifPresent(
            op -> found.add("age: expected " + reference.age(op.line()) + " of " + op.line()));
    number("/ledger/due", ops.size());
    for (String type :
        List.of(
            "succeeded",
            "refused",
            "failed",
            "timedOut",
            "neverStarted",
            "openAtEnd",
            "clientDied")) {
      number("/ledger/" + type, count(ops, op -> op.type().equals(type)));
    }
    if (ops.stream().anyMatch(op -> !op.line().business().isEmpty())) {
      for (String outcome : List.of("completed", "refused", "compensated", "setAside")) {
        long all = count(ops, op -> op.line().business().equals(outcome));
        number("/outcomes/" + outcome, all);
        JsonNode windows = json.at("/outcomes/perWindow/" + outcome);
        same("perWindow/" + outcome, all, windows.valueStream().mapToLong(JsonNode::asLong).sum());
      }
    }
  }

  private void availability() {
    List<Op> ops = reference.dueIn(reference.measured());
    number("/availability/counted", Reference.counted(ops));
    number("/availability/succeeded", count(ops, Op::served));
    near("/availability/share", Reference.share(ops), ROUNDING);
    TreeSet<String> kinds = new TreeSet<>(json.at("/availability/byKind").propertyNames());
    ops.stream().filter(op -> op.served() || op.lost()).forEach(op -> kinds.add(op.line().kind()));
    for (String kind : kinds) {
      List<Op> ofKind = ops.stream().filter(op -> op.line().kind().equals(kind)).toList();
      near("/availability/byKind/" + kind, Reference.share(ofKind), ROUNDING);
    }
  }

  private void latency() {
    long[] sample = Reference.latencies(reference.dueIn(reference.measured()));
    if (sample.length == 0) {
      same("/latencyMillis/max is null", true, json.at("/latencyMillis/max").isNull());
      return;
    }
    for (int percent : List.of(50, 90, 99)) {
      quantile("/latencyMillis/p" + percent, Reference.percentile(sample, percent));
    }
    same("/latencyMillis/max", Reference.percentile(sample, 100), nanos("/latencyMillis/max"));
    near("/latencyMillis/mean", LongStream.of(sample).average().orElseThrow() / 1e6, 2 * ROUNDING);
  }

  /**
   * Long operations have no outage threshold, on which the references of faults and gates build.
   */
  private void noOutages() {
    same("no threshold", true, json.at("/availability/outageThresholdMillis").isNull());
    outages("/availability/outages", List.of());
    json.path("faults")
        .forEach(fault -> same("recover", "untold", fault.path("recover").asString("")));
  }

  /** Compares outages and what each fault did, and returns the stretches. */
  private List<Span> faults(Run run) {
    double millis = (double) reference.outageThreshold() / 1e6;
    near("/availability/outageThresholdMillis", millis, millis / 100);
    outages(
        "/availability/outages",
        Reference.within(dipReference.outages(), measured.from(), measured.to()));
    List<Impact> impacts =
        impactReference.impacts().stream()
            .limit(run.faults().size())
            .map(impact -> run.wasStopped() ? stopped(impact) : impact)
            .toList();
    same("/faults", impacts.size(), json.at("/faults").size());
    List<Span> stretches = new ArrayList<>();
    for (int i = 0; i < impacts.size(); i++) {
      Impact impact = impacts.get(i);
      String at = "/faults/" + i;
      same(at + "/untilMillis", impact.until(), nanos(at + "/untilMillis"));
      number(at + "/served", impact.served());
      number(at + "/lost", impact.lost());
      outages(at + "/outages", impact.outages());
      same(at + "/recover", impact.recover(), json.at(at + "/recover").asString(""));
      if (impact.recover().equals("measured")) {
        same(at + "/recoverMillis", impact.recoverNanos(), nanos(at + "/recoverMillis"));
      }
      detection(at, run, run.faults().get(i), impact);
      FaultSpan fault = run.faults().get(i);
      long from = Math.max(measured.from(), fault.from());
      stretches.add(new Span(from, impact.until()));
      long end = Math.max(fault.spent(), fault.from() + Reference.SECOND);
      if (from < end && end < impact.until()) {
        lasted.add(new Span(from, end));
      }
      anyFaultInWarmUp |= impact.until() <= measured.from() && impact.lost() > 0;
      if (fault.spent() >= measured.to()) {
        long back = fault.from() + Math.min(impact.recoverNanos(), measured.to() - fault.from());
        endless.add(new Span(from, back));
      }
    }
    return stretches;
  }

  /** A violation ends every stretch, and leaves open whether service would have come back. */
  private Impact stopped(Impact impact) {
    return new Impact(
        Math.min(impact.until(), measured.to()),
        impact.served(),
        impact.lost(),
        impact.outages(),
        impact.recover().equals("never") ? "cut short" : impact.recover(),
        impact.recoverNanos());
  }

  /** The last window ends with a violation, unless it would then begin in the warm-up. */
  private List<Span> windows(long length) {
    long last = Math.max(measured.from(), measured.to() - length);
    return Stream.concat(
            gateReference.windows(length).stream().filter(window -> window.from() < last),
            Stream.of(new Span(last, last + length)))
        .toList();
  }

  private void detection(String at, Run run, FaultSpan fault, Impact impact) {
    OptionalLong time = facts.detect(fault, impact);
    String otherwise = run.detectsFailures() || facts.hasCandidacies() ? "unnoticed" : "untold";
    same(
        at + "/detect",
        time.isPresent() ? "measured" : otherwise,
        json.at(at + "/detect").asString(""));
    time.ifPresent(expected -> same(at + "/detectMillis", expected, nanos(at + "/detectMillis")));
  }

  /** A system that does not report a count has none in the file, and no facts for it. */
  private void counts(Run run, String key, List<Long> times) {
    if (times.isEmpty() && !json.has(key)) {
      return;
    }
    number("/" + key, times.size());
    for (int i = 0; i < run.faults().size(); i++) {
      Span span = facts.untilNextFault(run.faults().get(i));
      number("/faults/" + i + "/" + key, times.stream().filter(span::has).count());
    }
  }

  private void gates(String scope, List<Span> spans, Case.Gates gates) {
    boolean ofFaults = scope.equals(".faults");
    boolean ofWindows = scope.equals(".window");
    long below = gates.below() * MILLI;
    BiFunction<List<Span>, ToLongFunction<Span>, List<Span>> withSlow =
        (parts, next) ->
            Stream.concat(
                    parts.stream(),
                    parts.stream()
                        .filter(part -> ofFaults)
                        .map(part ->
                            gateReference.withSlowBuckets(
                                part, next.applyAsLong(part), gates.percentile(), below)))
                .toList();
    verdict(
        "availability" + scope,
        spans,
        (parts, next) -> gateReference.availabilityGate(parts, gates.atLeastPercent() / 100.0),
        (parts, next) ->
            gateReference.hasSample(
                parts, ofWindows, op -> op.served() || op.lost(), gates.atLeastPercent()));
    verdict(
        "latency.p" + gates.percentile() + scope,
        spans,
        (parts, next) ->
            gateReference.latencyGate(withSlow.apply(parts, next), gates.percentile(), below),
        (parts, next) ->
            gateReference.hasSample(
                withSlow.apply(parts, next),
                ofWindows,
                GateReference::hasLatency,
                gates.percentile()));
  }

  private void verdict(
      String check,
      List<Span> spans,
      BiFunction<List<Span>, ToLongFunction<Span>, String> gate,
      BiPredicate<List<Span>, ToLongFunction<Span>> hasSample) {
    Stream<Span> more = check.endsWith(".faults") ? lasted.stream() : Stream.empty();
    List<Span> all = Stream.concat(spans.stream(), more).toList();
    ToLongFunction<Span> next =
        span ->
            spans.contains(new Span(span.from(), span.to())) ? impactReference.nextFault(span) : 0;
    String plain = gate.apply(all, next);
    boolean doubtful =
        check.endsWith(".faults")
            && (anyFaultInWarmUp
                || impactReference.hasLossOutsideStretches()
                || impactReference.hasUnexplainedLoss()
                || !gate.apply(withOpen(all), next).equals("pass")
                || gate.apply(withOpen(endless), span -> Reference.NEVER).equals("violation")
                || gate.apply(endless, span -> Reference.NEVER).equals("violation"));
    String expected =
        (doubtful || !hasSample.test(all, next)) && plain.equals("pass") ? "undecided" : plain;
    List<String> verdicts =
        json.path("checks")
            .valueStream()
            .filter(result -> result.path("name").asString().equals(check))
            .map(result -> result.path("verdict").asString())
            .toList();
    same(check, List.of(expected), verdicts);
  }

  private static List<Span> withOpen(List<Span> spans) {
    return spans.stream().map(span -> new Span(span.from(), span.to(), true)).toList();
  }

  private void outages(String pointer, List<Span> expected) {
    List<Span> actual = new ArrayList<>();
    for (int i = 0; i < json.at(pointer).size(); i++) {
      String at = pointer + "/" + i;
      actual.add(new Span(nanos(at + "/fromMillis"), nanos(at + "/toMillis")));
    }
    same(pointer, expected, actual);
  }

  private long nanos(String pointer) {
    return Math.round(json.at(pointer).asDouble(-1) * 1e6);
  }

  private void number(String pointer, long expected) {
    same(pointer, expected, json.at(pointer).asLong(-1));
  }

  private void quantile(String pointer, long nanos) {
    double millis = (double) nanos / 1e6;
    near(pointer, millis, millis * HISTOGRAM_ERROR);
  }

  private void near(String pointer, double expected, double error) {
    JsonNode actual = json.at(pointer);
    if (!actual.isNumber() || Math.abs(actual.asDouble() - expected) > error) {
      found.add(pointer + ": expected " + expected + ", got " + actual);
    }
  }

  private <T> void same(String what, T expected, T actual) {
    if (!expected.equals(actual)) {
      found.add(what + ": expected " + expected + ", got " + actual);
    }
  }
}
