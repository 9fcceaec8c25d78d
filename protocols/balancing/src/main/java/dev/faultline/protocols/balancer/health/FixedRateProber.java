package dev.faultline.protocols.balancer.health;

import dev.faultline.node.Context;
import dev.faultline.node.Timer;
import dev.faultline.node.TimerPhase;
import dev.faultline.protocols.balancer.health.HealthMessage.Probe;
import dev.faultline.values.NodeId;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/** Probes all hosts together once per interval, so two timers serve them all. */
final class FixedRateProber implements Prober {
  private final Context<HealthMessage> context;
  private final CheckSettings settings;
  private final List<NodeId> hosts;
  private final Consumer<NodeId> timedOut;
  private final Timer interval;
  private final Timer timeout;

  /** Never iterated. */
  private final Set<NodeId> awaited = new HashSet<>();

  private long round;

  /** The second round may begin before the first times out, which then counts against nobody. */
  private boolean opening;

  FixedRateProber(
      Context<HealthMessage> context,
      CheckSettings settings,
      List<NodeId> hosts,
      Consumer<NodeId> timedOut) {
    this.context = context;
    this.settings = settings;
    this.hosts = hosts;
    this.timedOut = timedOut;
    this.interval = context.timer("health check", this::probe);
    this.timeout = context.timer("health check timeout", this::endRound);
  }

  @Override
  public void start() {
    // Answers to an earlier incarnation must not count.
    round = context.random().nextInt(Integer.MAX_VALUE);
    probe();
    if (TimerPhase.isDrawn(context)) {
      opening = true;
      interval.restart(TimerPhase.firstDelay(context, settings.interval()));
      return;
    }
    // Nodes that start together do not go on in step.
    long intervalNanos = settings.interval().toNanos();
    long leastNanos = Math.min(settings.patience().toNanos(), intervalNanos);
    interval.restart(context.random().nextLong(leastNanos, intervalNanos + 1));
  }

  @Override
  public boolean end(NodeId host, long answered) {
    return answered == round && awaited.remove(host);
  }

  private void probe() {
    if (timeout.isRunning() && !opening) {
      endRound(); // it is as long as the interval
    }
    opening = false;
    Probe probe = new Probe(++round);
    for (NodeId host : hosts) {
      awaited.add(host);
      context.send(host, probe);
    }
    timeout.restart(settings.patience());
    interval.restart(settings.interval());
  }

  private void endRound() {
    for (NodeId host : hosts) {
      if (awaited.remove(host)) {
        timedOut.accept(host);
      }
    }
  }
}
