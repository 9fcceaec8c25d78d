package dev.faultline.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.check.Invariant;
import dev.faultline.check.Validation;
import dev.faultline.check.Verdict;
import dev.faultline.check.Violation;
import dev.faultline.history.RunMeasurements;
import dev.faultline.scenario.file.ScenarioLoader;
import dev.faultline.simulation.RunNotes;
import dev.faultline.simulation.RunResult;
import dev.faultline.simulation.RunSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** From scenarios to runs, and from runs back to scenarios. */
class PreparedRunBuilderTest {
  private static final String SYSTEM = "system: { protocol: toy, nodes: 5 }\n";

  @TempDir private Path folder;

  @Test
  void actionsAndRulesGoTheirWays() throws IOException {
    RunSettings settings =
        prepare(
                """
                seed: 9
                faults:
                  - { at: 1s, crash: { target: n1 } }
                  - { every: 5s, for: 1s, crash: { target: n2 } }
                """)
            .settings();
    assertThat(settings.seed()).isEqualTo(9);
    assertThat(settings.actions()).extracting("id").containsExactly("crash-1s");
    assertThat(settings.rules()).extracting("id").containsExactly("crash-every-5s");
    assertThat(settings.replayed()).isFalse();
  }

  @Test
  void onlyWhatIsSkippedIsNotJudged() throws IOException {
    PreparedRun all = prepare("workload: {}\n");
    assertThat(all.invariants())
        .extracting(Invariant::name)
        .containsExactly("toy/one-leader", "toy/no-loss");
    assertThat(all.validations()).extracting(Validation::name).containsExactly("linearizable");
    PreparedRun one =
        prepare(
            """
            checks: [toy/no-loss, { latency: { p99: "< 1s" } }]
            skipChecks: [toy, linearizable]
            workload: {}
            """);
    assertThat(one.invariants()).extracting(Invariant::name).containsExactly("toy/no-loss");
    assertThat(one.validations()).extracting(Validation::name).containsExactly("latency.p99");
    assertThat(one.options().invariants()).contains(one.invariants());
  }

  @Test
  void everyRunHasJudgesOfItsOwn() throws IOException {
    Scenario scenario = load(SYSTEM);
    PreparedRun first = scenario.prepare(ToyProtocol.INSTALLED);
    PreparedRun second = scenario.prepare(ToyProtocol.INSTALLED);
    assertThat(first.deployment()).isNotSameAs(second.deployment());
    assertThat(first.invariants().getFirst()).isNotSameAs(second.invariants().getFirst());
  }

  @ParameterizedTest
  @CsvSource({
    "PASS, , true, false, false, false",
    "UNDECIDED, , false, true, false, false",
    "VIOLATION, toy/no-loss, false, false, true, true",
    "VIOLATION, liveness, false, false, true, false"
  })
  void expectationsAreMet(
      Verdict verdict, String check, boolean pass, boolean undecided, boolean any, boolean one) {
    RunResult result = result(verdict, check);
    assertThat(new Expectation.Pass().metBy(result)).isEqualTo(pass);
    assertThat(new Expectation.Undecided().metBy(result)).isEqualTo(undecided);
    assertThat(new Expectation.Broken(Optional.empty()).metBy(result)).isEqualTo(any);
    assertThat(new Expectation.Broken(Optional.of("toy/no-loss")).metBy(result)).isEqualTo(one);
  }

  private PreparedRun prepare(String text) throws IOException {
    return load(SYSTEM + text).prepare(ToyProtocol.INSTALLED);
  }

  private Scenario load(String text) throws IOException {
    Path file = Files.writeString(folder.resolve("scenario.yaml"), text);
    return new ScenarioLoader(ToyProtocol.INSTALLED).load(file, List.of());
  }

  private static RunResult result(Verdict verdict, String broken) {
    List<Violation> violations =
        broken == null
            ? List.of()
            : List.of(new Violation(broken, "broken", 0, 0, List.of(), Optional.empty()));
    return new RunResult(
        1,
        verdict,
        violations,
        List.of(),
        List.of(),
        List.of(),
        List.of(),
        0,
        0,
        0,
        0,
        0,
        0,
        List.of(),
        List.of(),
        List.of(),
        List.of(),
        List.of(),
        RunMeasurements.NONE,
        RunNotes.NONE);
  }
}
