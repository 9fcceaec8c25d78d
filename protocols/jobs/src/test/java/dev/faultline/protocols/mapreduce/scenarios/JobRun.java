package dev.faultline.protocols.mapreduce.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.figures.MetricValue;
import dev.faultline.figures.Panel;
import dev.faultline.simulation.RunResult;
import dev.faultline.testkit.scenario.Scenarios;
import java.util.List;

/** A run of a library scenario without its gates, with overrides as for {@code --set}. */
record JobRun(RunResult result) {

  static JobRun of(String name, String... overrides) {
    return new JobRun(
        Scenarios.runWithoutViolations(
            Scenarios.load(
                "mapreduce/" + name, Scenarios.prepend("checks=[mapreduce]", overrides))));
  }

  MetricValue value(String key) {
    return result.measurements().value(key).orElseThrow();
  }

  double figure(String key) {
    assertThat(value(key)).matches(MetricValue::isExact);
    return value(key).knownAmount().orElseThrow();
  }

  double seconds() {
    return figure("jobTime") / 1e9;
  }

  List<Panel.Interval> attempts() {
    return ((Panel.Timeline) result.measurements().panels().getFirst()).intervals();
  }
}
