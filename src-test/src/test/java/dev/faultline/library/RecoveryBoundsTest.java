package dev.faultline.library;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.check.Verdict;
import dev.faultline.check.Violation;
import dev.faultline.execution.Execution;
import dev.faultline.execution.Progress;
import dev.faultline.scenario.PreparedRun;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.ScenarioException;
import dev.faultline.scenario.budget.TimeoutPrecheck;
import dev.faultline.scenario.file.ScenarioLoader;
import dev.faultline.simulation.RunResult;
import dev.faultline.values.NodeId;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A correct protocol recovers within its bounds, whatever its settings, or the user is told that
 * they cannot work. They are found by reflection, so a new one is drawn too. {@code
 * -Dfaultline.draws=N} draws more, and {@code -Dfaultline.draws.only=REGEX} selects protocols.
 */
@Tag("system")
class RecoveryBoundsTest {
  private static final Protocols PROTOCOLS = Protocols.installed();
  private static final int DRAWS = Integer.getInteger("faultline.draws", 8);

  /** A timeout below a round trip and a sync lets nothing succeed, however long the bound is. */
  private static final Pattern BELOW_10_MS = Pattern.compile("\\b\\d{1,7}ns");

  /** Servers with the same election timeout split their votes forever. */
  private static final Pattern FIXED_ELECTIONS =
      Pattern.compile("electionTimeout=(\\d+ns)\\.\\.\\1");

  private static final String STICKING = "saga/nobody-can-undo";

  /** The last of each is still in force when the recovery begins. */
  private static final List<String> FAULTS =
      List.of(
          "[{ at: 1s, for: 500ms, crash: { target: { random: 1 } } },"
              + " { at: 2500ms, for: 1s, crash: { target: { random: 1 } } }]",
          "[{ at: 1s, for: 3s, network: { loss: 40% } }]",
          "[{ at: 1s, for: 3s, pause: { target: { random: 1 } } }]",
          "[{ at: 2s, for: 2s, crash: { target: { random: 2 } } }]");

  record Subject(String protocol, String scenario) {}

  static Stream<Subject> subjects() {
    return Stream.concat(
            PROTOCOLS.names().stream()
                .filter(name -> Files.exists(file(name + "/calm")))
                .map(name -> new Subject(name, name + "/calm")),
            Stream.of(
                new Subject("consensus", "paxos/calm"),
                new Subject("saga", STICKING),
                new Subject("saga-by-events", STICKING)))
        .filter(subject ->
            subject.protocol().matches(System.getProperty("faultline.draws.only", ".*")));
  }

  @ParameterizedTest
  @MethodSource("subjects")
  void aFewDrawnSettingsAreNoViolation(Subject subject) {
    assertRecovers(subject, 2);
  }

  @Tag("nightly")
  @ParameterizedTest
  @MethodSource("subjects")
  void drawnSettingsAreNoViolation(Subject subject) {
    assertRecovers(subject, DRAWS);
  }

  private void assertRecovers(Subject subject, int draws) {
    int recovered = 0;
    // Most draws of a large system exceed the bound on events, so it may need further ones.
    for (int seed = 1; seed <= draws || (recovered == 0 && seed <= 5 * DRAWS); seed++) {
      List<String> overrides = draw(subject, seed);
      RunResult result = run(load(subject, overrides));

      assertThat(result.violations())
          .as("%s", overrides)
          .filteredOn(each -> !isExplained(each, overrides))
          .noneMatch(each -> each.needsRecovery() || each.stack().isPresent());
      if (result.checks().stream()
          .anyMatch(check -> check.name().equals("liveness") && check.verdict() == Verdict.PASS)) {
        recovered++;
      }
    }
    assertThat(recovered).as("runs that recovered within their events").isPositive();
  }

  /** A bound that is too short fails without faults too, so the message alone is no excuse. */
  private static boolean isExplained(Violation violation, List<String> overrides) {
    String all = String.join(" ", overrides);
    return violation.message().endsWith(Violation.WITHOUT_FAULTS)
        && (BELOW_10_MS.matcher(all).find() || FIXED_ELECTIONS.matcher(all).find());
  }

  /** Longer than a round trip, so that there is no warning, but without time for a sync. */
  @ParameterizedTest
  @ValueSource(strings = {"two-phase-commit", "three-phase-commit"})
  void settingsThatCannotWorkAreToldFromAFailedRecovery(String protocol) {
    Scenario scenario = calm(protocol, "network.latency=1ms", "system.config.patience=2.1ms");

    Violation violation = run(scenario).violations().getFirst();

    assertThat(violation.message()).endsWith(Violation.WITHOUT_FAULTS);
    assertThat(violation.claim()).endsWith("after the faults ended");
  }

  @ParameterizedTest
  @CsvSource({
    "two-phase-commit, patience=2ms, 500us",
    "three-phase-commit, patience=2ms, 500us",
    "two-phase-commit, patience=200us, 10us"
  })
  void timeoutsThatSuitAFastNetworkSuitTheRecovery(String protocol, String setting, String sync) {
    Scenario scenario =
        calm(protocol, "network.latency=20us", "disk.sync=" + sync, "system.config." + setting);

    assertThat(run(scenario).verdict()).isEqualTo(Verdict.PASS);
  }

  @ParameterizedTest
  @ValueSource(strings = {"pipeline", "entriesPerAppend"})
  void raftWorksWithTheLargestLimits(String setting) {
    Scenario scenario = calm("raft", "system.config." + setting + "=" + Integer.MAX_VALUE);

    assertThat(run(scenario).verdict()).isEqualTo(Verdict.PASS);
  }

  @ParameterizedTest
  @CsvSource({"saga, 20", "saga, 200", "saga-by-events, 20", "saga-by-events, 200"})
  void ordersThatCannotBeUndoneHaveTimeForAllAttempts(String protocol, int attempts) {
    List<String> overrides =
        List.of(
            "system.protocol=" + protocol,
            "system.config.attempts=" + attempts,
            "checks=[" + protocol + "]");

    assertThat(run(load(new Subject(protocol, STICKING), overrides)).verdict())
        .isEqualTo(Verdict.PASS);
  }

  @Test
  void aBoundLongerThanVirtualTimeIsCapped() {
    List<String> overrides =
        List.of(
            "system.protocol=saga-by-events",
            "duration=1s",
            "checks=[saga-by-events]",
            "system.config.attempts=2000000000",
            "system.config.retry=50ms..24h");

    assertThat(run(load(new Subject("saga-by-events", "saga/calm"), overrides)).violations())
        .noneMatch(each -> each.needsRecovery() || each.stack().isPresent());
  }

  private static RunResult run(Scenario scenario) {
    return new Execution(scenario, PROTOCOLS, false).run(Progress.NONE).result();
  }

  private static Scenario calm(String protocol, String... settings) {
    List<String> overrides =
        new ArrayList<>(
            List.of("duration=1s", "bounds.events=300000", "checks=[" + protocol + "]"));
    overrides.addAll(List.of(settings));
    return load(new Subject(protocol, protocol + "/calm"), overrides);
  }

  private static Path file(String scenario) {
    return Path.of(System.getProperty("faultline.root", "."), "scenarios/library")
        .resolve(scenario + ".yaml");
  }

  private static Scenario load(Subject subject, List<String> overrides) {
    return new ScenarioLoader(PROTOCOLS).load(file(subject.scenario()), overrides);
  }

  /** Overrides as the command line takes them, so that a failure can be repeated there. */
  private static List<String> draw(Subject subject, int seed) {
    SplittableRandom random = new SplittableRandom(31L * seed + subject.protocol().hashCode());
    List<String> overrides =
        new ArrayList<>(
            List.of(
                "system.protocol=" + subject.protocol(),
                "checks=[" + subject.protocol() + "]",
                "duration=3s",
                "workload.rate=" + (subject.protocol().equals("balancer") ? 100 : 20) + "/s",
                "bounds.events=30000",
                "network.latency=" + (random.nextInt(4) == 0 ? "20us" : "1ms"),
                "faults=" + FAULTS.get(seed % FAULTS.size()),
                "seed=" + seed));
    if (subject.protocol().equals("kafka")) {
      // The scenario's warm-up is longer than this run.
      overrides.add("measure.from=0s");
    }
    Scenario calm = load(subject, overrides);
    List<NodeId> servers = calm.prepare(PROTOCOLS).settings().nodes();
    List<String> drawn = new SettingDraws(random, servers).of(calm.system().config());
    // A setting may be valid only together with a later one, such as a shorter heartbeat.
    addThoseThatWork(subject, addThoseThatWork(subject, drawn, overrides), overrides);
    return overrides;
  }

  /** Returns the others. */
  private static List<String> addThoseThatWork(
      Subject subject, List<String> settings, List<String> overrides) {
    List<String> others = new ArrayList<>();
    for (String setting : settings) {
      overrides.add(setting);
      if (!canWork(subject, overrides)) {
        others.add(overrides.removeLast());
      }
    }
    return others;
  }

  /** Is the scenario accepted, without a warning that a setting cannot work with its network? */
  private static boolean canWork(Subject subject, List<String> overrides) {
    try {
      PreparedRun run = load(subject, overrides).prepare(PROTOCOLS);
      return TimeoutPrecheck.of(run.settings(), run.deployment()).isEmpty()
          && run.deployment().misfits(run.settings()).isEmpty();
    } catch (ScenarioException refused) {
      return false;
    }
  }
}
