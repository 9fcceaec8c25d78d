package dev.faultline.protocols.kafka.scenarios;

import dev.faultline.protocols.kafka.results.KafkaMetric;
import dev.faultline.protocols.kafka.results.KafkaMetricCalculator;
import dev.faultline.protocols.kafka.results.KafkaRunMetrics.GroupFigures;
import dev.faultline.simulation.RunResult;
import dev.faultline.testkit.scenario.Scenarios;

/** A run of one of the library's Kafka scenarios in which every invariant held. */
record LibraryRun(RunResult result) {
  static final String BROKER = "system.config.broker.";
  static final String PRODUCER = "system.config.producer.";
  static final String CONSUMER = "system.config.consumer.";

  /** Runs a scenario without its gates, with overrides as for {@code --set}. */
  static LibraryRun run(String name, String... overrides) {
    return new LibraryRun(
        Scenarios.runPassing(
            Scenarios.load("kafka/" + name, Scenarios.prepend("checks=[kafka]", overrides))));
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
}
