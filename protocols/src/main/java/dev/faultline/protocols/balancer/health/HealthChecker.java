package dev.faultline.protocols.balancer.health;

import dev.faultline.node.Context;
import dev.faultline.node.Timer;
import dev.faultline.node.TimerPhase;
import dev.faultline.protocols.balancer.health.HealthFact.FoundDraining;
import dev.faultline.protocols.balancer.health.HealthFact.FoundHealthy;
import dev.faultline.protocols.balancer.health.HealthFact.FoundUnhealthy;
import dev.faultline.protocols.balancer.health.HealthMessage.Probe;
import dev.faultline.protocols.balancer.health.HealthMessage.ProbeReply;
import dev.faultline.protocols.balancer.health.HostHealth.Reason;
import dev.faultline.protocols.balancer.policy.Host;
import dev.faultline.values.NodeId;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;

/**
 * Active health checks with Envoy's thresholds. All hosts are probed together, so two timers serve
 * them all.
 */
final class HealthChecker {
  private final Context<HealthMessage> context;
  private final CheckSettings settings;
  private final HostHealth health;
  private final SequencedMap<NodeId, Checked> checked = new LinkedHashMap<>();
  private final Timer interval;
  private final Timer timeout;
  private long round;

  /** The second round may begin before the first times out, which then counts against nobody. */
  private boolean opening;

  private static final class Checked {
    private final Host host;
    private boolean awaited;
    private long missedInARow;
    private long passedInARow;

    Checked(Host host) {
      this.host = host;
    }
  }

  HealthChecker(
      Context<HealthMessage> context, CheckSettings settings, List<Host> hosts, HostHealth health) {
    this.context = context;
    this.settings = settings;
    this.health = health;
    this.interval = context.timer("health check", this::probe);
    this.timeout = context.timer("health check timeout", this::endRound);
    hosts.forEach(host -> checked.put(host.id(), new Checked(host)));
  }

  /** Probes at once, for a node that has restarted knows nothing. */
  void start() {
    // Answers to an earlier life must not count.
    round = context.random().nextInt(Integer.MAX_VALUE);
    probe();
    if (TimerPhase.isDrawn(context)) {
      opening = true;
      interval.restart(TimerPhase.firstDelay(context, settings.interval()));
      return;
    }
    // Nodes that start together do not go on in step.
    interval.restart(
        context
            .random()
            .nextLong(settings.patience().toNanos(), settings.interval().toNanos() + 1));
  }

  private void probe() {
    if (timeout.isRunning() && !opening) {
      endRound(); // it is as long as the interval
    }
    opening = false;
    Probe probe = new Probe(++round);
    for (Checked each : checked.values()) {
      each.awaited = true;
      context.send(each.host.id(), probe);
    }
    timeout.restart(settings.patience());
    interval.restart(settings.interval());
  }

  private void endRound() {
    for (Checked each : checked.values()) {
      if (each.awaited) {
        each.awaited = false;
        missed(each);
      }
    }
  }

  void answered(NodeId from, ProbeReply reply) {
    Checked its = checked.get(from);
    if (its == null || !its.awaited || reply.round() != round) {
      return;
    }
    its.awaited = false;
    its.missedInARow = 0;
    if (reply.draining()) {
      draining(its);
    } else {
      passed(its);
    }
  }

  private void missed(Checked its) {
    its.passedInARow = 0;
    if (++its.missedInARow >= settings.unhealthyThreshold()
        && !health.is(its.host, Reason.UNHEALTHY)) {
      context.report(new FoundUnhealthy(its.host.id()));
      health.set(its.host, Reason.UNHEALTHY, true);
    }
  }

  /** As for a 503 in Envoy, no threshold applies. */
  private void draining(Checked its) {
    its.passedInARow = 0;
    if (!health.is(its.host, Reason.DRAINING)) {
      context.report(new FoundDraining(its.host.id()));
      health.set(its.host, Reason.DRAINING, true);
    }
  }

  private void passed(Checked its) {
    if (++its.passedInARow == settings.healthyThreshold()
        && (health.is(its.host, Reason.UNHEALTHY) || health.is(its.host, Reason.DRAINING))) {
      context.report(new FoundHealthy(its.host.id()));
      health.set(its.host, Reason.UNHEALTHY, false);
      health.set(its.host, Reason.DRAINING, false);
    }
  }
}
