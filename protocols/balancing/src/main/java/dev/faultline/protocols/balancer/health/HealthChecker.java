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
import java.util.function.Consumer;

/** Active health checking: derives host health from probe results, with Envoy's thresholds. */
final class HealthChecker {
  private final Context<HealthMessage> context;
  private final CheckSettings settings;
  private final HealthProber prober;
  private final SequencedMap<NodeId, ProbeState> checked = new LinkedHashMap<>();

  /** Hosts to probe, and the table in which their health is stored. */
  record Group(List<Host> hosts, HostHealth health) {}

  private static final class ProbeState {
    private final Host host;
    private final HostHealth health;
    private long consecutiveFailures;
    private long consecutiveSuccesses;

    ProbeState(Host host, HostHealth health) {
      this.host = host;
      this.health = health;
    }
  }

  HealthChecker(Context<HealthMessage> context, CheckSettings settings, List<Group> groups) {
    this.context = context;
    this.settings = settings;
    for (Group group : groups) {
      group.hosts().forEach(host -> checked.put(host.id(), new ProbeState(host, group.health())));
    }
    List<NodeId> hosts = List.copyOf(checked.keySet());
    Consumer<NodeId> timedOut = host -> onProbeFailed(of(host));
    this.prober =
        settings.fixedRate()
            ? new FixedRateProber(context, settings, hosts, timedOut)
            : new FixedDelayProber(context, settings, hosts, timedOut);
  }

  void start() {
    prober.start();
  }

  /** Handles a probe result, and ignores other messages and unknown hosts. */
  void receive(NodeId from, HealthMessage message) {
    if (message instanceof ProbeReply(long round, boolean draining) && prober.end(from, round)) {
      ProbeState state = of(from);
      state.consecutiveFailures = 0;
      if (draining) {
        draining(state);
      } else {
        onProbePassed(state);
      }
    } else if (message instanceof ProbeFailed(long round) && prober.end(from, round)) {
      onProbeFailed(of(from));
    }
  }

  private ProbeState of(NodeId host) {
    return Objects.requireNonNull(checked.get(host));
  }

  private void onProbeFailed(ProbeState state) {
    state.consecutiveSuccesses = 0;
    if (++state.consecutiveFailures >= settings.unhealthyThreshold()
        && !state.health.is(state.host, Reason.UNHEALTHY)) {
      context.report(new FoundUnhealthy(state.host.id()));
      state.health.set(state.host, Reason.UNHEALTHY, true);
    }
  }

  /** Marks a host as draining at once. As for a 503 in Envoy, no threshold applies. */
  private void draining(ProbeState state) {
    state.consecutiveSuccesses = 0;
    if (!state.health.is(state.host, Reason.DRAINING)) {
      context.report(new FoundDraining(state.host.id()));
      state.health.set(state.host, Reason.DRAINING, true);
    }
  }

  private void onProbePassed(ProbeState state) {
    if (++state.consecutiveSuccesses == settings.healthyThreshold()
        && (state.health.is(state.host, Reason.UNHEALTHY)
            || state.health.is(state.host, Reason.DRAINING))) {
      context.report(new FoundHealthy(state.host.id()));
      state.health.set(state.host, Reason.UNHEALTHY, false);
      state.health.set(state.host, Reason.DRAINING, false);
    }
  }
}
