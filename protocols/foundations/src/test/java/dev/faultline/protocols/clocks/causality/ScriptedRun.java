package dev.faultline.protocols.clocks.causality;

import dev.faultline.check.Invariant;
import dev.faultline.check.InvariantRunner;
import dev.faultline.check.Violation;
import dev.faultline.figures.MetricValue;
import dev.faultline.protocols.clocks.ClockFact.EventType;
import dev.faultline.protocols.clocks.ClockFact.Stamped;
import dev.faultline.protocols.clocks.Timestamps;
import dev.faultline.simulation.Tier;
import dev.faultline.trace.EventKind;
import dev.faultline.trace.Fact;
import dev.faultline.trace.HandlerStarted;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.stream.Stream;

/** Feeds scripted handlers to the checker and the meter. A handler's number is also its time. */
final class ScriptedRun {
  private final List<NodeId> servers;
  final InvariantRunner invariantRunner;
  final LogicalClockMetricCollector meter;
  private long handlers;

  ScriptedRun(int servers, long maxOffsetMicros, int maxEvents) {
    this.servers = Tier.SERVERS.numbered(servers);
    List<Invariant> invariants =
        new CausalityChecker(new CausalHistory(this.servers, maxEvents), maxOffsetMicros)
            .invariants();
    this.invariantRunner = new InvariantRunner(invariants);
    this.meter = new LogicalClockMetricCollector(this.servers, true, 0, 1_000);
  }

  long handle(int server, EventKind kind, long cause, Fact... facts) {
    report(server, new HandlerStarted(kind, ++handlers, cause));
    Stream.of(facts).forEach(fact -> report(server, fact));
    return handlers;
  }

  /** Stamps an event in the handler of a message from this cause; 0 for a client's request. */
  long stamp(int server, long cause, Timestamps timestamps) {
    // The type is the node's own claim, which the checker must not rely on.
    return handle(server, EventKind.MESSAGE, cause, new Stamped(EventType.LOCAL, timestamps));
  }

  private void report(int server, Fact fact) {
    invariantRunner.on(fact, servers.get(server), handlers, handlers);
    meter.on(fact, servers.get(server), handlers);
  }

  List<ClockInvariantKind> violated() {
    List<String> names = invariantRunner.violations().stream().map(Violation::check).toList();
    return Stream.of(ClockInvariantKind.values())
        .filter(each -> names.contains(each.checkName()))
        .toList();
  }

  double figure(String key) {
    return meter.measure(handlers).value(key).flatMap(MetricValue::knownAmount).orElseThrow();
  }
}
