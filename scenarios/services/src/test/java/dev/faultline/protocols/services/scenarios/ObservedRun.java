package dev.faultline.protocols.services.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.check.FactObserver;
import dev.faultline.history.Outcome;
import dev.faultline.protocols.services.ServicesFact;
import dev.faultline.protocols.services.callgraph.CallGraphFigures;
import dev.faultline.protocols.services.callgraph.CallGraphFigures.ServiceFigures;
import dev.faultline.protocols.services.callgraph.CallStats;
import dev.faultline.protocols.services.callgraph.ClusterEvent;
import dev.faultline.scenario.Scenario;
import dev.faultline.simulation.Retention;
import dev.faultline.simulation.RunResult;
import dev.faultline.testkit.scenario.Scenarios;
import dev.faultline.trace.Fact;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * A run without violations, and the orchestrator's events in its fault phase. Times are seconds.
 */
final class ObservedRun {

  private final List<Event> events = new ArrayList<>();
  private final RunResult result;

  private record Event(Fact fact, double time) {}

  ObservedRun(Scenario scenario) {
    long end = scenario.duration().toNanos();
    FactObserver observer =
        (fact, node, time, event) -> {
          if (fact instanceof ServicesFact && time < end) {
            events.add(new Event(fact, time / 1e9));
          }
        };
    result = Scenarios.run(scenario, options -> options.observing(observer));
    assertThat(result.violations()).isEmpty();
  }

  /** Runs a scenario; an override that starts with a dot is relative to the services. */
  static ObservedRun of(String yaml, String... overrides) {
    return new ObservedRun(scenario(yaml, overrides));
  }

  static Scenario scenario(String yaml, String... overrides) {
    String[] absolute =
        Stream.of(overrides)
            .map(each -> each.startsWith(".") ? "system.config.services" + each : each)
            .toArray(String[]::new);
    return Scenarios.parse(yaml, absolute).keeping(Retention.FULL);
  }

  RunResult result() {
    return result;
  }

  <F extends Fact> List<F> facts(Class<F> type) {
    return events.stream().map(Event::fact).filter(type::isInstance).map(type::cast).toList();
  }

  List<Double> times(Class<? extends Fact> type) {
    return events.stream().filter(event -> type.isInstance(event.fact())).map(Event::time).toList();
  }

  /** Returns the time of an event that must have happened exactly once. */
  double timeOf(Class<? extends Fact> type) {
    assertThat(times(type)).as(type.getSimpleName()).hasSize(1);
    return times(type).getFirst();
  }

  /** Returns when each failed request of the fault phase was sent, in order. */
  List<Double> failures() {
    assertThat(result.history()).isNotEmpty();
    return result.history().stream()
        .filter(operation -> operation.invoked() < result.duration())
        .filter(operation -> !(operation.outcome() instanceof Outcome.Ok<?>))
        .map(operation -> operation.invoked() / 1e9)
        .toList();
  }

  /** Like {@link #failures}, without the last second, whose requests may have been left open. */
  List<Double> settledFailures() {
    return failures().stream().filter(time -> time < result.duration() / 1e9 - 1).toList();
  }

  ServiceFigures service(String name) {
    return CallGraphFigures.of(result.readings()).orElseThrow().service(name).orElseThrow();
  }

  CallStats edge(String from, String to) {
    return CallGraphFigures.of(result.readings()).orElseThrow().edge(from, to).orElseThrow();
  }

  /** Returns four standard deviations of the number of hits in independent trials. */
  static double binomialMargin(double trials, double probability) {
    return 4 * Math.sqrt(trials * probability * (1 - probability));
  }

  /** Returns the texts of the cluster's events, in the order of their first occurrence. */
  List<String> clusterEvents() {
    return CallGraphFigures.of(result.readings()).orElseThrow().cluster().events().stream()
        .map(ClusterEvent::text)
        .toList();
  }
}
