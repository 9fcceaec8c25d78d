package dev.faultline.laws;

import static dev.faultline.laws.CoreSystem.pick;
import static dev.faultline.laws.WrittenScenario.COUNTEREXAMPLE;
import static dev.faultline.laws.WrittenScenario.EXPLORE;
import static dev.faultline.laws.WrittenScenario.FUZZ;
import static dev.faultline.laws.WrittenScenario.SHRINK;
import static dev.faultline.laws.WrittenScenario.run;

import dev.faultline.campaign.run.SeedRunner;
import dev.faultline.check.Verdict;
import dev.faultline.cli.InProcess.Done;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.file.ScenarioLoader;
import dev.faultline.simulation.Flaw;
import dev.faultline.testkit.scenario.Scenarios;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Every command takes every scenario that another wrote. It refuses, in one line, only where it has
 * nothing to work on: {@code replay} without a recorded run, an analysis of a failure without a
 * violation, and a command that varies or measures timing on a schedule, which has none. {@code
 * explore} also refuses what its model lacks, such as TCP, worker pools and bounds on clock drift.
 *
 * <p>Each scenario gets one writer. {@code -Dfaultline.laws.readers} says how many commands read
 * its file.
 */
@Tag("system")
class WrittenScenariosLawTest {
  private static final int BAD_INPUT = 64;
  private static final int NOTHING_MATCHED = 4;
  private static final Set<String> NEED_A_VIOLATION = Set.of("shrink", "likelihood");
  private static final Set<String> NEED_TIMING = Set.of("shrink", "likelihood", "compare", "sweep");
  private static final Pattern NO_MODEL =
      Pattern.compile("explore has no model of|that explore lacks|depends on bounded clock drift");
  private static final Set<String> WRITE = Set.of("fuzz", "shrink", "likelihood");

  private static final List<String> READERS =
      List.of(
          "run --no-files",
          "replay",
          "fuzz --seeds=2 --no-shrink " + FUZZ,
          "shrink " + SHRINK,
          "explain",
          "likelihood --runs=200 --jobs=1",
          "trace --to=50ms",
          "debug",
          "show --effective",
          "show --swarm --seed=4",
          "compare --with=network.latency=3ms --no-files",
          "sweep --vary=network.latency=1ms,2ms --jobs=1 --no-files",
          "explore --no-files --operations=0 " + EXPLORE);

  @TempDir private Path folder;

  static Stream<CoreScenario> scenarios() {
    return CoreScenario.sample(16);
  }

  @ParameterizedTest
  @MethodSource("scenarios")
  void everyCommandTakesIt(CoreScenario core) throws IOException {
    RandomGenerator random = new SplittableRandom(core.seed()).split();
    WrittenScenario kind =
        WrittenScenario.values()[Math.floorMod(core.seed(), WrittenScenario.values().length)];
    Path source = Files.writeString(folder.resolve("source.yaml"), shortened(core, kind, random));
    Path out = Files.createDirectory(folder.resolve("written"));
    Optional<Path> written = kind.write(source, out, random);
    if (written.isEmpty()) {
      kind = WrittenScenario.SHOWN;
      written = kind.write(source, out, random);
    }
    Path file = written.orElseThrow();
    Scenario scenario = new ScenarioLoader(Scenarios.PROTOCOLS).load(file, List.of());
    Verdict verdict = new SeedRunner(Scenarios.PROTOCOLS).run(scenario).result().verdict();

    List<String> readers = new ArrayList<>(READERS);
    Collections.shuffle(readers, random);
    SoftAssertions all = new SoftAssertions();
    for (String reader : readers.subList(0, Integer.getInteger("faultline.laws.readers", 4))) {
      String command = reader.split(" ", -1)[0];
      Done done =
          WRITE.contains(command) ? run(reader, file, folder.resolve(command)) : run(reader, file);
      String context =
          "%s on %s:%n%s%n%s".formatted(reader, kind, done.output(), Files.readString(file));
      if (done.exit() != BAD_INPUT || !NO_MODEL.matcher(done.output()).find()) {
        all.assertThat(done.exit()).as(context).isIn(exitCodes(command, kind, scenario, verdict));
      }
      if (done.exit() == BAD_INPUT || done.exit() == NOTHING_MATCHED) {
        all.assertThat(done.output().lines().filter(line -> !line.contains("warning: ")))
            .as(context)
            .hasSize(1);
      }
    }
    if (kind.isMinimal() && scenario.system().flaw().isPresent()) {
      // The bound was for the flaw; drawn seeds that exceed it would leave the campaign undecided.
      String fix = " --set=system.flaw=none --set=bounds=null";
      Done fuzzed = run("fuzz --seeds=2 --no-shrink " + FUZZ + fix, file, folder.resolve("fuzz"));
      all.assertThat(fuzzed.exit())
          .as("after the fix: %s%n%s", fuzzed.output(), Files.readString(file))
          .isEqualTo(run("run --no-files" + fix, file).exit());
    }
    all.assertAll();
  }

  private static List<Integer> exitCodes(
      String command, WrittenScenario kind, Scenario scenario, Verdict verdict) {
    boolean isStored = kind.isRecording() || kind.isMinimal() || kind == COUNTEREXAMPLE;
    int ofRun =
        switch (verdict) {
          case PASS -> 0;
          case VIOLATION -> 1;
          case UNDECIDED -> 2;
        };
    if ((kind == COUNTEREXAMPLE && NEED_TIMING.contains(command))
        || (command.equals("replay") && !isStored)) {
      return List.of(BAD_INPUT);
    }
    if (NEED_A_VIOLATION.contains(command) && verdict != Verdict.VIOLATION) {
      return List.of(NOTHING_MATCHED);
    }
    return switch (command) {
      case "run", "replay" -> List.of(ofRun);
      case "fuzz" -> {
        if (isStored && verdict == Verdict.VIOLATION) {
          yield List.of(1);
        }
        // Two seeds may leave a check with nothing to evaluate, and the own seed may run too.
        boolean mayFail = scenario.system().flaw().isPresent() || verdict == Verdict.VIOLATION;
        yield mayFail ? List.of(0, 1, 2) : List.of(0, 2);
      }
      case "show", "shrink", "explain" -> List.of(0);
      default -> List.of(0, 1, 2);
    };
  }

  /** Returns a run of a second, with a flaw or a tight gate often enough that it fails. */
  private static String shortened(CoreScenario core, WrittenScenario kind, RandomGenerator random) {
    String fault =
        CoreScenario.fault(random, core.setup(), random.nextInt(400, 800))
            .replaceFirst("for: \\d+ms", "for: " + pick(random, "1ns", "5ms", "300ms"));
    String yaml = core.withSeconds(1).withFaults(List.of(fault)).yaml();
    List<Flaw> flaws = Scenarios.PROTOCOLS.require(core.setup().protocol()).flaws();
    boolean needsFlaw =
        kind == WrittenScenario.FOUND
            || kind == WrittenScenario.FUZZED_MINIMAL
            || kind == COUNTEREXAMPLE;
    if (!flaws.isEmpty() && (needsFlaw || random.nextBoolean())) {
      String flaw = flaws.get(random.nextInt(flaws.size())).id();
      // Some flaws cause a storm of messages.
      yaml =
          yaml.replaceFirst("system: \\{", "system: { flaw: " + flaw + ",")
              + "bounds: { events: 20000 }\n";
    }
    return kind == WrittenScenario.SHRUNK || (!needsFlaw && random.nextInt(4) == 0)
        ? yaml
            + "checks: [%s, { latency: { p99: \"< 5ms\" } }]\n".formatted(core.setup().protocol())
        : yaml;
  }
}
