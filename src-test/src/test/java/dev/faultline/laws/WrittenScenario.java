package dev.faultline.laws;

import static dev.faultline.laws.CoreSystem.pick;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.cli.InProcess;
import dev.faultline.cli.InProcess.Done;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/** The kinds of scenario files that commands write. */
enum WrittenScenario {
  SHOWN,
  SWARM,
  RUN,
  COMPARED,
  FOUND,
  FUZZED_MINIMAL,
  SHRUNK,
  COUNTEREXAMPLE;

  static final String FUZZ = "--no-canary --no-likelihood --jobs=1";
  static final String SHRINK = "--shrink-runs=10";
  static final String EXPLORE =
      "--timeouts=2 --crashes=1 --slow-disks=none --fixed-choices --max-states=300 --jobs=1";

  /** Runs the command; empty if it writes no such file, because it finds no failure. */
  Optional<Path> write(Path source, Path out, RandomGenerator random) throws IOException {
    String seed = "--seed=" + random.nextInt(2, 1000);
    String seeds = "--seeds=3 --stop-after=1 --base-seed=" + pick(random, 1, random.nextInt(1000));
    return switch (this) {
      case SHOWN -> printed(out, run("show --effective", source));
      case SWARM -> printed(out, run("show --swarm " + seed, source));
      case RUN -> file(out, "scenario.yaml", run("run", source, out));
      case COMPARED ->
          file(out, "scenario.yaml", run("compare --with=network.latency=2ms", source, out));
      case FOUND ->
          file(
              out, "found.yaml", run("fuzz --no-shrink %s %s".formatted(FUZZ, seeds), source, out));
      case FUZZED_MINIMAL ->
          file(
              out,
              "minimal.yaml",
              run("fuzz %s %s %s".formatted(FUZZ, SHRINK, seeds), source, out));
      case SHRUNK ->
          file(out, "minimal.yaml", run("shrink " + SHRINK, source, out.resolve("minimal.yaml")));
      case COUNTEREXAMPLE ->
          file(out, "counterexample.yaml", run("explore --operations=1 " + EXPLORE, source, out));
    };
  }

  boolean isRecording() {
    return this == RUN || this == COMPARED || this == FOUND;
  }

  boolean isMinimal() {
    return this == FUZZED_MINIMAL || this == SHRUNK;
  }

  /** Runs a command, whose words are separated by spaces, on a file. */
  static Done run(String command, Path file, Path... out) {
    List<String> words = new ArrayList<>(List.of(command.split(" ", -1)));
    words.add(1, file.toString());
    Stream.of(out).forEach(each -> words.add("--out=" + each));
    return InProcess.run(words.toArray(String[]::new));
  }

  private static Optional<Path> printed(Path out, Done done) throws IOException {
    assertThat(done.exit()).as(done.output()).isZero();
    return Optional.of(Files.writeString(out.resolve("shown.yaml"), done.output()));
  }

  private static Optional<Path> file(Path out, String name, Done done) throws IOException {
    assertThat(done.exit()).as(done.output()).isNotIn(3, 70);
    try (Stream<Path> files = Files.walk(out)) {
      return files.filter(file -> file.endsWith(name)).max(Path::compareTo);
    }
  }
}
