package dev.faultline.family.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.diagnostic.CommonDiagnostics;
import dev.faultline.diagnostic.Diagnostic;
import dev.faultline.diagnostic.DiagnosticType;
import dev.faultline.execution.ScenarioDiagnostics;
import dev.faultline.output.support.CliEnvironment;
import dev.faultline.output.support.CommandListener;
import dev.faultline.output.support.InterruptHandler;
import dev.faultline.output.support.RealSystemPlugin;
import dev.faultline.output.terminal.TerminalStyle;
import dev.faultline.output.terminal.Verbosity;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.file.ScenarioLoader;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The output and the exit code of {@code run --real}. */
@Tag("nightly")
class RealKafkaPluginTest {
  private static final String SCENARIO =
      """
      duration: 20s
      system: { protocol: kafka, nodes: { brokers: 3, controllers: 1 } }
      workload: { clients: 1, rate: 5/s }
      diagnostics: { error: [%s] }
      """;

  private static final Diagnostic OF_SETTING = CommonDiagnostics.SETTING_NO_EFFECT.of("a setting");
  private static final Diagnostic OF_MODEL =
      new DiagnosticType("kafka/producer-clock", Diagnostic.Kind.DIFFERENCE, "A clock jumps.")
          .of("a difference");

  private final StringWriter out = new StringWriter();

  @ParameterizedTest
  @CsvSource({"settings/no-effect, 1", "kafka/producer-clock, 0"})
  void theRealRunHasTheDiagnosticsOfTheScenarioButNotThoseOfTheModel(String error, int exitCode) {
    Scenario scenario =
        new ScenarioLoader(TestKafka.PROTOCOLS)
            .parse(SCENARIO.formatted(error), "test.yaml", List.of());
    RealSystemPlugin.Request request =
        new RealSystemPlugin.Request(
            scenario,
            TestKafka.PROTOCOLS,
            ScenarioDiagnostics.of(scenario, TestKafka.PROTOCOLS, List.of(OF_SETTING, OF_MODEL)),
            Path.of("unused"),
            Optional.empty(),
            Duration.ofMinutes(5),
            Verbosity.NORMAL,
            "faultline run test.yaml --real unused");

    int code = new RealKafkaPlugin().run(request, environment(), TestKafka.installation());

    assertThat(code).as("%s", out).isEqualTo(exitCode);
    assertThat(out.toString())
        .startsWith("PASS")
        .contains(OF_SETTING.toString(), "model, 9 seeds")
        .doesNotContain(OF_MODEL.id());
  }

  private CliEnvironment environment() {
    return new CliEnvironment(
        InputStream.nullInputStream(),
        new PrintWriter(out),
        new PrintWriter(new StringWriter()),
        new TerminalStyle(false, true),
        false,
        Optional.empty(),
        Path.of(""),
        "faultline",
        "test",
        Map.of(),
        new InterruptHandler() {
          @Override
          public void listen() {}

          @Override
          public boolean happened() {
            return false;
          }
        },
        CommandListener.NONE);
  }
}
