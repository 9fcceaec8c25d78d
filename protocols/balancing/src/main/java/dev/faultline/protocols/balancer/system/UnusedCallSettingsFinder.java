package dev.faultline.protocols.balancer.system;

import static dev.faultline.simulation.InactiveSetting.unless;

import dev.faultline.protocols.balancer.Route;
import dev.faultline.protocols.balancer.calls.CallSettings;
import dev.faultline.protocols.balancer.calls.HedgingPolicy;
import dev.faultline.protocols.balancer.calls.RetryPolicy;
import dev.faultline.simulation.InactiveSetting;
import dev.faultline.simulation.RunSettings;
import dev.faultline.values.Durations;
import dev.faultline.work.QueuePolicy;
import dev.faultline.workload.WorkloadSettings;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds the settings of {@code clients} or {@code balancers} that have no effect.
 *
 * @param timeLeft the maximum time that a request has on this hop; empty without a workload
 */
record UnusedCallSettingsFinder(
    String path, CallSettings calls, Route hop, Optional<Duration> timeLeft) {
  static Stream<InactiveSetting> of(Route route, RunSettings run) {
    CallSettings clients = route.config().clientCalls();
    Optional<Duration> whole = run.workload().map(WorkloadSettings::timeout);
    Optional<Duration> propagated =
        whole.map(
            time -> Duration.ofNanos(clients.toldNanos(clients.patienceNanos(time.toNanos()))));
    return Stream.of(
            new UnusedCallSettingsFinder("clients.", clients, route.ofClients(), whole),
            new UnusedCallSettingsFinder(
                "balancers.", route.config().balancerCalls(), route, propagated))
        .flatMap(UnusedCallSettingsFinder::all);
  }

  private Stream<InactiveSetting> all() {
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
            checkBelowDeadline("hedging.after", calls.hedging().map(HedgingPolicy::after)),
            checkDeadlines())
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
        unless(hop.hosts().size() > 1, "several hosts to pick from", path + "retries.host"));
  }

  private Stream<InactiveSetting> checkBelowDeadline(String setting, Optional<Duration> wait) {
    return timeLeft.filter(time -> wait.isPresent() && wait.get().compareTo(time) >= 0).stream()
        .map(time ->
            new InactiveSetting(
                path + setting, "a value below the deadline of " + Durations.format(time)));
  }

  private Stream<InactiveSetting> checkDeadlines() {
    boolean toBalancers = hop.hosts().equals(hop.balancers());
    if (toBalancers || hop.config().queuePolicy() == QueuePolicy.DROP_EXPIRED) {
      return unless(
          calls.propagateDeadline(), path + "propagateDeadline: true", path + "deadlineMargin");
    }
    return Stream.of("propagateDeadline", "deadlineMargin")
        .map(key -> new InactiveSetting(path + key, "queuePolicy: drop-expired"));
  }
}
