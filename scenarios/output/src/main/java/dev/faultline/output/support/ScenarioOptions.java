package dev.faultline.output.support;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** The options that select one scenario, its seed and its overrides. */
public final class ScenarioOptions {
  public static final String SCENARIO_HELP =
      "a scenario file, a recorded run (its folder or a file in it),%n"
          + "or the name of a library scenario: raft/minority-partition";

  @Parameters(index = "0", paramLabel = "SCENARIO", description = SCENARIO_HELP)
  private String scenario;

  @Mixin private RunOptions run;

  private Optional<TranslatedScenario> translated = Optional.empty();
  private Optional<List<String>> otherOverrides = Optional.empty();
  private Optional<Long> otherSeed = Optional.empty();

  /** For picocli, which sets the fields. */
  public ScenarioOptions() {}

  /** Creates the options of a command that parses the scenario's argument itself. */
  public static ScenarioOptions of(String scenario, RunOptions run) {
    ScenarioOptions options = new ScenarioOptions();
    options.scenario = scenario;
    options.run = run;
    return options;
  }

  public static ScenarioOptions of(TranslatedScenario scenario, RunOptions run) {
    ScenarioOptions options = of(scenario.file().toString(), run);
    options.translated = Optional.of(scenario);
    return options;
  }

  /** Returns a copy with this seed in place of that of {@code --seed}. */
  public ScenarioOptions withSeed(long seed) {
    ScenarioOptions options = copy();
    options.otherSeed = Optional.of(seed);
    return options;
  }

  /** Returns a copy with these overrides in place of those of {@code --set}. */
  public ScenarioOptions withOverrides(List<String> overrides) {
    ScenarioOptions options = copy();
    options.otherOverrides = Optional.of(overrides);
    return options;
  }

  private ScenarioOptions copy() {
    ScenarioOptions options = of(scenario, run);
    options.translated = translated;
    options.otherOverrides = otherOverrides;
    options.otherSeed = otherSeed;
    return options;
  }

  public String scenario() {
    return scenario;
  }

  public Optional<TranslatedScenario> translated() {
    return translated;
  }

  public Optional<Long> seed() {
    return otherSeed.or(() -> Optional.ofNullable(run.seed));
  }

  public List<String> overrides() {
    return otherOverrides.orElse(run.overrides);
  }

  public boolean swarm() {
    return run.swarm;
  }

  public ClassPathOption classPath() {
    return run.classPath;
  }

  /** Returns the arguments that select the scenario in a command that the user may run later. */
  List<String> scenarioArguments() {
    return translated.map(TranslatedScenario::arguments).orElse(List.of(scenario));
  }

  /** Returns the arguments that pass these options to a command, with another scenario and seed. */
  public List<String> arguments(
      String command, List<String> scenarioArguments, Optional<Long> runSeed, boolean keepGoing) {
    List<String> words = new ArrayList<>(List.of(command));
    words.addAll(scenarioArguments);
    runSeed.ifPresent(number -> words.addAll(List.of("--seed", number.toString())));
    if (swarm()) {
      words.add("--swarm");
    }
    overrides().forEach(each -> words.addAll(List.of("--set", each)));
    words.addAll(classPath().appendedTo(List.of()));
    if (keepGoing) {
      words.add("--keep-going");
    }
    return words;
  }
}
