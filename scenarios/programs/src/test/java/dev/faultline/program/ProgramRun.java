package dev.faultline.program;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.check.NamedInvariant;
import dev.faultline.check.Verdicts;
import dev.faultline.check.Violation;
import dev.faultline.diagnostic.Diagnostic;
import dev.faultline.scenario.PreparedRun;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.file.ScenarioLoader;
import dev.faultline.simulation.Options;
import dev.faultline.simulation.RunResult;
import dev.faultline.simulation.Simulation;
import dev.faultline.trace.Fact;
import dev.faultline.trace.LogLine;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A run of a class of the tests as a program, with what its nodes logged, each line after the
 * node's name.
 */
public record ProgramRun(RunResult result, List<String> log) {

  private static final Protocols PROTOCOLS = Protocols.installed();

  private static final class LogCollector extends NamedInvariant {
    final List<String> lines = new ArrayList<>();

    LogCollector() {
      super("test/log", "", List.of(LogLine.class));
    }

    @Override
    public boolean mayBeIdle() {
      return true;
    }

    @Override
    public void on(Fact fact, NodeId node, Verdicts verdicts) {
      lines.add(node + " " + ((LogLine) fact).text());
    }
  }

  /**
   * Runs one server for ten minutes, with overrides as for {@code --set}. A second run must be the
   * same.
   */
  public static ProgramRun of(Class<?> main, String... overrides) {
    ProgramRun first = once(main, overrides);
    ProgramRun second = once(main, overrides);
    assertThat(second.log).as("the second run's log").isEqualTo(first.log);
    assertThat(second.result.violations())
        .as("the second run's violations")
        .isEqualTo(first.result.violations());
    assertThat(second.result.fingerprint())
        .as("the second run's fingerprint")
        .isEqualTo(first.result.fingerprint());
    return first;
  }

  public static ProgramRun once(Class<?> main, String... overrides) {
    String text =
        "{duration: 10m, network: {latency: 1ms, tcp: true}, system: {protocol: program, nodes: 1, config: {main: "
            + main.getName()
            + "}}}";
    PreparedRun run =
        new ScenarioLoader(PROTOCOLS)
            .parse(text, "test.yaml", List.of(overrides))
            .prepare(PROTOCOLS);
    LogCollector log = new LogCollector();
    Options options =
        Options.DEFAULT.withContents(true).checking(Optional.of(List.of(log)), run.validations());
    return new ProgramRun(
        new Simulation(run.deployment(), run.settings(), options).run(), log.lines);
  }

  public ProgramRun withoutViolation() {
    assertThat(result.violations()).as("after the log%n%s%n", String.join("\n", log)).isEmpty();
    return this;
  }

  public Violation violation() {
    assertThat(result.violations()).as("after the log %s", log).hasSize(1);
    return result.violations().getFirst();
  }

  /** Returns the texts of the run's diagnostics with this id. */
  public List<String> diagnostics(String id) {
    return result.measurements().diagnostics().stream()
        .filter(each -> each.id().equals(id))
        .map(Diagnostic::text)
        .toList();
  }
}
