package dev.faultline.protocols.balancer.scenarios;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import dev.faultline.check.Violation;
import dev.faultline.protocols.balancer.policy.StandardPolicy;
import dev.faultline.simulation.RunResult;
import dev.faultline.work.ServerLoad;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Each story passes in the library. Here it fails without what it is about. */
class OverloadStoriesTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          retries-hide-errors | balancers={}                        | availability
          hedged-requests     | balancers={}                        | latency.p99
          circuit-breaker     | balancers={ attemptTimeout: 300ms } | liveness
          load-shedding       | shedding={ background: unlimited }  | availability
          """)
  void theCureMakesTheDifference(String story, String without, String check) {
    assertThat(Runs.run(story, "system.config." + without).violations())
        .map(Violation::check)
        .anyMatch(name -> name.startsWith(check));
  }

  @ParameterizedTest
  @EnumSource(StandardPolicy.class)
  void underEveryPolicyARetryGoesElsewhere(StandardPolicy policy) {
    RunResult result =
        Runs.run(
            "retries-hide-errors",
            Runs.policy(policy.word()),
            "duration=3s",
            "system.config.workers=8",
            "workload.clients=40");

    assertThat(result.violations()).isEmpty();
    assertThat(Runs.failedShare(result)).isZero();
  }

  @Test
  void aThrottleKeepsTheRetriesOfTwoHopsFromMultiplying() {
    RunResult free =
        Runs.run(
            "retry-throttling",
            "system.config.clients.throttle=false",
            "system.config.balancers.throttle=false");

    assertThat(attemptsPerRequest(free))
        .isCloseTo((1 - Math.pow(0.9, 3 * 3)) / (1 - 0.9), withinPercentage(5));
    assertThat(attemptsPerRequest(Runs.run("retry-throttling"))).isLessThan(1.05);
  }

  private static double attemptsPerRequest(RunResult result) {
    return (double) ServerLoad.together("all", result.readings().servers()).requests().arrived()
        / result.availability().due();
  }

  @Test
  void requestsAndAnswersTakeTheirTimeOnBothHopsOfANarrowNetwork() {
    String rare = "workload.rate=2/s";
    String narrow = "network.bandwidth=1MB/s";

    RunResult large =
        Runs.run("calm", rare, narrow, "system.config.bytes={ request: 1000, answer: 4000 }");

    assertThat(Runs.meanMillis(large) - Runs.meanMillis(Runs.run("calm", rare, narrow)))
        .isCloseTo(2 * (1 + 4), withinPercentage(5));
  }

  @Test
  void theStormTriplesTheLoadForGood() {
    RunResult result = Runs.run("retry-storm", "measure.from=25s", "recovery=false");

    assertThat(result.availability().succeeded()).isZero();
    assertThat(attemptsPerRequest(result)).isBetween(2.9, 3.1);
  }
}
