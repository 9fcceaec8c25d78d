package dev.faultline.maelstrom.system;

import dev.faultline.maelstrom.message.Json;
import dev.faultline.maelstrom.process.LaunchSpec;
import dev.faultline.maelstrom.workload.WorkloadOptions;
import dev.faultline.simulation.external.ExternalProcessConfig;
import dev.faultline.simulation.external.LogLineFactExtractor;
import dev.faultline.values.About;
import dev.faultline.values.Alias;
import dev.faultline.values.Inline;
import dev.faultline.values.OneOrMany;
import dev.faultline.values.RelativeToScenario;
import dev.faultline.values.Require;
import dev.faultline.values.Share;
import dev.faultline.values.UnknownKeyHint;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.Stream;

/** The configuration of the protocol {@code maelstrom}. */
@UnknownKeyHint(
    keys = {"bin", "args"},
    advice = "write the program and its arguments under 'command'")
public record MaelstromConfig(
    @About("The program of a node, or a list of the program and its arguments.") @OneOrMany
        List<String> command,
    @About(
            "The working directory, in which relative paths of the command begin; by default the folder of the scenario.")
        @RelativeToScenario
        Path directory,
    @About(
            "Environment variables, by name. They add to the few that a node gets anyway, such as PATH, and override them.")
        @Alias("env")
        SortedMap<String, String> environment,
    @About("The number of processors that a node sees.") int processors,
    @About(
            "The probability that a thread is preempted after it prints, or wakes or starts another.")
        Share preemption,
    @About("The longest time for which a preempted thread does not run.") Duration preemptionDelay,
    @About(
            "Regular expressions for the lines of standard error that become facts, by name; leader and follower track leadership.")
        SortedMap<String, String> facts,
    @About(
            "The messages between nodes in a simulated second, for each node, besides 100 for each request of a client. Above it, a run ends as undecided.")
        int messageLimit,
    @Inline WorkloadOptions options)
    implements ExternalProcessConfig {
  private static final int MAX_PROCESSORS = 64;

  public static final MaelstromConfig DEFAULT =
      new MaelstromConfig(
          List.of(),
          Path.of(""),
          Collections.emptySortedMap(),
          4,
          Share.NONE,
          Duration.ZERO,
          Collections.emptySortedMap(),
          5_000,
          WorkloadOptions.DEFAULT);

  public MaelstromConfig {
    command = List.copyOf(command);
    if (command.stream().anyMatch(word -> word.indexOf(0) >= 0)) {
      throw new IllegalArgumentException("command must not contain a null character");
    }
    environment.forEach(MaelstromConfig::requireVariable);
    if (processors < 1 || processors > MAX_PROCESSORS) {
      throw new IllegalArgumentException(
          "processors must be from 1 to " + MAX_PROCESSORS + ", got " + processors);
    }
    Require.withinADay("preemptionDelay", preemptionDelay);
    LogLineFactExtractor.check(facts);
    Require.atLeast(1, "messageLimit", messageLimit);
  }

  private static void requireVariable(String name, String value) {
    if (name.isEmpty() || name.contains("=") || (name + value).indexOf(0) >= 0) {
      throw new IllegalArgumentException(
          "environment: expected a name without '=', and no null character, got '"
              + Json.excerpt(name)
              + "'");
    }
  }

  public MaelstromConfig withPreemption(Share probability, Duration delay) {
    return new MaelstromConfig(
        command,
        directory,
        environment,
        processors,
        probability,
        delay,
        facts,
        messageLimit,
        options);
  }

  public LaunchSpec launchSpec(int processNumber) {
    return new LaunchSpec(
        command,
        directory.toAbsolutePath(),
        environment,
        processNumber,
        processors,
        preemption,
        preemptionDelay);
  }

  /** Returns the words of the command that name files: the program, or an interpreter's script. */
  @Override
  public List<String> inputs() {
    return command.stream().flatMap(word -> file(word).stream()).map(Path::toString).toList();
  }

  /** Returns where the program is unless it is in {@code PATH}, whether or not it exists. */
  public Optional<Path> localProgram() {
    return command.stream().findFirst().flatMap(this::path);
  }

  @Override
  public boolean usesWorkerJvms() {
    return false;
  }

  /** Returns the file that a word of the command names, if there is one. */
  public Optional<Path> file(String word) {
    return path(word).filter(Files::isRegularFile);
  }

  private Optional<Path> path(String word) {
    try {
      return Optional.of(directory.resolve(word).normalize());
    } catch (InvalidPathException notAPath) {
      return Optional.empty();
    }
  }

  @Override
  public List<String> factNames() {
    return Stream.concat(
            LogLineFactExtractor.factNames(facts),
            Stream.of(NodeSetUp.Initialized.class.getSimpleName()))
        .distinct()
        .sorted()
        .toList();
  }

  @Override
  public List<String> failureNames() {
    return Stream.of(NodeFailure.values()).map(NodeFailure::checkName).toList();
  }
}
