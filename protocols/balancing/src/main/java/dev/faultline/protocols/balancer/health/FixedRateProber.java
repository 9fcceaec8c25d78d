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
final class FixedRateProber implements HealthProber {
  private final Context<HealthMessage> context;
  private final CheckSettings settings;
  private final List<NodeId> hosts;
  private final Consumer<NodeId> timedOut;
  private final Timer interval;
  private final Timer timeout;

  /** The hosts with an open probe; never iterated. */
  private final Set<NodeId> awaited = new HashSet<>();

  private long round;

  /** Set during the first round, which may end early; its unanswered probes do not fail. */
  private boolean isFirstRound;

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
    // A random first round ensures that replies to an earlier incarnation are ignored.
    round = context.random().nextInt(Integer.MAX_VALUE);
    probe();
    isFirstRound = true;
    interval.restart(TimerPhase.firstDelay(context, settings.interval()));
  }

  @Override
  public boolean end(NodeId host, long answered) {
    return answered == round && awaited.remove(host);
  }

  private void probe() {
    if (timeout.isRunning() && !isFirstRound) {
      endRound(); // the timeout equals the interval
    }
    isFirstRound = false;
    Probe probe = new Probe(++round);
    for (NodeId host : hosts) {
      awaited.add(host);
      context.send(host, probe);
    }
    timeout.restart(settings.effectiveTimeout());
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
