package dev.faultline.cli.command.run;

import dev.faultline.campaign.Seeds;
import dev.faultline.diagnostic.Diagnostic;
import dev.faultline.output.fuzz.SeedsOption;
import dev.faultline.output.support.ClassPathOption;
import dev.faultline.output.support.CliEnvironment;
import dev.faultline.output.support.ShellCommand;
import dev.faultline.output.sweep.CodeDigest;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.ScenarioException;
import dev.faultline.scenario.tree.InputException;
import dev.faultline.sweep.Grid;
import dev.faultline.sweep.Point;
import dev.faultline.sweep.Sweep;
import dev.faultline.sweep.SweepPointLoader;
import dev.faultline.sweep.Variation;
import dev.faultline.values.NumberFormats;
import java.math.BigInteger;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The options of {@code sweep} that select its scenario, grid and seeds. */
final class SweepOptions {
  private static final int MAX_WITHOUT_YES = 10_000;
  private static final int MAX_RUNS = 100_000;

  @Parameters(
      index = "0",
      paramLabel = "SCENARIO",
      description = "a scenario file, or the name of a library scenario")
  private String scenario;

  @Option(
      names = "--vary",
      paramLabel = "PATH=VALUES",
      description =
          "a setting and its values: a,b,c, or FROM..TO:N for N evenly spaced values; can"
              + " be repeated, and every combination runs (default: nothing is varied)")
  private List<String> varied = List.of();

  @Option(
      names = "--seeds",
      paramLabel = "N",
      description =
          "seeds per point, starting at the scenario's seed; or a range A..B (default: 1)")
  private String seeds = "1";

  @Option(
      names = "--at",
      paramLabel = "VALUE",
      description =
          "the load, or other numeric value, at which the series are ranked (default: the highest at which any series passes its checks)")
  private @Nullable String at;

  @Option(
      names = "--set",
      paramLabel = "PATH=VALUE",
      description = "overrides a setting of every point; can be repeated")
  private List<String> settings = List.of();

  @Option(names = "--yes", description = "allows more than 10 000 runs, up to 100 000")
  private boolean yes;

  @Mixin private ClassPathOption classPath;

  @Spec(Spec.Target.MIXEE)
  private CommandSpec spec;

  String scenario() {
    return scenario;
  }

  boolean varies() {
    return !varied.isEmpty();
  }

  Protocols protocols() {
    return classPath.protocols();
  }

  ClassPathOption classPath() {
    return classPath;
  }

  /** Builds the sweep and validates every point; {@code code} is a {@link CodeDigest}. */
  Sweep sweep(
      CliEnvironment environment,
      Protocols protocols,
      String code,
      Path out,
      Consumer<Diagnostic> ofInput) {
    try {
      List<Variation> variations = varied.stream().map(Variation::new).toList();
      requireWithinRunLimit(Grid.size(variations).multiply(BigInteger.valueOf(seeds(1).count())));
      Grid grid = new Grid(variations);
      Optional<Integer> place = Optional.ofNullable(at).map(grid::place);
      Path file = environment.findScenario(scenario);
      List<Point> points =
          new SweepPointLoader(
                  protocols, point -> code + CodeDigest.ofPrograms(point, out), ofInput)
              .load(file, settings, grid);
      Scenario first = points.getFirst().scenario();
      return new Sweep(
          grid.withKeysOf(first.system().config()), points, seeds(first.seed()), place);
    } catch (InputException e) {
      throw new ScenarioException(e);
    }
  }

  private Seeds seeds(long first) {
    try {
      return SeedsOption.parse(
          seeds, seeds.contains("..") ? Optional.empty() : Optional.of(Long.toString(first)));
    } catch (IllegalArgumentException e) {
      throw new ParameterException(spec.commandLine(), e.getMessage(), e);
    }
  }

  private void requireWithinRunLimit(BigInteger runs) {
    if (runs.compareTo(BigInteger.valueOf(maxRuns())) > 0) {
      String count =
          runs.bitLength() < Long.SIZE ? NumberFormats.count(runs.longValue()) : "over 10^18";
      throw new ParameterException(
          spec.commandLine(),
          "this sweep has "
              + count
              + " runs; expected at most "
              + NumberFormats.count(MAX_WITHOUT_YES)
              + ", or "
              + NumberFormats.count(MAX_RUNS)
              + " with --yes");
    }
  }

  /** Returns the command that repeats this sweep, without options that affect no result. */
  String command(String program) {
    return command(program, seeds);
  }

  /** Returns the command of this sweep under a number of seeds, unless it has too many runs. */
  Optional<String> commandWithSeeds(String program, Sweep sweep, int count) {
    long first = sweep.seeds().first();
    String more = seeds.contains("..") ? first + ".." + (first + count - 1) : String.valueOf(count);
    return (long) sweep.points().size() * count > maxRuns()
        ? Optional.empty()
        : Optional.of(command(program, more));
  }

  private int maxRuns() {
    return yes ? MAX_RUNS : MAX_WITHOUT_YES;
  }

  private String command(String program, String seedsArgument) {
    List<String> words = new ArrayList<>(List.of("sweep", scenario));
    varied.forEach(each -> words.addAll(List.of("--vary", each)));
    settings.forEach(each -> words.addAll(List.of("--set", each)));
    words.addAll(List.of("--seeds", seedsArgument));
    if (at != null) {
      words.addAll(List.of("--at", at));
    }
    if (yes) {
      words.add("--yes");
    }
    return ShellCommand.of(program, classPath, words);
  }

  /** Returns the command that repeats one run of the sweep. */
  String replay(String program, Sweep.Run run) {
    List<String> words =
        new ArrayList<>(List.of("run", scenario, "--seed", Long.toString(run.seed())));
    run.point().overrides().forEach(each -> words.addAll(List.of("--set", each)));
    return ShellCommand.of(program, classPath, words);
  }
}
