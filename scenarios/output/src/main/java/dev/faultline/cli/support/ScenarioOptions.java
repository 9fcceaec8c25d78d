package dev.faultline.cli.support;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The options that select one scenario, its seed and its overrides. */
public final class ScenarioOptions {
  @Parameters(
      index = "0",
      paramLabel = "SCENARIO",
      description = {
        "a scenario file, a recorded run (its folder or a file in it),",
        "or the name of a library scenario: raft/minority-partition"
      })
  private String scenario;

  @Option(
      names = "--seed",
      paramLabel = "N",
      converter = SeedConverter.class,
      description = "the seed of every random decision (default: the scenario's)")
  private @Nullable Long seed;

  @Option(
      names = "--set",
      paramLabel = "PATH=VALUE",
      description = "overrides a setting: --set network.loss=2%%; can be repeated")
  private List<String> overrides = List.of();

  @Option(
      names = "--swarm",
      description =
          "generates the random scenario that 'fuzz' runs for this seed, from the"
              + " scenario's fuzz section")
  private boolean swarm;

  @Mixin private ClassPathOption classPath;

  public String scenario() {
    return scenario;
  }

  public Optional<Long> seed() {
    return Optional.ofNullable(seed);
  }

  public List<String> overrides() {
    return overrides;
  }

  public boolean swarm() {
    return swarm;
  }

  public ClassPathOption classPath() {
    return classPath;
  }

  /** Returns the arguments that pass these options to a command, with another file and seed. */
  public List<String> arguments(
      String command, String file, Optional<Long> runSeed, boolean keepGoing) {
    List<String> words = new ArrayList<>(List.of(command, file));
    runSeed.ifPresent(number -> words.addAll(List.of("--seed", number.toString())));
    if (swarm) {
      words.add("--swarm");
    }
    overrides.forEach(each -> words.addAll(List.of("--set", each)));
    words.addAll(classPath.appendedTo(List.of()));
    if (keepGoing) {
      words.add("--keep-going");
    }
    return words;
  }
}
