package dev.faultline.protocols.balancer.system;

import static dev.faultline.simulation.InactiveSetting.unless;

import dev.faultline.protocols.balancer.Route;
import dev.faultline.protocols.balancer.calls.CallSettings;
import dev.faultline.protocols.balancer.calls.UnusedRetrySettingsFinder;
import dev.faultline.simulation.InactiveSetting;
import dev.faultline.simulation.RunSettings;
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
            time -> Duration.ofNanos(clients.toldNanos(clients.timeoutNanos(time.toNanos()))));
    return Stream.of(
            new UnusedCallSettingsFinder("clients.", clients, route.ofClients(), whole),
            new UnusedCallSettingsFinder(
                "balancers.", route.config().balancerCalls(), route, propagated))
        .flatMap(UnusedCallSettingsFinder::all);
  }

  private Stream<InactiveSetting> all() {
    return Stream.concat(
        new UnusedRetrySettingsFinder(path, calls, hop.hosts().size() > 1, timeLeft).all(),
        checkDeadlines());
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
