package dev.faultline.protocols.kafka.scenarios;

import dev.faultline.diagnostic.Diagnostic;
import dev.faultline.protocols.kafka.results.KafkaMetric;
import dev.faultline.protocols.kafka.results.KafkaMetricCalculator;
import dev.faultline.protocols.kafka.results.KafkaRunMetrics.GroupFigures;
import dev.faultline.scenario.Scenario;
import dev.faultline.simulation.RunResult;
import dev.faultline.testkit.scenario.Scenarios;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** A run of one of the library's Kafka scenarios in which every invariant held. */
record LibraryRun(RunResult result) {
  static final String BROKER = "system.config.broker.";
  static final String PRODUCER = "system.config.producer.";
  static final String CONSUMER = "system.config.consumer.";

  private static final String CLUSTER =
      """
      duration: 30s
      system:
        protocol: kafka
        nodes: { brokers: 3, controllers: 3, consumers: 0 }
        config:
          broker: { num.partitions: 3, default.replication.factor: 3, min.insync.replicas: 2 }
      network: { latency: 1ms }
      workload: { clients: 1, rate: 20/s, keys: { count: 1000 } }
      measure: { from: 5s }
      """;

  /** Runs a scenario without its gates, with overrides as for {@code --set}. */
  static LibraryRun run(String name, String... overrides) {
    return new LibraryRun(
        Scenarios.runPassing(
            Scenarios.load("kafka/" + name, Scenarios.prepend("checks=[kafka]", overrides))));
  }

  /** Returns 30 s of three replicas with a minimum ISR of two, at 20 records a second. */
  static Scenario cluster(String... overrides) {
    return Scenarios.parse(CLUSTER, overrides);
  }

  static LibraryRun runCluster(String... overrides) {
    return new LibraryRun(Scenarios.runPassing(cluster(overrides)));
  }

  /** Returns how many sends did not succeed, by the words for their reason. */
  Map<String, Long> failures() {
    return result.traffic().serviceLevels().failures(0, result.duration()).stream()
        .collect(Collectors.toMap(each -> each.reason().describe(), each -> each.operations()));
  }

  /** Returns the items of the summary's rows with this name. */
  List<String> row(String name) {
    return result.measurements().sections().stream()
        .flatMap(section -> section.format().rows().stream())
        .filter(row -> row.name().equals(name))
        .flatMap(row -> row.items().stream())
        .toList();
  }

  /** Returns the diagnostics that the run has found, one on each line, with their ids. */
  String diagnostics() {
    return result.measurements().diagnostics().stream()
        .map(Diagnostic::toString)
        .collect(Collectors.joining("\n"));
  }

  KafkaMetricCalculator log() {
    return result.measurements().details(KafkaMetricCalculator.class).orElseThrow();
  }

  long count(KafkaMetric measure) {
    return log().value(measure).knownAmount().orElseThrow().longValue();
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

  /** Returns the member {@code log} of the run's JSON. */
  Map<?, ?> json() {
    return result.measurements().sections().stream()
        .map(section -> section.format().json().get("log"))
        .filter(Map.class::isInstance)
        .map(log -> (Map<?, ?>) log)
        .findFirst()
        .orElseThrow();
  }

  String text(String row) {
    return String.join("\n", row(row));
  }
}
