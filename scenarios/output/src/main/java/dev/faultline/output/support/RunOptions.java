package dev.faultline.output.support;

import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The part of {@link ScenarioOptions} that applies to any scenario, wherever it comes from. */
public final class RunOptions {
  @Option(
      names = "--seed",
      paramLabel = "N",
      converter = SeedConverter.class,
      description = "the seed of every random decision (default: the scenario's)")
  @Nullable Long seed;

  @Option(
      names = "--set",
      paramLabel = "PATH=VALUE",
      description = "overrides a setting: --set network.loss=2%%; can be repeated")
  List<String> overrides = List.of();

  @Option(
      names = "--swarm",
      description =
          "generates the random scenario that 'fuzz' runs for this seed, from the"
              + " scenario's fuzz section")
  boolean swarm;

  @Mixin ClassPathOption classPath;
}
