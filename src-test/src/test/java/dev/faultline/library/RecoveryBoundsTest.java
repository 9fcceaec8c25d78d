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
import dev.faultline.scenario.ScenarioLoader;
import dev.faultline.scenario.budget.NetworkOutlook;
import dev.faultline.simulation.Deployment;
import dev.faultline.simulation.RunResult;
import dev.faultline.values.Capacity;
import dev.faultline.values.DurationRange;
import dev.faultline.values.Semantics;
import dev.faultline.values.Share;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * A correct protocol recovers within its bounds, whatever its settings. They are found by
 * reflection, so a new one is drawn too. {@code -Dfaultline.draws=N} draws more.
 */
class RecoveryBoundsTest {
  private static final Protocols PROTOCOLS = Protocols.installed();
  private static final int DRAWS = Integer.getInteger("faultline.draws", 8);

  /** A timeout below a round trip and a sync lets nothing succeed, however long the bound is. */
  private static final long LEAST_MILLIS = 10;

  private static final String STICKING = "saga/nobody-can-undo";
  private static final long DAY_MILLIS = Duration.ofDays(1).toMillis();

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
            new Subject("saga-by-events", STICKING)));
  }

  @ParameterizedTest
  @MethodSource("subjects")
  void drawnSettingsAreNoViolation(Subject subject) {
    int recovered = 0;
    for (int seed = 1; seed <= DRAWS; seed++) {
      List<String> overrides = draw(subject, seed);
      RunResult result = run(load(subject, overrides));

      assertThat(result.violations()).as("%s", overrides).noneMatch(Violation::needsRecovery);
      if (result.checks().stream()
          .anyMatch(check -> check.name().equals("liveness") && check.verdict() == Verdict.PASS)) {
        recovered++;
      }
    }
    assertThat(recovered).as("runs that recovered within their events").isPositive();
  }

  @ParameterizedTest
  @CsvSource({"saga, 20", "saga, 200", "saga-by-events, 20", "saga-by-events, 200"})
  void ordersThatCannotBeUndoneHaveTimeForAllAttempts(String protocol, int attempts) {
    List<String> overrides =
        List.of("system.protocol=" + protocol, "system.config.attempts=" + attempts);

    assertThat(run(load(new Subject(protocol, STICKING), overrides)).verdict())
        .isEqualTo(Verdict.PASS);
  }

  @Test
  void theFirstSemanticsKeepTheirBounds() {
    Deployment<?> saga =
        load(new Subject("saga", STICKING), List.of()).prepare(PROTOCOLS).deployment();

    assertThat(saga.recovery(Semantics.V1).catchUp()).isZero();
    assertThat(saga.recovery(Semantics.V2).catchUp()).isPositive();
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
                "network.latency=1ms",
                "faults=" + FAULTS.get(seed % FAULTS.size()),
                "seed=" + seed));
    List<String> drawn = new ArrayList<>();
    draw(
        PROTOCOLS.require(subject.protocol()).defaults().getClass(),
        "system.config",
        random,
        drawn);
    if (PROTOCOLS.require(subject.protocol()).services().contains("orders")
        && random.nextBoolean()) {
      drawn.add("system.config.steps[0].within=" + millis(random) + "ms");
    }
    for (String setting : drawn) {
      overrides.add(setting);
      if (!canWork(subject, overrides)) {
        overrides.removeLast();
      }
    }
    return overrides;
  }

  private static void draw(
      Class<?> section, String path, SplittableRandom random, List<String> to) {
    for (RecordComponent setting : section.getRecordComponents()) {
      Class<?> type = setting.getType();
      if (type == Optional.class
          && setting.getGenericType() instanceof ParameterizedType generic
          && generic.getActualTypeArguments()[0] instanceof Class<?> inner) {
        type = inner;
      }
      String name = path + "." + setting.getName();
      // A deadline for the recovery is a demand of the user's, which a correct system may miss.
      if (random.nextBoolean() || setting.getName().equals("recoverWithin")) {
        continue;
      }
      Optional<String> value = value(type, random);
      if (value.isPresent()) {
        to.add(name + "=" + value.get());
      } else if (type.isRecord() && type.getPackageName().contains(".protocols.")) {
        draw(type, name, random, to);
      }
    }
  }

  private static Optional<String> value(Class<?> type, SplittableRandom random) {
    if (type == Duration.class) {
      return Optional.of(millis(random) + "ms");
    }
    if (type == DurationRange.class) {
      long one = millis(random);
      long other = millis(random);
      return Optional.of(Math.min(one, other) + "ms.." + Math.max(one, other) + "ms");
    }
    if (type == int.class
        || type == long.class
        || type == Integer.class
        || type == Capacity.class) {
      return Optional.of(Long.toString(upTo(random.nextBoolean() ? 100 : 1_000_000, random) - 1));
    }
    if (type == double.class) {
      return Optional.of(Double.toString((double) upTo(1000, random) / 10));
    }
    if (type == Share.class) {
      return Optional.of(random.nextInt(101) + "%");
    }
    if (type == boolean.class) {
      return Optional.of(Boolean.toString(random.nextBoolean()));
    }
    if (type.isEnum()) {
      Object[] all = type.getEnumConstants();
      String name = ((Enum<?>) all[random.nextInt(all.length)]).name();
      return Optional.of(name.toLowerCase(Locale.ROOT).replace('_', '-'));
    }
    return Optional.empty();
  }

  /** Mostly a short time: beside a short period, a long one takes more events than a run has. */
  private static long millis(SplittableRandom random) {
    return LEAST_MILLIS
        * upTo((random.nextInt(4) == 0 ? DAY_MILLIS : 60_000) / LEAST_MILLIS, random);
  }

  /** Log-uniform, from 1. */
  private static long upTo(long most, SplittableRandom random) {
    return Math.round(StrictMath.pow((double) most, random.nextDouble()));
  }

  /** Is the scenario accepted, without a warning that a setting cannot work with its network? */
  private static boolean canWork(Subject subject, List<String> overrides) {
    try {
      PreparedRun run = load(subject, overrides).prepare(PROTOCOLS);
      return NetworkOutlook.warnings(run.settings(), run.deployment()).isEmpty();
    } catch (ScenarioException refused) {
      return false;
    }
  }
}
