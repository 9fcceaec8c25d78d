package dev.faultline.protocols.balancer.calls;

import static dev.faultline.simulation.InactiveSetting.unless;

import dev.faultline.simulation.InactiveSetting;
import dev.faultline.values.Durations;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds the settings for the attempts on one hop that have no effect.
 *
 * @param path the prefix of the settings' names
 * @param hasSeveralHosts whether an attempt can go to more than one host
 * @param timeLeft the maximum time that a request has on this hop, if known
 */
public record UnusedRetrySettingsFinder(
    String path, CallSettings calls, boolean hasSeveralHosts, Optional<Duration> timeLeft) {

  public Stream<InactiveSetting> all() {
    boolean repeats =
        calls.retries().filter(its -> its.attempts() > 1).isPresent()
            || calls.hedging().filter(its -> its.attempts() > 1).isPresent();
    String needsRepeats = path + "retries or " + path + "hedging of several attempts";
    return Stream.of(
            unless(repeats || calls.budget().isEmpty(), needsRepeats, path + "budget"),
            unless(repeats || calls.throttle().isEmpty(), needsRepeats, path + "throttle"),
            unless(repeats, "attempts above 1", path + "hedging.after"),
            calls.retries().stream().flatMap(this::checkRetries),
            checkBelowDeadline("attemptTimeout", calls.attemptTimeout()),
            checkBelowDeadline("hedging.after", calls.hedging().map(HedgingPolicy::after)))
        .flatMap(each -> each);
  }

  private Stream<InactiveSetting> checkRetries(RetryPolicy retries) {
    if (retries.attempts() == 1) {
      return Stream.of("on", "backoff", "jitter", "maxConcurrent", "host")
          .map(key ->
              new InactiveSetting(
                  path + "retries." + key, "attempts above 1; the first attempt counts too"));
    }
    return Stream.concat(
        unless(retries.backoff().max().isPositive(), "a backoff above 0s", path + "retries.jitter"),
        unless(hasSeveralHosts, "several hosts to pick from", path + "retries.host"));
  }

  private Stream<InactiveSetting> checkBelowDeadline(String setting, Optional<Duration> wait) {
    return timeLeft.filter(time -> wait.isPresent() && wait.get().compareTo(time) >= 0).stream()
        .map(time ->
            new InactiveSetting(
                path + setting, "a value below the deadline of " + Durations.format(time)));
  }
}
