package dev.faultline.protocols.cache;

import static dev.faultline.protocols.cache.TextStore.id;
import static dev.faultline.protocols.cache.TextStore.value;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.faultline.protocols.cache.CacheMessage.CacheGet;
import dev.faultline.protocols.cache.CacheMessage.CacheHit;
import dev.faultline.protocols.cache.CacheMessage.CacheMiss;
import dev.faultline.protocols.cache.CacheMessage.CacheSet;
import dev.faultline.protocols.cache.CacheMessage.CacheWait;
import dev.faultline.testkit.ConfigOverrides;
import dev.faultline.testkit.FakeContext;
import dev.faultline.values.Capacity;
import dev.faultline.values.NodeId;
import dev.faultline.values.Share;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CacheServerTest {
  private static final NodeId CLIENT = NodeId.of("c1");
  private final FakeContext<CacheMessage> context = new FakeContext<>("m1");
  private CacheServer server;

  private void start(String setting, Object value) {
    start(ConfigOverrides.with(CacheConfig.DEFAULT, setting, value));
  }

  private void start(CacheConfig config) {
    server =
        new CacheServer(
            context,
            new CacheSetup(
                config, new CacheSafetyRules(), new TextStore(), List.of(context.self())),
            false);
    server.start();
  }

  private CacheMessage get(String key) {
    context.facts().clear();
    server.receive(CLIENT, new CacheGet(0, id(1), key));
    return context.takeSent().getLast().message();
  }

  private void refill(String key, CacheMessage miss) {
    server.receive(CLIENT, new CacheSet(0, key, value("a", 1), ((CacheMiss) miss).lease()));
  }

  @Test
  void evictsTheLeastRecentlyUsedEntry() {
    start("capacity", new Capacity(2));
    refill("k1", get("k1"));
    refill("k2", get("k2"));
    get("k1");
    refill("k3", get("k3"));
    assertThat(Stream.of("k1", "k2", "k3").filter(key -> get(key) instanceof CacheHit))
        .containsExactly("k1", "k3");
  }

  @ParameterizedTest
  @CsvSource({"0, 59, 1000", "0, 60, 0", "0.5, 30, 1000", "0.5, 45, 500", "0.5, 60, 0"})
  void jitterSpreadsExpiryBelowTheTtl(double jitter, int seconds, long live) {
    start("ttlJitter", new Share(jitter));
    List<String> keys = IntStream.range(0, 1_000).mapToObj(i -> "k" + i).toList();
    keys.forEach(key -> refill(key, get(key)));
    context.pass(Duration.ofSeconds(seconds));
    assertThat(keys.stream().filter(key -> get(key) instanceof CacheHit).count())
        .isCloseTo(live, within(50L));
  }

  @Test
  void aLeasePassesToAnotherClientAfterItsInterval() {
    start("leases", Optional.of(CacheConfig.Leases.DEFAULT));
    CacheMessage first = get("k1");
    context.pass(Duration.ofMillis(9_999));
    assertThat(get("k1")).isInstanceOf(CacheWait.class);
    context.pass(Duration.ofMillis(1));
    CacheMessage second = get("k1");
    refill("k1", first);
    assertThat(get("k1")).isInstanceOf(CacheWait.class);
    refill("k1", second);
    assertThat(get("k1")).isInstanceOf(CacheHit.class);
  }

  /** Requests are a Poisson process, and a recomputation takes a second. */
  @Tag("system")
  @ParameterizedTest
  @CsvSource({"1, 30, 3000, 0.05", "2, 30, 3000, 0.05", "1, 1000, 500, 0.12"})
  void earlyRecomputationGivesTheSameStampedeAtAnyRate(
      double beta, int rate, int expiries, double tolerance) {
    start("earlyRecomputation", Optional.of(new CacheConfig.EarlyRecomputation(beta)));
    SplittableRandom arrivals = new SplittableRandom(1);
    // Until then, a hundredth of an early recomputation is expected.
    Duration quiet =
        CacheConfig.DEFAULT.ttl().minusMillis((long) (1_000 * beta * Math.log(100 * beta * rate)));
    long recomputations = 0;
    for (int expiry = 0; expiry < expiries; expiry++) {
      refill("k1", new CacheMiss(0, Optional.empty()));
      context.pass(quiet);
      long refilled = Long.MAX_VALUE;
      while (context.nanoTime() < refilled) {
        if (get("k1") instanceof CacheMiss) {
          recomputations++;
          refilled = Math.min(refilled, context.nanoTime() + 1_000_000_000);
        }
        context.pass(Duration.ofNanos((long) (1e9 * arrivals.nextExponential() / rate)));
      }
    }
    double expected = Math.exp(1 / beta);
    assertThat((double) recomputations / expiries)
        .isCloseTo(expected, within(expected * tolerance));
  }
}
