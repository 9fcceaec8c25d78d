package dev.faultline.protocols.services.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.protocols.services.ServicesFact;
import dev.faultline.protocols.services.config.ServicesConfig;
import dev.faultline.protocols.services.scenarios.SettingCases.Case;
import dev.faultline.scenario.Scenario;
import dev.faultline.simulation.Retention;
import dev.faultline.testkit.scenario.InlineTestScenario;
import dev.faultline.testkit.scenario.SettingExperiment;
import dev.faultline.testkit.scenario.SettingExperiment.Observation;
import dev.faultline.testkit.scenario.SettingVariations;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Every setting of {@code services} changes what users see of a run in which it applies. The
 * settings are found by reflection, so a new one needs a case in {@link SettingCases}.
 */
@Tag("system")
class EverySettingTakesEffectTest {

  private static final Map<String, String> EXCEPTIONS =
      Map.of(
          "traceSampling", "selects the spans that are recorded, and must not change the run",
          "monitoring.alerts.*.burnRate", "only scales a figure; ErrorBudgetTest covers it",
          "recoverWithin", "is the limit of a check; SettingsTakeEffectTest covers it",
          "services.*.startupProbe.successThreshold", "every value but 1 is refused",
          "services.*.livenessProbe.successThreshold", "every value but 1 is refused");

  private static final Map<List<String>, SettingExperiment> EXPERIMENTS = new ConcurrentHashMap<>();

  private static SettingExperiment experiment(List<String> situation) {
    List<String> overrides =
        situation.stream()
            .map(each -> each.startsWith(".") ? "system.config" + each : each)
            .toList();
    return EXPERIMENTS.computeIfAbsent(
        overrides,
        key ->
            new SettingExperiment(
                new InlineTestScenario(SettingCases.SCENARIO),
                key,
                EverySettingTakesEffectTest::observe));
  }

  /** Not the fingerprint, which also changes if a value is only carried in a message. */
  private static Observation observe(Scenario scenario) {
    ObservedRun run = new ObservedRun(scenario.keeping(Retention.FULL));
    return new Observation(
        List.of(
            run.result().history(), run.facts(ServicesFact.class), run.times(ServicesFact.class)),
        run.result().events());
  }

  static List<Case> cases() {
    return SettingCases.all();
  }

  @ParameterizedTest
  @MethodSource("cases")
  void aChangeOfTheSettingChangesTheRun(Case each) {
    assertThat(experiment(each.situation()).isChangedBy("system.config." + each.change()))
        .as("the run is the same with %s in %s", each.change(), each.situation())
        .isTrue();
  }

  @Test
  void aSettingThatDoesNotApplyChangesNothing() {
    assertThat(
            experiment(List.of())
                .isChangedBy(
                    "system.config.services.audit.threads=1", "system.config.traceSampling=100%"))
        .isFalse();
  }

  @Test
  void everySettingHasACase() {
    List<String> settings = SettingVariations.paths(ServicesConfig.class);
    Stream<String> covered =
        cases().stream()
            .map(each ->
                each.path()
                    .replaceAll("(services|endpoints|edges|alerts)\\.\\w+", "$1.*")
                    .replaceAll("^routes\\.\\w+", "routes.*")
                    .replaceAll("\\[\\d]", ""));

    assertThat(Stream.concat(covered, EXCEPTIONS.keySet().stream()).distinct())
        .containsExactlyInAnyOrderElementsOf(settings);
  }
}
