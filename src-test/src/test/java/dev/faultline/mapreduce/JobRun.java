package dev.faultline.mapreduce;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.figures.MetricValue;
import dev.faultline.figures.Panel;
import dev.faultline.scenario.PreparedRun;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.ScenarioLoader;
import dev.faultline.simulation.RunResult;
import dev.faultline.simulation.Simulation;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** A run of a library scenario without its gates, with overrides as for {@code --set}. */
record JobRun(RunResult result) {
  private static final Protocols PROTOCOLS = Protocols.installed();
  private static final Path FOLDER =
      Path.of(System.getProperty("faultline.root", "."), "scenarios/library/mapreduce");

  static JobRun of(String name, String... overrides) {
    JobRun run = of(PROTOCOLS, name, overrides);
    assertThat(run.result.violations()).isEmpty();
    return run;
  }

  static JobRun of(Protocols protocols, String name, String... overrides) {
    List<String> all = new ArrayList<>(List.of("checks=[mapreduce]"));
    all.addAll(List.of(overrides));
    PreparedRun run =
        new ScenarioLoader(protocols).load(FOLDER.resolve(name + ".yaml"), all).prepare(protocols);
    return new JobRun(new Simulation(run.deployment(), run.settings(), run.options()).run());
  }

  MetricValue value(String key) {
    return result.measurements().value(key).orElseThrow();
  }

  double figure(String key) {
    assertThat(value(key)).isInstanceOf(MetricValue.Exact.class);
    return value(key).knownAmount().orElseThrow();
  }

  double seconds() {
    return figure("jobTime") / 1e9;
  }

  List<Panel.Interval> attempts() {
    return ((Panel.Timeline) result.measurements().panels().getFirst()).intervals();
  }
}
