package dev.faultline.standin;

import static dev.faultline.standin.StandInRuns.finalCheck;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.program.FinalCheck;
import dev.faultline.program.HistoryEntry;
import dev.faultline.simulation.RunResult;
import dev.faultline.testkit.scenario.Scenarios;
import io.lettuce.core.RedisClient;
import io.lettuce.core.SetArgs;
import io.lettuce.core.api.sync.RedisCommands;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Transaction;
import redis.clients.jedis.exceptions.JedisDataException;

@Tag("system")
class RedisTest {

  @Test
  void servesJedisWithExpiryInSimulatedTime() {
    RunResult result =
        Scenarios.runPassing(StandInRuns.of(Redis.class, finalCheck(WithJedis.class)));

    assertThat(result.notes().diagnosis())
        .containsOnlyOnce("refused a request")
        .contains("BITCOUNT");
  }

  @Test
  void aScriptIsRefusedOnlyForWhatTheStandInLacks() {
    RunResult result =
        Scenarios.runPassing(StandInRuns.of(Redis.class, finalCheck(WithScripts.class)));

    assertThat(result.notes().diagnosis().lines().filter(line -> line.startsWith("  ")))
        .containsExactly(
            "  EVAL", "  nonexistent global variable 'struct'",
            "  EVALSHA", "  redis.setresp is missing");
    assertThat(result.notes().diagnosis()).contains("with redis: {}").doesNotContain("postgres");
  }

  @Test
  @Tag("nightly")
  void servesLettuce() {
    RunResult result =
        Scenarios.runPassing(StandInRuns.of(Redis.class, finalCheck(WithLettuce.class)));

    assertThat(result.notes().diagnosis()).isEmpty();
  }

  public record WithJedis(List<String> servers) implements FinalCheck<Object, Object> {
    @Override
    public void check(List<HistoryEntry<Object, Object>> history) throws Exception {
      try (Jedis a = new Jedis("n1", 6379);
          Jedis b = new Jedis("n1", 6379)) {
        RedisPrograms.checkThatALeaseExpires(a, b);
        String unlock =
            "if redis.call('get', KEYS[1]) == ARGV[1] then return redis.call('del', KEYS[1]) end"
                + " return 0";
        assert a.eval(unlock, 1, "lock", "a").equals(0L);
        assert b.eval(unlock, 1, "lock", "b").equals(1L);

        a.watch("n");
        b.incr("n");
        Transaction stale = a.multi();
        stale.incr("n");
        assert stale.exec() == null;

        try {
          throw new AssertionError("counted " + a.bitcount("n"));
        } catch (JedisDataException e) {
          assert e.getMessage().contains("Unsupported operation") : e;
        }

        abandonAPop();
        var popped = CompletableFuture.supplyAsync(() -> a.blpop(5, "queue"));
        Thread.sleep(1000);
        b.rpush("queue", "job");
        assert List.of("queue", "job").equals(popped.get()) : "a closed connection took the job";
      }
    }

    private static void abandonAPop() throws InterruptedException {
      Jedis leaving = new Jedis("n1", 6379);
      var abandoned = CompletableFuture.supplyAsync(() -> leaving.blpop(0, "queue"));
      Thread.sleep(100);
      leaving.getConnection().disconnect();
      abandoned.exceptionally(e -> null).join();
    }
  }

  public record WithScripts(List<String> servers) implements FinalCheck<Object, Object> {
    @Override
    public void check(List<HistoryEntry<Object, Object>> history) {
      try (Jedis redis = new Jedis("n1", 6379)) {
        fails(() -> redis.eval("return typo"));
        fails(() -> redis.eval("local missing = nil return missing.field"));
        fails(() -> redis.eval("return struct.pack('I', 1)"));
        fails(() -> redis.evalsha("0".repeat(40)));
        fails(() -> redis.evalsha(redis.scriptLoad("return redis.setresp(2)")));
      }
    }

    private static void fails(Runnable request) {
      try {
        request.run();
      } catch (JedisDataException expected) {
        return;
      }
      throw new AssertionError("the script ran");
    }
  }

  public record WithLettuce(List<String> servers) implements FinalCheck<Object, Object> {
    @Override
    public void check(List<HistoryEntry<Object, Object>> history) throws Exception {
      RedisCommands<String, String> redis = RedisClient.create("redis://n1").connect().sync();
      redis.set("key", "value", SetArgs.Builder.ex(10));
      assert redis.get("key").equals("value");
      Thread.sleep(10_000);
      assert redis.get("key") == null;
    }
  }
}
