package dev.faultline.calibration;

import dev.faultline.protocols.balancer.calls.RetryThrottle;
import dev.faultline.protocols.detector.PhiAccrual;
import dev.faultline.protocols.detector.PhiSettings;
import java.time.Duration;
import java.util.List;

/** What retries cost, when they stop, and when silence is taken for a failure. */
final class FailureFigures {
  private static final long MILLI = 1_000_000;

  private FailureFigures() {}

  static List<Figure> all() {
    return List.of(
        attempts(10),
        attempts(50),
        attempts(90),
        new Figure(
            "throttle, 10 tokens",
            "failures that stop retries",
            "tokens/2",
            5,
            0,
            FailureFigures::failuresUntilThrottled),
        new Figure(
            "phi accrual, μ = 1000ms, σ = 100ms",
            "ms until φ = 8",
            "μ + 5.612σ",
            1561.2,
            0.5,
            FailureFigures::silenceUntilSuspected));
  }

  private static Figure attempts(int percent) {
    double failing = percent / 100.0;
    double expected = (1 - Math.pow(failing, 3)) / (1 - failing);
    Rig rig =
        new Rig(
            1,
            1,
            0.2,
            2000,
            List.of(
                "measure.from=0s",
                "system.config.clients.retries.attempts=3",
                "system.config.errors.s1=" + percent + "%"));
    return new Figure(
        "k = 3 attempts, p = " + failing,
        "attempts for a request",
        "(1−p^k)/(1−p)",
        expected,
        0.02 * expected,
        () ->
            Estimate.of(
                rig.run(),
                run ->
                    (double) Experiments.requests(run).begun() / run.traffic().outcomes().total()));
  }

  private static Estimate failuresUntilThrottled() {
    RetryThrottle throttle = new RetryThrottle(new RetryThrottle.Settings(10, 0.1));
    int failures = 0;
    for (; failures < 10 && throttle.allowsRetry(); failures++) {
      throttle.failed();
    }
    return Estimate.exactly(failures);
  }

  private static Estimate silenceUntilSuspected() {
    PhiAccrual detector =
        new PhiAccrual(
            new PhiSettings(8, 100, Duration.ofMillis(1), Duration.ZERO),
            Duration.ofSeconds(1),
            Duration.ofMinutes(1),
            0);
    long now = 0;
    for (int beat = 0; beat < 100; beat++) {
      now += (beat % 2 == 0 ? 900 : 1100) * MILLI;
      detector.heard(now);
    }
    return Estimate.exactly((double) (detector.deadline() - now) / MILLI);
  }
}
