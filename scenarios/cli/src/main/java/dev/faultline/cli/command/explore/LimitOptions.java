package dev.faultline.cli.command.explore;

import dev.faultline.explore.search.SearchLimits;
import dev.faultline.output.support.TimeLimitConverter;
import dev.faultline.values.DataSize;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The options that say when a search gives up, and what it may use. */
final class LimitOptions {
  private static final int MAX_JOBS = 1000;

  private final SearchLimits machine = SearchLimits.ofMachine();

  @Option(
      names = "--max-depth",
      paramLabel = "N",
      description = "gives up when all paths up to this depth are checked (default: never)")
  private int depth = machine.depth();

  @Option(
      names = "--max-states",
      paramLabel = "N",
      description = "gives up after about this many states (default: never)")
  private long states = machine.states();

  @Option(
      names = "--max-memory",
      paramLabel = "SIZE",
      description = "gives up when the states take this much: 2GB (default: 60%% of the heap)")
  private @Nullable String memory;

  @Option(
      names = "--time",
      paramLabel = "T",
      description = "gives up after this time: 30s, 10m, 8h (default: never)")
  private @Nullable String time;

  @Option(
      names = "--jobs",
      paramLabel = "J",
      description = "the number of threads; does not affect results (default: one per core)")
  private int jobs = machine.jobs();

  @Spec(Spec.Target.MIXEE)
  private CommandSpec command;

  /** Returns the limits; throws {@link ParameterException} if one is not positive. */
  SearchLimits limits() {
    require(depth >= 1, "--max-depth: expected at least 1, got " + depth);
    require(states >= 1, "--max-states: expected at least 1, got " + states);
    require(
        jobs >= 1 && jobs <= MAX_JOBS,
        "--jobs: expected a number from 1 to " + MAX_JOBS + ", got " + jobs);
    return new SearchLimits(
        depth,
        states,
        memory == null ? machine.bytes() : bytes(memory),
        Optional.ofNullable(time).map(text -> TimeLimitConverter.of("--time", text, command)),
        jobs);
  }

  private long bytes(String text) {
    long bytes;
    try {
      bytes = DataSize.parse(text).bytes();
    } catch (IllegalArgumentException e) {
      throw new ParameterException(command.commandLine(), "--max-memory: " + e.getMessage(), e);
    }
    require(bytes > 0, "--max-memory: expected a size above 0, got '" + text + "'");
    require(
        bytes <= machine.bytes(),
        "--max-memory: expected at most "
            + machine.bytes() / 1_000_000
            + "MB, got '"
            + text
            + "'; more needs a larger heap, such as FAULTLINE_JAVA_OPTS=-Xmx"
            + (2 * bytes / 1_000_000_000 + 1)
            + "g");
    return bytes;
  }

  private void require(boolean condition, String problem) {
    if (!condition) {
      throw new ParameterException(command.commandLine(), problem);
    }
  }
}
