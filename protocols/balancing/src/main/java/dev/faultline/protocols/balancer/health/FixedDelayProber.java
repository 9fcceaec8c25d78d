package dev.faultline.protocols.balancer.health;

import dev.faultline.node.Context;
import dev.faultline.node.Timer;
import dev.faultline.node.TimerPhase;
import dev.faultline.protocols.balancer.health.HealthMessage.Probe;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.function.Consumer;

/**
 * Probes each host one interval after its last probe has ended, so a silent host is probed less
 * often. Source: Envoy, {@code health_checker_base_impl.cc}.
 */
final class FixedDelayProber implements HealthProber {
  private final Context<HealthMessage> context;
  private final CheckSettings settings;
  private final Consumer<NodeId> timedOut;
  private final SequencedMap<NodeId, Session> sessions = new LinkedHashMap<>();

  FixedDelayProber(
      Context<HealthMessage> context,
      CheckSettings settings,
      List<NodeId> hosts,
      Consumer<NodeId> timedOut) {
    this.context = context;
    this.settings = settings;
    this.timedOut = timedOut;
    hosts.forEach(host -> sessions.put(host, new Session(host)));
  }

  @Override
  public void start() {
    // A random first round ensures that replies to an earlier incarnation are ignored.
    long round = context.random().nextInt(Integer.MAX_VALUE);
    Duration phase = TimerPhase.firstDelay(context, settings.interval());
    for (Session session : sessions.values()) {
      session.round = round;
      session.nextDelay = phase;
      session.probe();
    }
  }

  @Override
  public boolean end(NodeId host, long round) {
    Session session = sessions.get(host);
    if (session == null || !session.isOpen || session.round != round) {
      return false;
    }
    session.close();
    return true;
  }

  private final class Session {
    private final NodeId host;
    private final Timer interval = context.timer("health check", this::probe);
    private final Timer timeout = context.timer("health check timeout", this::expire);
    private Duration nextDelay = settings.interval();
    private long round;
    private boolean isOpen;

    Session(NodeId host) {
      this.host = host;
    }

    void probe() {
      isOpen = true;
      context.send(host, new Probe(++round));
      timeout.restart(settings.effectiveTimeout());
    }

    void expire() {
      close();
      timedOut.accept(host);
    }

    void close() {
      isOpen = false;
      timeout.cancel();
      interval.restart(nextDelay);
      nextDelay = settings.interval();
    }
  }
}
