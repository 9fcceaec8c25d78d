package dev.faultline.services;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.history.Operation;
import dev.faultline.protocols.services.ServicesFact;
import dev.faultline.protocols.services.config.ServicesConfig;
import dev.faultline.services.SettingCases.Case;
import dev.faultline.values.AsText;
import dev.faultline.values.RecordShape;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.ArrayList;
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
          "recoverWithin", "is the limit of a check; SettingsTakeEffectTest covers it",
          "services.*.startupProbe.successThreshold", "every value but 1 is refused",
          "services.*.livenessProbe.successThreshold", "every value but 1 is refused");

  private static final Map<List<String>, Observation> BASELINES = new ConcurrentHashMap<>();

  /** Not the fingerprint, which also changes if a value is only carried in a message. */
  private record Observation(
      List<Operation> requests, List<ServicesFact> events, List<Double> times) {

    static Observation of(List<String> overrides) {
      ObservedRun run =
          ObservedRun.of(
              SettingCases.SCENARIO,
              overrides.stream()
                  .map(each -> each.startsWith(".") ? "system.config" + each : each)
                  .toArray(String[]::new));
      return new Observation(
          run.result().history(), run.facts(ServicesFact.class), run.times(ServicesFact.class));
    }
  }

  static List<Case> cases() {
    return SettingCases.all();
  }

  @ParameterizedTest
  @MethodSource("cases")
  void aChangeOfTheSettingChangesTheRun(Case each) {
    List<String> changed = new ArrayList<>(each.situation());
    changed.add("." + each.change());

    assertThat(
            Observation.of(changed)
                .equals(BASELINES.computeIfAbsent(each.situation(), Observation::of)))
        .as("the run is the same with %s in %s", each.change(), each.situation())
        .isFalse();
  }

  @Test
  void aSettingThatDoesNotApplyChangesNothing() {
    assertThat(Observation.of(List.of(".services.audit.threads=1", ".traceSampling=100%")))
        .isEqualTo(Observation.of(List.of()));
  }

  @Test
  void everySettingHasACase() {
    List<String> settings = settings("", ServicesConfig.class).toList();
    Stream<String> covered =
        cases().stream()
            .map(each ->
                each.path()
                    .replaceAll("(services|endpoints|edges|alerts)\\.\\w+", "$1.*")
                    .replaceAll("\\[\\d]", ""));

    assertThat(Stream.concat(covered, EXCEPTIONS.keySet().stream()).distinct())
        .containsExactlyInAnyOrderElementsOf(settings);
  }

  /**
   * Returns the paths of the settings in a value, with a star for each name and without indexes.
   */
  private static Stream<String> settings(String path, Type type) {
    if (type instanceof ParameterizedType generic) {
      Type[] arguments = generic.getActualTypeArguments();
      Type inner = arguments[arguments.length - 1];
      return settings(arguments.length == 2 && hasKeys(inner) ? path + ".*" : path, inner);
    }
    if (!hasKeys(type)) {
      return Stream.of(path);
    }
    return RecordShape.of((Class<?>) type).components().stream()
        .flatMap(component ->
            settings(
                (path.isEmpty() ? "" : path + ".") + RecordShape.key(component),
                component.getGenericType()));
  }

  private static boolean hasKeys(Type type) {
    return type instanceof Class<?> plain
        && plain.isRecord()
        && plain.getName().startsWith("dev.faultline.protocols.")
        && !plain.isAnnotationPresent(AsText.class);
  }
}
