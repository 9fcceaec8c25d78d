package dev.faultline.cli.watch;

import dev.faultline.output.support.CliEnvironment;
import dev.faultline.output.support.CommandLines;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.Spec;

/** The options {@code --watch} and {@code --port}, and the rules for the options beside them. */
public final class WatchOption {
  private static final int MAX_PORT = 65_535;

  /** The launcher sets it. Other JVMs may lack C2. */
  private static final String WARM_UP_PROPERTY = "faultline.warmUp";

  @Option(
      names = "--watch",
      description =
          "runs again whenever the scenario, a file that it names or the class path changes, and"
              + " serves the report on the loopback interface")
  private boolean isSet;

  @Option(
      names = "--port",
      paramLabel = "N",
      description = "the port of the page of --watch (default: a free one)")
  private @Nullable Integer port;

  @Spec(Spec.Target.MIXEE)
  private CommandSpec spec;

  /**
   * Returns the option of the parsed command, if it is set.
   *
   * @throws ParameterException if it cannot be used with the other options
   */
  public static Optional<WatchOption> in(ParseResult parsed, boolean isOnCluster) {
    Optional<WatchOption> option = CommandLines.mixin(parsed, WatchOption.class);
    option.ifPresent(each -> each.validate(isOnCluster));
    return option.filter(WatchOption::isSet);
  }

  public boolean isSet() {
    return isSet;
  }

  private void validate(boolean isOnCluster) {
    if (port != null && !isSet) {
      throw error("--port has no effect without --watch");
    }
    if (port != null && (port < 1 || port > MAX_PORT)) {
      throw error("--port: expected a number from 1 to " + MAX_PORT + ", got " + port);
    }
    if (isSet && isOnCluster) {
      throw error("--watch cannot be used on a cluster");
    }
    for (String other : List.of("--shard", "--real")) {
      if (isSet && has(other)) {
        throw error("--watch cannot be combined with " + other);
      }
    }
  }

  /**
   * Repeats a command until Ctrl-C.
   *
   * @return the exit code of its last run
   */
  public int watch(CliEnvironment environment, Application application, List<String> arguments) {
    List<Path> outputs =
        Stream.of("--out", "--junit-xml")
            .flatMap(
                name -> Stream.ofNullable(spec.commandLine().getCommandSpec().findOption(name)))
            .<@Nullable Path>map(OptionSpec::getValue)
            .flatMap(Stream::ofNullable)
            .toList();
    try (ReportServer server = new ReportServer(port == null ? 0 : port)) {
      Duration budget = warmsUp() ? JitWarmUp.BUDGET : Duration.ZERO;
      return new WatchLoop(environment, server, outputs, has("--json"), has("--open"))
          .run(application, arguments, new JitWarmUp(environment, application, arguments, budget));
    } catch (IOException e) {
      throw error(
          port == null
              ? "--watch: cannot listen on the loopback interface: " + e.getMessage()
              : "--port: cannot listen on port " + port + ": " + e.getMessage());
    }
  }

  /** A campaign or a sweep has enough runs of its own, and --verify spends its time elsewhere. */
  private boolean warmsUp() {
    return Boolean.getBoolean(WARM_UP_PROPERTY)
        && List.of("run", "compare").contains(spec.name())
        && !has("--verify");
  }

  /** Makes the command write to this folder instead of that of {@code --out}. */
  public void setOut(Path folder) {
    spec.findOption("--out").setValue(folder);
  }

  private boolean has(String option) {
    return spec.commandLine().getParseResult().hasMatchedOption(option);
  }

  private ParameterException error(String message) {
    return new ParameterException(spec.commandLine(), message);
  }
}
