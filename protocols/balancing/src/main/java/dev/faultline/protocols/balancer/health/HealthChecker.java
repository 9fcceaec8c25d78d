package dev.faultline.protocols.balancer.health;

import dev.faultline.node.Context;
import dev.faultline.protocols.balancer.health.HealthFact.FoundDraining;
import dev.faultline.protocols.balancer.health.HealthFact.FoundHealthy;
import dev.faultline.protocols.balancer.health.HealthFact.FoundUnhealthy;
import dev.faultline.protocols.balancer.health.HealthMessage.ProbeFailed;
import dev.faultline.protocols.balancer.health.HealthMessage.ProbeReply;
import dev.faultline.protocols.balancer.health.HostHealth.Reason;
import dev.faultline.protocols.balancer.policy.Host;
import dev.faultline.values.NodeId;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.SequencedMap;

/** Active health checks: turns the results of probes into health, with Envoy's thresholds. */
final class HealthChecker {
  private final Context<HealthMessage> context;
  private final CheckSettings settings;
  private final Prober prober;
  private final SequencedMap<NodeId, Checked> checked = new LinkedHashMap<>();

  /** Hosts, and where their health is kept. */
  record Group(List<Host> hosts, HostHealth health) {}

  private static final class Checked {
    private final Host host;
    private final HostHealth health;
    private long missedInARow;
    private long passedInARow;

    Checked(Host host, HostHealth health) {
      this.host = host;
      this.health = health;
    }
  }

  HealthChecker(Context<HealthMessage> context, CheckSettings settings, List<Group> groups) {
    this.context = context;
    this.settings = settings;
    for (Group group : groups) {
      group.hosts().forEach(host -> checked.put(host.id(), new Checked(host, group.health())));
    }
    this.prober =
        Prober.of(context, settings, List.copyOf(checked.keySet()), host -> missed(of(host)));
  }

  void start() {
    prober.start();
  }

  /** Takes the result of a probe, and ignores other messages and other hosts. */
  void receive(NodeId from, HealthMessage message) {
    if (message instanceof ProbeReply(long round, boolean draining) && prober.end(from, round)) {
      Checked its = of(from);
      its.missedInARow = 0;
      if (draining) {
        draining(its);
      } else {
        passed(its);
      }
    } else if (message instanceof ProbeFailed(long round) && prober.end(from, round)) {
      missed(of(from));
    }
  }

  private Checked of(NodeId host) {
    return Objects.requireNonNull(checked.get(host));
  }

  private void missed(Checked its) {
    its.passedInARow = 0;
    if (++its.missedInARow >= settings.unhealthyThreshold()
        && !its.health.is(its.host, Reason.UNHEALTHY)) {
      context.report(new FoundUnhealthy(its.host.id()));
      its.health.set(its.host, Reason.UNHEALTHY, true);
    }
  }

  /** As for a 503 in Envoy, no threshold applies. */
  private void draining(Checked its) {
    its.passedInARow = 0;
    if (!its.health.is(its.host, Reason.DRAINING)) {
      context.report(new FoundDraining(its.host.id()));
      its.health.set(its.host, Reason.DRAINING, true);
    }
  }

  private void passed(Checked its) {
    if (++its.passedInARow == settings.healthyThreshold()
        && (its.health.is(its.host, Reason.UNHEALTHY)
            || its.health.is(its.host, Reason.DRAINING))) {
      context.report(new FoundHealthy(its.host.id()));
      its.health.set(its.host, Reason.UNHEALTHY, false);
      its.health.set(its.host, Reason.DRAINING, false);
    }
  }
}
