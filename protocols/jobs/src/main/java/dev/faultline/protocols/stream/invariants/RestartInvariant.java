package dev.faultline.protocols.stream.invariants;

import dev.faultline.check.Verdicts;
import dev.faultline.check.ViolationMessage;
import dev.faultline.protocols.stream.FailureCause;
import dev.faultline.protocols.stream.StreamFact.JobFailed;
import dev.faultline.protocols.stream.StreamFact.JobStarted;
import dev.faultline.protocols.stream.TimingFact.RestartDelayElapsed;
import dev.faultline.protocols.stream.config.FlinkConfig;
import dev.faultline.trace.Fact;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A failed job restarts as often and as soon as its restart strategy says. */
final class RestartInvariant extends JobManagerInvariant {
  private static final long ROUNDING_NANOS = 1_000;

  private int failures;
  private double backoff;
  private long restartedAt;
  private boolean mayStart = true;
  private @Nullable Delay delay;

  private record Delay(long since, double least, double most) {}

  RestartInvariant(FlinkConfig config) {
    super(
        "restart-strategy",
        "The restart delay decides how long output stops, and whether open transactions time out meanwhile.",
        config,
        List.of(JobFailed.class, RestartDelayElapsed.class, JobStarted.class));
  }

  @Override
  void reset() {
    failures = 0;
    mayStart = true;
    delay = null;
  }

  @Override
  void check(Fact fact, Verdicts verdicts) {
    switch (fact) {
      case JobFailed failed -> onFailure(failed, verdicts);
      case RestartDelayElapsed elapsed -> {
        require(
            delay != null && now - delay.since() >= delay.least() - ROUNDING_NANOS,
            verdicts,
            "the job restarted earlier than its restart strategy allows");
        delay = null;
        mayStart = true;
        restartedAt = now;
      }
      case JobStarted started -> {
        require(
            mayStart,
            verdicts,
            () ->
                ViolationMessage.of(
                    "execution attempt %d of the job started before a restart delay had elapsed",
                    started.attempt()));
        mayStart = false;
      }
      default -> {}
    }
  }

  private void onFailure(JobFailed failed, Verdicts verdicts) {
    failures++;
    mayStart = false;
    double fixed = (double) config.fixedDelay().toNanos();
    delay =
        failed.cause() == FailureCause.METADATA_LOST
            ? null
            : switch (config.restartStrategy()) {
              case NONE -> null;
              case FIXED_DELAY ->
                  failures > config.fixedDelayAttempts() ? null : new Delay(now, fixed, fixed);
              case EXPONENTIAL_DELAY -> nextBackoff();
            };
    require(
        failed.terminal() || delay != null,
        verdicts,
        "the job restarts after failure %d, although it has no restarts left",
        failures);
    require(
        !failed.terminal() || delay == null,
        verdicts,
        "the job ended after failure %d, although it has restarts left",
        failures);
  }

  private @Nullable Delay nextBackoff() {
    double initial = (double) config.initialBackoff().toNanos();
    double max = (double) config.maxBackoff().toNanos();
    boolean isFirst =
        failures == 1 || now - restartedAt >= config.resetBackoffThreshold().toNanos();
    failures = isFirst ? 1 : failures;
    if (failures > config.attemptsBeforeReset()) {
      return null;
    }
    backoff = isFirst ? initial : Math.min(max, backoff * config.backoffMultiplier());
    double jitter = backoff * config.jitterFactor();
    return new Delay(now, Math.max(initial, backoff - jitter), Math.min(max, backoff + jitter));
  }

  @Override
  void checkDueBefore(long time, Verdicts verdicts) {
    require(
        delay == null || time - delay.since() <= delay.most() + ROUNDING_NANOS,
        verdicts,
        () ->
            ViolationMessage.of(
                "the job has not restarted, although the longest delay of its restart strategy has passed"));
  }
}
