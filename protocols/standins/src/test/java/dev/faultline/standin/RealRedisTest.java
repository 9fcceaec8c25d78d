package dev.faultline.standin;

import static dev.faultline.standin.StandInRuns.assertRepeats;
import static dev.faultline.standin.StandInRuns.finalCheck;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.check.Verdict;
import dev.faultline.program.FinalCheck;
import dev.faultline.program.HistoryEntry;
import dev.faultline.scenario.Scenario;
import dev.faultline.simulation.RunResult;
import dev.faultline.testkit.scenario.Scenarios;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Pipeline;
import redis.clients.jedis.Protocol;
import redis.clients.jedis.exceptions.JedisException;
import redis.clients.jedis.params.SetParams;

/** The real server as a role. */
@Tag("system")
class RealRedisTest {
  private static final String SETTINGS = "system.config.roles.cache.redis.settings=";

  @Test
  void timeAndRandomnessAreSimulated() {
    assertRepeats(scenario(finalCheck(UsesTheEnvironment.class)));
  }

  @Test
  void threadsAndChildrenRepeatUnderFaults() {
    assertRepeats(rewrites(1));
  }

  @Test
  @Tag("nightly")
  void otherSeedsRepeatToo() {
    IntStream.rangeClosed(2, 30).forEach(seed -> assertRepeats(rewrites(seed)));
  }

  private static Scenario rewrites(int seed) {
    return withProgram(
        Rewrites.class,
        "seed=" + seed,
        "duration=10s",
        "disk.sync=20ms",
        SETTINGS + "{appendonly: 'yes', appendfsync: always, auto-aof-rewrite-min-size: 4kb}",
        "faults=[{ each: { disk: before-sync, chance: 1% }, from: 1s, for: 200ms, crash: { target: n1 } },"
            + " { at: 5s, for: 1s, stop: { target: n1 } }]");
  }

  /** The write is at 1.5 s, and a sync takes 200 ms. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          save: 3600 1                          | at: 4s, kill: { target: n1 }                | false
          save: 3600 1                          | at: 4s, stop: { target: n1 }                | true
          save: 2 1                             | at: 4s, crash: { target: n1 }               | true
          save: ''                              | at: 4s, stop: { target: n1 }                | false
          appendonly: 'yes'                     | at: 1510ms, kill: { target: n1 }            | true
          appendonly: 'yes'                     | at: 4s, crash: { target: n1 }               | true
          appendonly: 'yes'                     | at: 4s, wipe: { target: n1 }                | false
          appendonly: 'yes', appendfsync: always | at: 1710ms, crash: { target: n1 }           | true
          """)
  void theSettingsDecideWhetherAWriteSurvives(String settings, String fault, boolean survives) {
    assertThat(survives(settings, fault, 1)).isEqualTo(survives);
  }

  @Test
  void aPowerLossCanLoseAnAcknowledgedWriteThatWasNotSynced() {
    assertThat(
            IntStream.rangeClosed(1, 6)
                .mapToObj(seed ->
                    survives("appendonly: 'yes'", "at: 1510ms, crash: { target: n1 }", seed)))
        .contains(true, false);
  }

  private static boolean survives(String settings, String fault, int seed) {
    RunResult result =
        Scenarios.run(
            withProgram(
                WritesOnce.class,
                "seed=" + seed,
                "duration=8s",
                "disk.sync=200ms",
                SETTINGS + "{" + settings + "}",
                "faults=[{ for: 2s, " + fault + " }]",
                finalCheck(HasTheKey.class)));
    assertThat(result.verdict()).isNotEqualTo(Verdict.UNDECIDED);
    assertThat(result.violations()).allMatch(violation -> violation.message().equals("no key"));
    return result.violations().isEmpty();
  }

  @Test
  void aServerThatExitsAfterAFailedSyncRestarts() {
    Scenarios.runPassing(
        withProgram(
            Rewrites.class,
            "duration=6s",
            SETTINGS + "{appendonly: 'yes', appendfsync: always}",
            "faults=[{ at: 1s, for: 2s, disk: { target: n1, fail: true } }]"));
  }

  @Test
  void aWriteWhoseSyncHasFailedIsNotAcknowledged() {
    Scenario scenario =
        withProgram(
            WritesOnce.class,
            "duration=4s",
            SETTINGS + "{appendonly: 'yes', appendfsync: always}",
            "faults=[{ at: 1s, for: 2s, disk: { target: n1, fail: true } }]");

    assertThat(Scenarios.run(scenario).violations())
        .anyMatch(violation -> violation.message().contains("Unexpected end of stream"));
  }

  @Test
  void aTornWriteThatTheServerHasCutOffStaysAway() {
    for (int seed = 1; seed <= 6; seed++) {
      Scenarios.runPassing(
          withProgram(
              WritesMuchAndThenLittle.class,
              "seed=" + seed,
              "duration=6s",
              "disk.sync=200ms",
              "disk.damage=100%",
              SETTINGS + "{appendonly: 'yes', appendfsync: always}",
              "faults=[{ at: 1600ms, for: 100ms, crash: { target: n1 } },"
                  + " { at: 5s, for: 100ms, kill: { target: n1 } }]",
              finalCheck(HasTheKey.class)));
    }
  }

  @ParameterizedTest
  @CsvSource({"2, VIOLATION", "0, PASS"})
  void keepaliveDecidesWhetherAnIdleConnectionOutlastsAPartition(int seconds, Verdict verdict) {
    Scenario scenario =
        withProgram(
            Idles.class,
            "duration=20s",
            SETTINGS + "{tcp-keepalive: '" + seconds + "'}",
            "faults=[{ at: 2s, for: 8s, partition: { isolate: n1 } }]");

    assertThat(Scenarios.run(scenario).verdict()).isEqualTo(verdict);
  }

  @Test
  void clientsThatReconnectDuringASyncWaitInSimulatedTime() {
    Scenarios.runPassing(
        withProgram(
            Rewrites.class,
            "duration=12s",
            SETTINGS + "{appendonly: 'yes', appendfsync: always, tcp-backlog: '2'}",
            "faults=[{ at: 1s, for: 100ms, disk: { target: n1, sync: 10s } }]"));
  }

  @Test
  void aServerThatIsNeverIdleAcceptsConnections() {
    Scenarios.runPassing(
        scenario(
            SETTINGS + "{appendonly: 'yes', appendfsync: always}",
            "disk.sync=5ms",
            finalCheck(ConnectsUnderLoad.class)));
  }

  @Test
  void aSyncPolicyNeedsTheLogThatItSyncs() {
    assertThat(warnings("{appendfsync: always}")).contains("appendfsync has no effect");
    assertThat(warnings("{appendfsync: always, appendonly: 'yes'}")).doesNotContain("no effect");
  }

  private static String warnings(String settings) {
    return Scenarios.settingWarnings(scenario(SETTINGS + settings)).toString();
  }

  @Test
  void aDirectiveHasTheWordsOfItsValue() {
    Scenarios.runPassing(
        scenario(
            SETTINGS
                + "{user: 'app on >pw ~* +@all', rename-command: 'KEYS \"\"', tcp-keepalive: '0'}"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          apendonly: 'yes'   | settings.apendonly:
          appendfsync: never | must be one of
          replicaof: n2 6379 | cannot be changed
          dbfilename: temp-1 | does not begin with temp-
          """)
  void aSettingThatCannotWorkIsRefused(String setting, String message) {
    assertThatThrownBy(() -> scenario(SETTINGS + "{" + setting + "}"))
        .hasMessageContaining(message);
  }

  private static Scenario withProgram(Class<?> main, String... overrides) {
    return scenario(
        Stream.concat(
                Stream.of("system.nodes=2", "system.config.main=" + main.getName()),
                Stream.of(overrides))
            .toArray(String[]::new));
  }

  private static Scenario scenario(String... overrides) {
    return Scenarios.parse(
        """
        duration: 1s
        system:
          protocol: program
          nodes: 1
          config: { maxDown: 1, roles: { cache: { nodes: [n1], redis: {} } } }
        """,
        overrides);
  }

  public record UsesTheEnvironment(List<String> servers) implements FinalCheck<Object, Object> {
    @Override
    public void check(List<HistoryEntry<Object, Object>> history) throws Exception {
      try (Jedis a = new Jedis("n1", 6379);
          Jedis b = new Jedis("n1", 6379)) {
        SetParams lease = SetParams.setParams().nx().px(20_000);
        assert a.set("lock", "a", lease) != null;
        Thread.sleep(19_900);
        assert b.set("lock", "b", lease) == null : "expired early";
        Thread.sleep(200);
        assert b.set("lock", "b", lease) != null : "did not expire";
        assert Math.abs(Long.parseLong(a.time().getFirst()) - System.currentTimeMillis() / 1000)
            <= 1;

        // These answers depend on the seed of the hash tables, and so does the fingerprint.
        a.eval(
            "for i = 1, 1000 do redis.call('sadd', 'set', 'm' .. i) redis.call('set', i, i) end");
        a.smembers("set");
        a.spop("set");
        a.keys("*");
        a.randomKey();
        a.info("server");
        a.clientList();

        assert a.unlink("set") == 1;
        // The second command signals the child in the turn that has forked it.
        try (Pipeline both = a.pipelined()) {
          both.sendCommand(Protocol.Command.BGSAVE, new String[0]);
          both.sendCommand(Protocol.Command.FLUSHALL, new String[0]);
        }
        long flushed = System.currentTimeMillis();
        a.flushAll();
        assert System.currentTimeMillis() - flushed < 20 : "a thread's result waited for a timer";
        var popped = CompletableFuture.supplyAsync(() -> a.blpop(5, "queue"));
        Thread.sleep(1000);
        b.rpush("queue", "job");
        assert List.of("queue", "job").equals(popped.get());

        String large = "x".repeat(1_500_000);
        a.set("large", large);
        long before = System.currentTimeMillis();
        assert a.get("large").equals(large);
        assert System.currentTimeMillis() - before < 100 : "the output waited for a timer";
      }
    }
  }

  /** Counts, so that the log is often rewritten. No acknowledged increment may be lost. */
  public static final class Rewrites {
    private Rewrites() {}

    public static void main(String[] arguments) throws InterruptedException {
      long acknowledged = 0;
      while (true) {
        try (Jedis redis = new Jedis("n1", 6379, 1000)) {
          while (true) {
            long count = redis.incr("count-" + "x".repeat(200));
            if (count <= acknowledged) {
              System.exit(1);
            }
            acknowledged = count;
            Thread.sleep(10);
          }
        } catch (JedisException unknownOutcome) {
          Thread.sleep(100);
        }
      }
    }
  }

  public static final class WritesOnce {
    private WritesOnce() {}

    public static void main(String[] arguments) throws InterruptedException {
      Thread.sleep(1500);
      try (Jedis redis = new Jedis("n1", 6379)) {
        redis.set("key", "value");
      }
      Thread.sleep(Long.MAX_VALUE);
    }
  }

  public static final class WritesMuchAndThenLittle {
    private WritesMuchAndThenLittle() {}

    public static void main(String[] arguments) throws InterruptedException {
      Thread.sleep(1500);
      try (Jedis redis = new Jedis("n1", 6379, 500)) {
        redis.set("large", "x".repeat(20_000));
      } catch (JedisException crashed) {
        WritesOnce.main(arguments);
      }
    }
  }

  public static final class Idles {
    private Idles() {}

    public static void main(String[] arguments) throws InterruptedException {
      Thread.sleep(1000);
      try (Jedis redis = new Jedis("n1", 6379, 0)) {
        redis.ping();
        Thread.sleep(10_000);
        redis.ping();
      }
      Thread.sleep(Long.MAX_VALUE);
    }
  }

  public record HasTheKey(List<String> servers) implements FinalCheck<Object, Object> {
    @Override
    public void check(List<HistoryEntry<Object, Object>> history) {
      try (Jedis redis = new Jedis("n1", 6379)) {
        assert redis.exists("key") : "no key";
      }
    }
  }

  public record ConnectsUnderLoad(List<String> servers) implements FinalCheck<Object, Object> {
    @Override
    public void check(List<HistoryEntry<Object, Object>> history) throws InterruptedException {
      for (int i = 0; i < 4; i++) {
        Thread.ofPlatform().start(ConnectsUnderLoad::count);
        Thread.sleep(2);
      }
      Thread.sleep(100);
      try (Jedis redis = new Jedis("n1", 6379, 500)) {
        redis.ping();
      }
    }

    private static void count() {
      try (Jedis redis = new Jedis("n1", 6379)) {
        for (int i = 0; i < 200; i++) {
          redis.incr("count");
        }
      }
    }
  }
}
