package dev.faultline.protocols.stream.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.check.Invariant;
import dev.faultline.check.NamedInvariant;
import dev.faultline.check.Sighting;
import dev.faultline.check.Verdicts;
import dev.faultline.figures.MetricValue;
import dev.faultline.scenario.PreparedRun;
import dev.faultline.scenario.Scenario;
import dev.faultline.simulation.Options;
import dev.faultline.simulation.RunResult;
import dev.faultline.simulation.Simulation;
import dev.faultline.testkit.scenario.Scenarios;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A run of one of the library's stream scenarios in which no invariant was violated, with its
 * facts.
 */
record JobRun(Scenario scenario, RunResult result, List<Sighting> facts) {
  static final String CONFIG = "system.config.";
  static final String CHECKPOINTING = CONFIG + "flink.execution.checkpointing.";
  static final String GUARANTEE = CONFIG + "sink.delivery-guarantee=";

  /** Loads a scenario without its gates, with overrides as for {@code --set}. */
  static Scenario load(String name, String... overrides) {
    return Scenarios.load("stream/" + name, Scenarios.prepend("checks=[stream]", overrides));
  }

  static JobRun run(String name, String... overrides) {
    Scenario scenario = load(name, overrides);
    PreparedRun run = scenario.prepare(Scenarios.PROTOCOLS);
    List<Sighting> facts = new ArrayList<>();
    List<Invariant> invariants = new ArrayList<>(run.invariants());
    // Only invariants see silent facts.
    invariants.add(
        new NamedInvariant("recorder", "", List.of(Fact.class)) {
          @Override
          public void on(Fact fact, NodeId node, Verdicts verdicts) {
            facts.add(verdicts.sighting());
          }
        });
    RunResult result =
        new Simulation(
                run.deployment(),
                run.settings(),
                Options.DEFAULT.checking(Optional.of(invariants), run.validations()))
            .run();
    assertThat(result.violations()).isEmpty();
    return new JobRun(scenario, result, facts);
  }

  static List<NodeId> servers() {
    return load("calm").prepare(Scenarios.PROTOCOLS).deployment().groups().values().stream()
        .flatMap(List::stream)
        .toList();
  }

  MetricValue value(String key) {
    return result.measurements().value(key).orElseThrow();
  }

  double figure(String key) {
    return value(key).amount();
  }

  double seconds(String key) {
    return figure(key) / 1e9;
  }

  <F extends Fact> List<F> all(Class<F> type) {
    return facts.stream().map(Sighting::fact).filter(type::isInstance).map(type::cast).toList();
  }

  Optional<String> whyUndecided(String invariant) {
    return result.checks().stream()
        .filter(check -> check.name().equals(invariant))
        .findFirst()
        .orElseThrow()
        .why();
  }
}
