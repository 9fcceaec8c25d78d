package dev.faultline.output.fuzz;

import dev.faultline.campaign.swarm.BaseScenarioSeedSelector;
import dev.faultline.campaign.swarm.Swarm;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.ScenarioException;
import dev.faultline.scenario.SkippedChecks;
import dev.faultline.scenario.form.RenamedScenarioKeys;
import dev.faultline.values.AcceptedConfigKeys;
import dev.faultline.values.RecordShape;
import java.util.List;
import java.util.Optional;
import java.util.function.LongFunction;
import java.util.function.LongPredicate;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Finds a {@code --set} whose value a campaign replaces, for all seeds or for some. */
public final class OverrideWarnings {
  private static final String CONFIG = "system.config.";
  private static final int SAMPLE = 24;

  private OverrideWarnings() {}

  /**
   * Returns the warning about one override, or empty if every seed keeps its value.
   *
   * @param name the scenario argument as the user typed it
   * @param without loads the scenario without this override
   */
  public static Optional<String> warning(
      String override, String name, Supplier<Scenario> without, Scenario with, Swarm swarm) {
    // The scenario's own seed is not drawn, and can run before or after the search.
    if (override.startsWith("seed=")) {
      return Optional.of(
          "--set "
              + override
              + " sets only the scenario's own seed; --seeds selects those of the campaign");
    }
    // Gates are meant for the scenario as written, and other checks apply to every seed.
    if (override.startsWith("checks") || override.startsWith(SkippedChecks.KEY)) {
      return Optional.empty();
    }
    // Most overrides need no more than the first seed.
    Supplier<Stream<Scenario>> drawn =
        () -> LongStream.rangeClosed(1, SAMPLE).mapToObj(seed -> swarm.draw(with, seed));
    String start = "--set " + override;
    Optional<Scenario> other = load(without);
    Optional<String> varied =
        variedSetting(override, with, drawn)
            .map(
                key -> start + " is varied for some seeds; fuzz.config." + key + " sets it for all")
            .or(() -> variedSize(override, with, drawn).map(why -> start + why));
    // Stating a default may keep a generator from drawing the setting, although scenarios are
    // equal.
    if (other.filter(it -> it.equals(with) && drawsAlike(it, with, drawn, swarm)).isPresent()) {
      return varied.or(() ->
          Optional.of(
              start
                  + " changes nothing in "
                  + name
                  + ", which already has that value; if seeds choose it at random, set it in the 'fuzz' section"));
    }
    // Stated faults are not replaced, but join the generated ones.
    if (!override.startsWith("faults")
        && other.filter(it -> drawsAlike(it, with, drawn, swarm)).isPresent()) {
      long own = BaseScenarioSeedSelector.next(1);
      LongFunction<Scenario> before = swarm.scenarios(other.orElseThrow());
      LongFunction<Scenario> after = swarm.scenarios(with);
      LongPredicate differs = seed -> !before.apply(seed).equals(after.apply(seed));
      boolean used = differs.test(own);
      boolean usedWithStatedFaults =
          LongStream.rangeClosed(own + 1, own + SAMPLE).anyMatch(differs);
      return Optional.of(
          start
              + (used
                  ? " changes only the seeds that run "
                      + name
                      + " as written"
                      + (usedWithStatedFaults ? " or with its faults" : "")
                  : " changes nothing in " + name)
              + ": it is drawn at random for each seed; set its range in the fuzz section");
    }
    return varied;
  }

  private static Optional<Scenario> load(Supplier<Scenario> scenario) {
    try {
      return Optional.of(scenario.get());
    } catch (ScenarioException unfit) {
      return Optional.empty();
    }
  }

  private static boolean drawsAlike(
      Scenario other, Scenario with, Supplier<Stream<Scenario>> drawn, Swarm swarm) {
    return other.expect().equals(with.expect())
        && drawn.get().allMatch(each -> swarm.draw(other, each.seed()).equals(each));
  }

  private static Optional<String> variedSetting(
      String override, Scenario with, Supplier<Stream<Scenario>> drawn) {
    if (!override.startsWith(CONFIG)) {
      return Optional.empty();
    }
    Record config = with.system().config();
    String written =
        RenamedScenarioKeys.of(config.getClass())
            .current(override.substring(CONFIG.length()).split("[.=\\[]", 2)[0]);
    AcceptedConfigKeys declared = AcceptedConfigKeys.of(config.getClass());
    List<String> keys =
        Stream.concat(
                Stream.of(written),
                declared.aliases().stream()
                    .filter(spelling -> spelling.alias().equals(written))
                    .flatMap(spelling -> declared.steps(spelling.setting()).stream().limit(1)))
            .toList();
    RecordShape shape = RecordShape.of(config.getClass());
    boolean varied =
        drawn
            .get()
            .flatMap(each -> shape.differing(config, each.system().config()).stream())
            .anyMatch(setting -> keys.contains(shape.key(setting)));
    return varied ? Optional.of(written) : Optional.empty();
  }

  private static Optional<String> variedSize(
      String override, Scenario with, Supplier<Stream<Scenario>> drawn) {
    int size = with.system().firstTier().size();
    return override.startsWith("system.nodes=")
            && drawn.get().anyMatch(each -> each.system().firstTier().size() != size)
        ? Optional.of(" is varied for some seeds; fuzz.nodes sets it for all")
        : Optional.empty();
  }
}
