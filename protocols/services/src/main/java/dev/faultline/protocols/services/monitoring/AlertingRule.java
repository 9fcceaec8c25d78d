package dev.faultline.protocols.services.monitoring;

import java.time.Duration;
import java.util.List;
import java.util.OptionalDouble;

/**
 * An alerting rule.
 *
 * @param service the name of a service, or {@code ingress}
 * @param burnRate the burn rate that its threshold stands for; empty unless it follows from an SLO
 */
record AlertingRule(
    String name,
    String service,
    Condition condition,
    Duration pendingFor,
    Duration keepFiringFor,
    boolean pages,
    OptionalDouble burnRate) {

  sealed interface Condition {}

  /** The sum of some counters exceeds a share of all requests in each of the windows. */
  record BadRequests(List<Integer> counters, List<Duration> windows, double above)
      implements Condition {}

  record TargetsDown(double above) implements Condition {}

  record UnavailableReplicas(int service, double above) implements Condition {}

  List<Duration> windows() {
    return condition instanceof BadRequests requests ? requests.windows() : List.of();
  }
}
