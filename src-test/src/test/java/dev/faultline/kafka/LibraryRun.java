package dev.faultline.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.check.Verdict;
import dev.faultline.execution.ScenarioWarnings;
import dev.faultline.partitioned.KafkaMetric;
import dev.faultline.partitioned.LogAnalysis;
import dev.faultline.partitioned.LogFigures.GroupFigures;
import dev.faultline.scenario.PreparedRun;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.ScenarioLoader;
import dev.faultline.simulation.Options;
import dev.faultline.simulation.RunResult;
import dev.faultline.simulation.Simulation;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A run of one of the library's Kafka scenarios in which every invariant held. */
record LibraryRun(RunResult result) {
  static final String BROKER = "system.config.broker.";
  static final String PRODUCER = "system.config.producer.";
  static final String CONSUMER = "system.config.consumer.";

  private static final Protocols PROTOCOLS = Protocols.installed();
  private static final Path FOLDER =
      Path.of(System.getProperty("faultline.root", "."), "scenarios/library/kafka");

  /** Returns the warnings that a user sees before the run. */
  static List<String> warnings(String name, String... overrides) {
    return ScenarioWarnings.of(
        new ScenarioLoader(PROTOCOLS).load(FOLDER.resolve(name + ".yaml"), List.of(overrides)),
        PROTOCOLS);
  }

  /** Runs a scenario without its gates, with overrides as for {@code --set}. */
  static LibraryRun run(String name, String... overrides) {
    List<String> all = new ArrayList<>(List.of("checks=[kafka]"));
    all.addAll(List.of(overrides));
    PreparedRun run =
        new ScenarioLoader(PROTOCOLS).load(FOLDER.resolve(name + ".yaml"), all).prepare(PROTOCOLS);
    Options options = Options.DEFAULT.checking(Optional.of(run.invariants()), run.validations());
    RunResult result = new Simulation(run.deployment(), run.settings(), options).run();
    assertThat(result.verdict())
        .as("%s %s", result.violations(), result.undecided())
        .isEqualTo(Verdict.PASS);
    return new LibraryRun(result);
  }

  LogAnalysis log() {
    return result.log().orElseThrow();
  }

  long count(KafkaMetric measure) {
    return log().value(measure).orElseThrow().amount();
  }

  double seconds(KafkaMetric measure) {
    return count(measure) / 1e9;
  }

  GroupFigures group() {
    return log().figures().groups().getFirst();
  }

  double slowestSendSeconds() {
    return result.traffic().latency().orElseThrow().max() / 1e9;
  }
}
