package dev.faultline.testkit.scenario;

import dev.faultline.scenario.PreparedRun;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.ScenarioException;
import dev.faultline.simulation.InactiveSetting;
import dev.faultline.simulation.Options;
import dev.faultline.simulation.RunResult;
import dev.faultline.simulation.Simulation;
import dev.faultline.testkit.scenario.SettingVariations.Setting;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A scenario in which one setting at a time is changed, to see whether it takes effect. The
 * unchanged scenario runs at most once.
 */
public final class SettingExperiment {
  /** What other values of a setting do. */
  public enum Effect {
    CHANGES_THE_RUN,
    /** The user is warned that the setting has no effect, or does not suit the run. */
    REPORTED,
    /** The user is warned that the setting has no effect, but it has one. */
    FALSELY_REPORTED,
    /** The run is the same, and the user is not warned. */
    IGNORED,
    /** Every other value is refused. */
    REFUSED
  }

  /**
   * What is compared between two runs.
   *
   * @param behavior differs if a setting took effect
   * @param events is equal if a setting had no effect. The fingerprint need not be: a size in a
   *     message changes it, with or without a bandwidth.
   */
  public record Observation(Object behavior, long events) {}

  private final InlineTestScenario sketch;
  private final List<String> situation;
  private final Function<Scenario, Observation> observer;
  private @Nullable Observation baseline;

  /** Creates an experiment that compares fingerprints, in a situation given as overrides. */
  public SettingExperiment(InlineTestScenario sketch, List<String> situation) {
    this(sketch, situation, SettingExperiment::fingerprint);
  }

  public SettingExperiment(
      InlineTestScenario sketch, List<String> situation, Function<Scenario, Observation> observer) {
    this.sketch = sketch;
    this.situation = situation;
    this.observer = observer;
  }

  /** Runs without checks, since a violation would end the run. */
  private static Observation fingerprint(Scenario scenario) {
    PreparedRun run = scenario.prepare(Scenarios.PROTOCOLS);
    Options unchecked = Options.DEFAULT.checking(Optional.of(List.of()), List.of());
    RunResult result = new Simulation(run.deployment(), run.settings(), unchecked).run();
    return new Observation(result.fingerprint(), result.events());
  }

  /** Returns the experiment with more overrides in its situation; empty if they are refused. */
  public Optional<SettingExperiment> with(List<String> overrides) {
    return accepted(overrides)
        .map(valid -> new SettingExperiment(sketch, concat(overrides), observer));
  }

  /** Returns the settings of the unchanged scenario. */
  public List<Setting> settings() {
    return SettingVariations.of(load(List.of()).system().config());
  }

  /** Returns whether these overrides change the run. They must be valid. */
  public boolean isChangedBy(String... overrides) {
    return differs(load(List.of(overrides)));
  }

  /** Tries the other values of a setting in turn, until one changes the run. */
  public Effect effectOf(Setting setting) {
    Effect effect = Effect.REFUSED;
    for (String value : setting.values()) {
      Optional<Scenario> changed = accepted(List.of(setting.override(value)));
      if (changed.isEmpty()) {
        continue;
      }
      if (isInactive(changed.get(), setting)) {
        return hasOtherEvents(changed.get()) ? Effect.FALSELY_REPORTED : Effect.REPORTED;
      }
      if (differs(changed.get())) {
        return Effect.CHANGES_THE_RUN;
      }
      if (effect != Effect.REPORTED) {
        effect = isMisfit(changed.get(), setting) ? Effect.REPORTED : Effect.IGNORED;
      }
    }
    return effect;
  }

  /** Returns whether the user is warned that another value of a setting has no effect. */
  public boolean reportsAsInactive(Setting setting) {
    return setting.values().stream()
        .flatMap(value -> accepted(List.of(setting.override(value))).stream())
        .limit(1)
        .anyMatch(changed -> isInactive(changed, setting));
  }

  private boolean differs(Scenario changed) {
    return !observer.apply(changed).behavior().equals(baseline().behavior());
  }

  private boolean hasOtherEvents(Scenario changed) {
    return observer.apply(changed).events() != baseline().events();
  }

  private synchronized Observation baseline() {
    if (baseline == null) {
      baseline = observer.apply(load(List.of()));
    }
    return baseline;
  }

  private Optional<Scenario> accepted(List<String> overrides) {
    try {
      return Optional.of(load(overrides));
    } catch (ScenarioException refused) {
      return Optional.empty();
    }
  }

  private Scenario load(List<String> overrides) {
    return sketch.load(concat(overrides).toArray(String[]::new));
  }

  private List<String> concat(List<String> overrides) {
    return Stream.concat(situation.stream(), overrides.stream()).toList();
  }

  private static boolean isInactive(Scenario scenario, Setting setting) {
    return Scenarios.inactiveSettings(scenario).stream()
        .filter(warning -> warning.contains(" has no effect: it needs "))
        .anyMatch(warning -> covers(settingPath(warning), setting));
  }

  /** Returns the path of the setting that a warning begins with. */
  private static String settingPath(String warning) {
    return warning.substring(0, warning.indexOf(' '));
  }

  private static boolean isMisfit(Scenario scenario, Setting setting) {
    PreparedRun run = scenario.prepare(Scenarios.PROTOCOLS);
    return run.deployment().misfits(run.settings()).stream()
        .anyMatch(misfit -> covers(misfit.setting(), setting));
  }

  private static boolean covers(String path, Setting setting) {
    // A warning may name one entry of a mapping, such as weights.s1.
    return new InactiveSetting(path, "").covers(setting.path())
        || new InactiveSetting(setting.path(), "").covers(path);
  }
}
