package dev.faultline.protocols.balancer.health;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.faultline.protocols.balancer.BalancerRules;
import dev.faultline.protocols.balancer.Configs;
import dev.faultline.protocols.balancer.UpstreamPool;
import dev.faultline.protocols.balancer.policy.Host;
import dev.faultline.protocols.balancer.policy.Status;
import dev.faultline.testkit.FakeContext;
import dev.faultline.trace.Level;
import dev.faultline.values.Capacity;
import dev.faultline.values.NodeId;
import dev.faultline.values.Share;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class OutlierDetectorTest {
  private static final String FIVE = "-----";

  private static HealthSettings settings(
      double maxShare, Capacity maxFails, Optional<SlowStartSettings> slowStart) {
    OutlierSettings usual = OutlierSettings.DEFAULT;
    OutlierSettings outliers =
        new OutlierSettings(
            usual.consecutiveErrors(),
            maxFails,
            usual.successRate(),
            usual.interval(),
            usual.baseEjectionTime(),
            Duration.ofSeconds(70),
            new Share(maxShare));
    return new HealthSettings(
        Optional.empty(),
        Optional.of(outliers),
        Share.NONE,
        slowStart,
        Optional.empty(),
        Optional.empty());
  }

  private static Fleet fleet(int size, double maxShare) {
    return new Fleet(size, settings(maxShare, Capacity.UNLIMITED, Optional.empty()));
  }

  @Test
  void aSuccessEndsARowOfErrors() {
    Fleet fleet = fleet(2, 0.5);
    assertThat(fleet.served(0, "----+----").offered()).isEqualTo("++");
    assertThat(fleet.served(0, "-").offered()).isEqualTo("-+");
  }

  @Test
  void aHostThatLeavesLosesItsHistoryAndItsPlaceAmongTheEjected() {
    UpstreamPool pool = new UpstreamPool(new BalancerRules());
    Host leaving = pool.host(NodeId.of("s1"));
    Host staying = pool.host(NodeId.of("s2"));
    OutlierDetector detector =
        new OutlierDetector(
            new FakeContext<>("b1"),
            OutlierSettings.DEFAULT,
            OutlierDetector.Limits.OF_BALANCER,
            (host, isEjected) -> {});
    detector.setHosts(List.of(leaving, staying));
    fail(detector, leaving, 5);
    fail(detector, staying, 4);
    assertThat(detector.isEjected(leaving)).isTrue();

    detector.setHosts(List.of(staying, pool.host(NodeId.of("s3"))));
    fail(detector, leaving, 5);
    fail(detector, staying, 1);

    assertThat(detector.isEjected(leaving)).isFalse();
    assertThat(detector.isEjected(staying)).isTrue();
  }

  private static void fail(OutlierDetector detector, Host host, int times) {
    for (int i = 0; i < times; i++) {
      detector.ended(host, Status.ERROR, 0);
    }
  }

  @Test
  void maxFailsCountsWithinAnInterval() {
    Fleet fleet = new Fleet(2, settings(0.5, new Capacity(3), Optional.empty()));
    assertThat(fleet.served(0, "-+-+").after(10).served(0, "-+-+").offered()).isEqualTo("++");
    assertThat(fleet.served(0, "-").offered()).isEqualTo("-+");
  }

  @Test
  void ejectionsGrowToTheirLimitAndShrinkWhileTheHostIsWell() {
    Fleet fleet = fleet(2, 0.5);
    for (int seconds : new int[] {30, 60, 70, 70}) {
      assertThat(fleet.served(0, FIVE).after(seconds - 1).offered()).isEqualTo("-+");
      assertThat(fleet.after(1).offered()).isEqualTo("++");
    }
    assertThat(fleet.after(30).served(0, FIVE).after(30).offered()).isEqualTo("++");
  }

  @ParameterizedTest
  @CsvSource({"0, +++++", "0.1, -++++", "0.59, --+++", "0.6, ---++", "0.9, +"})
  void theMaximumShareHolds(double share, String expected) {
    Fleet fleet = fleet(expected.length(), share);
    fleet.hosts.forEach(host -> fleet.served(host.index(), FIVE));
    assertThat(fleet.offered()).isEqualTo(expected);
  }

  /** One of five that differs is two standard deviations from the mean. */
  @ParameterizedTest
  @CsvSource({"++, 50, -++++", "++, 49, +++++", "+-, 50, +++++"})
  void aSuccessRateIsComparedWithEnoughOthers(String others, int times, String expected) {
    Fleet fleet = fleet(5, 0.5).served(0, "+-".repeat(50));
    IntStream.range(1, 5).forEach(host -> fleet.served(host, others.repeat(times)));
    assertThat(fleet.after(10).offered()).isEqualTo(expected);
  }

  @ParameterizedTest
  @ValueSource(doubles = {1, 2})
  void aHostThatReturnsGainsKeysAndLosesNone(double aggression) {
    SlowStartSettings slowStart =
        new SlowStartSettings(Duration.ofSeconds(10), aggression, new Share(0.3));
    Fleet fleet =
        new Fleet(2, settings(0.5, Capacity.UNLIMITED, Optional.of(slowStart)), true)
            .served(0, FIVE)
            .after(30);
    Set<Integer> before = Set.of();
    for (int second = 0; second <= 10; second += 2) {
      Set<Integer> keys =
          IntStream.range(0, 4000)
              .filter(key -> fleet.offer(key).size() == 2)
              .boxed()
              .collect(Collectors.toSet());
      assertThat(keys.size() / 4000.0)
          .isCloseTo(Math.max(0.3, StrictMath.pow(second / 10.0, 1 / aggression)), within(0.05));
      assertThat(keys.containsAll(before)).isTrue();
      before = keys;
      fleet.after(2);
    }
  }

  private static Fleet fleet(int size, String outliers) {
    return new Fleet(size, Configs.health("panicThreshold: 0%, outliers: { " + outliers + " }"));
  }

  @ParameterizedTest
  @CsvSource({"'maxFails: 5, consecutiveErrors: unlimited', ++", "consecutiveErrors: 5, -+"})
  void onlyAnEjectionForMaxFailsEndsBetweenIntervals(String cause, String afterItsTime) {
    Fleet fleet = fleet(2, cause).after(3).served(0, FIVE);

    assertThat(fleet.after(29).offered()).isEqualTo("-+");
    assertThat(fleet.after(1).offered()).isEqualTo(afterItsTime);
    assertThat(fleet.after(7).offered()).isEqualTo("++");
  }

  @Test
  void anEjectionThatEndsWithAnIntervalEndsOnce() {
    Fleet fleet = fleet(2, "maxFails: 1").served(0, "-").after(40);

    assertThat(fleet.context.facts())
        .filteredOn(fact -> !(fact instanceof Level))
        .containsExactly(
            new HealthFact.Watching(2),
            new HealthFact.Ejected(NodeId.of("s1"), 30_000_000_000L, "too many failures"),
            new HealthFact.Readmitted(NodeId.of("s1")));
  }

  @Test
  void aRowOfErrorsOutlastsAnInterval() {
    assertThat(fleet(2, 0.5).served(0, "----").after(10).served(0, "-").offered()).isEqualTo("-+");
  }

  @Test
  void ejectionsAtTheirLimitAreNotCountedAndEachIntervalInServiceForgivesOne() {
    Fleet fleet = fleet(2, "maxEjectionTime: 60s");
    IntStream.of(30, 60, 60).forEach(seconds -> fleet.served(0, FIVE).after(seconds));
    fleet.after(20).served(0, FIVE).after(30 + 10).served(0, FIVE).after(30);
    fleet.served(0, FIVE).after(60 + 10).served(0, FIVE);

    assertThat(fleet.context.facts())
        .filteredOn(HealthFact.Ejected.class::isInstance)
        .map(fact -> ((HealthFact.Ejected) fact).forNanos() / 1_000_000_000)
        .containsExactly(30L, 60L, 60L, 30L, 30L, 60L, 60L);
  }

  /** The rates 50%, 100% and 100% have a mean of 83.3% and a standard deviation of 23.6%. */
  @ParameterizedTest
  @CsvSource({"1.4, -++", "1.42, +++"})
  void aSuccessRateMustBeSoManyStandardDeviationsBelowTheMean(double factor, String expected) {
    Fleet fleet =
        fleet(3, "successRate: { requestVolume: 4, minimumHosts: 3, stdevFactor: " + factor + " }");

    assertThat(fleet.served(0, "+-+-").served(1, "++++").served(2, "+++++").after(10).offered())
        .isEqualTo(expected);
  }

  /** A request is served (+), gets an error (e), or is rejected (r). */
  @ParameterizedTest
  @CsvSource({"rr, 0.5, true", "r+r, 0.5, false", "rer, 0.5, false", "rr, 0.49, false"})
  void gatewayErrorsInARowEjectWithinAStrictMaximumShare(
      String story, double maxShare, boolean isEjected) {
    FakeContext<Object> context = new FakeContext<>("b1");
    List<Host> hosts = Fleet.hosts(2);
    OutlierDetector detector =
        new OutlierDetector(
            context,
            settings(maxShare, Capacity.UNLIMITED, Optional.empty()).outliers().orElseThrow(),
            new OutlierDetector.Limits(new Capacity(2), /* alwaysEjectsOneHost= */ false),
            (host, ejected) -> {});
    detector.setHosts(hosts);
    Map<Character, Status> statuses =
        Map.of('+', Status.OK, 'e', Status.ERROR, 'r', Status.REJECTED);
    for (char step : story.toCharArray()) {
      detector.ended(hosts.getFirst(), statuses.get(step), 0);
    }

    assertThat(detector.isEjected(hosts.getFirst())).isEqualTo(isEjected);
  }

  @Test
  void aHostThatLeavesIsNotReadmittedAndFreesOnlyItsOwnEjection() {
    FakeContext<Object> context = new FakeContext<>("b1");
    List<Host> hosts = Fleet.hosts(4);
    OutlierDetector detector =
        new OutlierDetector(
            context,
            settings(0.1, new Capacity(1), Optional.empty()).outliers().orElseThrow(),
            OutlierDetector.Limits.OF_BALANCER,
            (host, isEjected) -> {});
    detector.setHosts(hosts);
    hosts.forEach(host -> fail(detector, host, 1));
    detector.setHosts(hosts.subList(0, 3));
    fail(detector, hosts.get(1), 1);
    assertThat(hosts).filteredOn(detector::isEjected).containsExactly(hosts.getFirst());

    detector.setHosts(hosts.subList(1, 3));
    context.runFor(Duration.ofMinutes(1));
    assertThat(context.facts()).noneMatch(HealthFact.Readmitted.class::isInstance);
  }
}
