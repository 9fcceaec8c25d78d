package dev.faultline.protocols.services.kubelet;

import dev.faultline.node.Context;
import dev.faultline.node.Timer;
import dev.faultline.node.TimerPhase;
import dev.faultline.protocols.services.ServicesMessage;
import dev.faultline.protocols.services.ServicesMessage.ProbeKind;
import dev.faultline.protocols.services.ServicesMessage.ProbeRequest;
import dev.faultline.protocols.services.ServicesMessage.ProbeResponse;
import dev.faultline.protocols.services.config.Probe;
import dev.faultline.values.NodeId;
import java.time.Duration;

/** One probe of one pod, after the kubelet's {@code prober/worker.go}. */
final class Prober {

  private final Context<ServicesMessage> context;
  private final NodeId pod;
  private final ProbeKind kind;
  private final Probe spec;
  private final Listener listener;
  private final Timer ticker;
  private final Timer timeout;
  private long earliestNanos;
  private boolean isEnabled;
  private boolean isTickPending;
  private boolean lastWasHealthy;

  /** How many results in a row were the same. A crash of the container does not reset it. */
  private int run;

  private long probes;

  interface Listener {
    /** Called whenever the latest results reach the success or the failure threshold. */
    void concluded(ProbeKind kind, boolean isHealthy);
  }

  Prober(
      Context<ServicesMessage> context, NodeId pod, ProbeKind kind, Probe spec, Listener listener) {
    this.context = context;
    this.pod = pod;
    this.kind = kind;
    this.spec = spec;
    this.listener = listener;
    this.ticker = context.timer("probe", this::tick);
    this.timeout = context.timer("probe timeout", () -> record(false));
  }

  /** Starts the ticker, whose phase then outlasts the restarts of the container. */
  void startTicker(boolean atRandomPhase) {
    Duration period = Duration.ofSeconds(spec.periodSeconds());
    ticker.restart(atRandomPhase ? TimerPhase.firstDelay(context, period) : period);
  }

  /** Lets the ticker probe a container that has been running for {@code ageNanos}. */
  void enable(long ageNanos) {
    isEnabled = true;
    earliestNanos =
        context.nanoTime() - ageNanos + Duration.ofSeconds(spec.initialDelaySeconds()).toNanos();
  }

  void disable() {
    isEnabled = false;
    isTickPending = false;
    timeout.cancel();
  }

  void stop() {
    disable();
    ticker.cancel();
  }

  /** Probes out of turn, and counts the period from now on. */
  void trigger() {
    if (isEnabled) {
      tick();
    }
  }

  private void tick() {
    ticker.restart(Duration.ofSeconds(spec.periodSeconds()));
    probe();
  }

  /** As with Go's tickers, one tick waits for a probe that takes longer than the period. */
  private void probe() {
    isTickPending = timeout.isRunning();
    if (isEnabled && !isTickPending && context.nanoTime() >= earliestNanos) {
      context.send(pod, new ProbeRequest(kind, ++probes));
      timeout.restart(Duration.ofSeconds(spec.timeoutSeconds()));
    }
  }

  void responded(ProbeResponse response) {
    if (response.number() == probes && timeout.isRunning()) {
      timeout.cancel();
      record(response.isHealthy());
    }
  }

  private void record(boolean isHealthy) {
    run = isHealthy == lastWasHealthy ? run + 1 : 1;
    lastWasHealthy = isHealthy;
    if (run >= (isHealthy ? spec.successThreshold() : spec.failureThreshold())) {
      if (kind != ProbeKind.READINESS) {
        run = 0;
      }
      listener.concluded(kind, isHealthy);
    }
    if (isTickPending) {
      probe();
    }
  }
}
