package dev.faultline.metrics;

import static dev.faultline.fixtures.Faults.crash;
import static dev.faultline.fixtures.Faults.fault;
import static dev.faultline.metrics.Histories.millis;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.check.Validation;
import dev.faultline.check.Verdict;
import dev.faultline.fault.FaultAction;
import dev.faultline.fixtures.Runs;
import dev.faultline.fixtures.Stage;
import dev.faultline.history.Outcome;
import dev.faultline.service.ServiceRegistry;
import dev.faultline.simulation.Options;
import dev.faultline.simulation.Retention;
import dev.faultline.simulation.RunResult;
import dev.faultline.simulation.Simulation;
import dev.faultline.trace.Candidacy;
import dev.faultline.trace.Detection;
import dev.faultline.trace.Effectuation;
import dev.faultline.trace.Fact;
import dev.faultline.values.Capacity;
import dev.faultline.values.NodeId;
import dev.faultline.values.Rate;
import dev.faultline.workload.PlannedOperation;
import dev.faultline.workload.WorkloadSettings;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.PrimitiveIterator;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.LongPredicate;
import java.util.function.LongUnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * Ten seconds with an operation due every 10 ms, whose fate goes by that moment; times in
 * milliseconds.
 */
abstract class ScriptedFatesFixture {
  static final NodeId N1 = NodeId.of("n1");

  record Suspected(NodeId suspect) implements Detection {}

  record Stood() implements Candidacy {}

  record Executed(long requestKey) implements Effectuation {}

  final Runs runs =
      new Runs().workload(Runs.kv(1, Optional.of(new Rate(100))).withOpen(Capacity.UNLIMITED));
  final SortedMap<Integer, Fact> factsOfN3 = new TreeMap<>();
  LongPredicate fails = time -> false;
  LongPredicate failsWithoutFaults = time -> false;
  LongPredicate failsWithFirstFault = time -> false;
  LongUnaryOperator takes = time -> 2;
  LongUnaryOperator takesWithoutFaults = time -> 2;
  LongUnaryOperator takesWithFirstFault = time -> takesWithoutFaults.applyAsLong(time);
  Duration warmUp = Duration.ZERO;

  ScriptedFatesFixture() {
    runs.operations(
        IntStream.range(0, 1000)
            .mapToObj(i ->
                new PlannedOperation(
                    Duration.ofMillis(10L * i),
                    NodeId.of("c1"),
                    ServiceRegistry.named("kv").draw(i % 2 == 0 ? "get" : "put", "k1", "v", "")))
            .toList());
  }

  void timeOutAfter(Duration timeout) {
    WorkloadSettings kv = Runs.kv(1, Optional.of(new Rate(100)));
    runs.workload(
        new WorkloadSettings(kv.service(), kv.clients(), kv.rate(), kv.keys(), kv.mix(), timeout)
            .withOpen(Capacity.UNLIMITED));
  }

  RunResult run(Retention retention, Validation... checks) {
    PrimitiveIterator.OfLong times = LongStream.iterate(0, time -> time + 10).iterator();
    Stage stage =
        new Stage()
            .serving((context, operation, done) -> {
              // The run is followed by that without faults, and that with only the first.
              long count = times.nextLong();
              long time = count % 10_000;
              boolean isBaseline = count >= 10_000;
              Outcome<Object> outcome =
                  (count >= 20_000 ? failsWithFirstFault : isBaseline ? failsWithoutFaults : fails)
                          .test(time)
                      ? new Outcome.Failed<>("no")
                      : new Outcome.Ok<>("yes");
              LongUnaryOperator latency =
                  count >= 20_000 ? takesWithFirstFault : isBaseline ? takesWithoutFaults : takes;
              context
                  .timer("answer", () -> done.accept(outcome))
                  .restart(millis(latency.applyAsLong(time)));
            });
    stage.opening((node, context) -> {
      if (node.name().equals("n3")) {
        factsOfN3.forEach((time, fact) ->
            context.timer("report", () -> context.report(fact)).restart(millis(time)));
      }
    });
    return new Simulation(
            stage,
            runs.settings().with(retention).withWarmUp(warmUp),
            Options.DEFAULT.checking(Optional.empty(), List.of(checks)))
        .run();
  }

  List<FaultImpact> impacts(FaultAction... faults) {
    runs.faults(List.of(faults));
    List<FaultImpact> kept = run(Retention.FULL).impacts();
    assertThat(run(Retention.SUMMARY).impacts()).as("counted").isEqualTo(kept);
    return kept;
  }

  FaultImpact crashFrom2To6() {
    return impacts(fault("a", 2000, 4000, crash("n1"))).getFirst();
  }

  Verdict verdict(Function<Threshold, Validation> check, String limit) {
    return run(Retention.SUMMARY, check.apply(Threshold.parse(limit))).verdict();
  }

  static LongPredicate during(long from, long to) {
    return time -> from <= time && time < to;
  }

  static TimeSinceFault took(long time) {
    return TimeSinceFault.took(millis(time));
  }

  static TimeSinceFault afterLossAt(long time) {
    return TimeSinceFault.took(millis(time) + 1);
  }
}
