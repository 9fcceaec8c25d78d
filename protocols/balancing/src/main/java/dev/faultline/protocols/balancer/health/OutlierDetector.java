package dev.faultline.protocols.balancer.health;

import dev.faultline.node.Context;
import dev.faultline.node.Timer;
import dev.faultline.node.TimerPhase;
import dev.faultline.protocols.balancer.health.HealthFact.Ejected;
import dev.faultline.protocols.balancer.health.HealthFact.Readmitted;
import dev.faultline.protocols.balancer.health.HostHealth.Reason;
import dev.faultline.protocols.balancer.policy.Host;
import dev.faultline.protocols.client.TimerQueue;
import dev.faultline.values.Semantics;
import java.time.Duration;
import java.util.List;
import java.util.function.ToDoubleFunction;

/** Ejects hosts based on the results of their requests. Source: Envoy, "Outlier detection". */
final class OutlierDetector {
  /** A tolerance, because rounding can put identical success rates below their own mean. */
  private static final double ROUNDING = 1e-9;

  private final Context<?> context;
  private final OutlierSettings settings;
  private final HostHealth health;
  private final List<Monitor> monitors;
  private final Timer interval;

  /** Ends {@code maxFails} ejections on time, as nginx does, not at the next interval. */
  private final TimerQueue<Integer> readmissions;

  private int ejected;

  private static final class Monitor {
    private final Host host;
    private int consecutiveFailures;
    private int multiplier;
    private long readmitAtNanos;

    // The number of requests in the current interval.
    private int requests;
    private int failed;

    Monitor(Host host) {
      this.host = host;
    }

    double successRate() {
      return 1 - (double) failed / requests;
    }
  }

  OutlierDetector(
      Context<?> context, OutlierSettings settings, List<Host> hosts, HostHealth health) {
    this.context = context;
    this.settings = settings;
    this.health = health;
    this.monitors = hosts.stream().map(Monitor::new).toList();
    this.interval = context.timer("outlier detection", this::endInterval);
    this.readmissions =
        new TimerQueue<>(context, "ejection", index -> readmit(monitors.get(index)));
  }

  void start() {
    interval.restart(TimerPhase.firstDelay(context, settings.interval()));
  }

  void ended(Host host, boolean succeeded, long now) {
    Monitor monitor = monitors.get(host.index());
    if (isEjected(monitor)) {
      return;
    }
    monitor.requests++;
    if (succeeded) {
      monitor.consecutiveFailures = 0;
      return;
    }
    monitor.failed++;
    if (++monitor.consecutiveFailures >= settings.consecutiveErrors().most()) {
      monitor.consecutiveFailures = 0;
      eject(monitor, "consecutive errors", now);
    } else if (monitor.failed >= settings.maxFails().most()) {
      eject(monitor, "too many failures", now);
      if (isEjected(monitor) && context.semantics().isAtLeast(Semantics.V2)) {
        readmissions.set(host.index(), Duration.ofNanos(monitor.readmitAtNanos - now));
      }
    }
  }

  private void endInterval() {
    long now = context.nanoTime();
    ejectBySuccessRate(now);
    for (Monitor each : monitors) {
      each.requests = 0;
      each.failed = 0;
      if (!isEjected(each)) {
        each.multiplier = Math.max(0, each.multiplier - 1);
      } else if (now - each.readmitAtNanos >= 0) {
        readmit(each);
      }
    }
    interval.restart(settings.interval());
  }

  private void ejectBySuccessRate(long now) {
    OutlierSettings.SuccessRate rule = settings.successRate();
    List<Monitor> compared =
        monitors.stream()
            .filter(each -> !isEjected(each) && each.requests >= rule.requestVolume().most())
            .toList();
    if (compared.size() < rule.minimumHosts()) {
      return;
    }
    double mean = mean(compared, Monitor::successRate);
    double variance = mean(compared, each -> StrictMath.pow(each.successRate() - mean, 2));
    double threshold = mean - rule.stdevFactor() * StrictMath.sqrt(variance) - ROUNDING;
    for (Monitor each : compared) {
      if (each.successRate() < threshold) {
        eject(each, "low success rate", now);
      }
    }
  }

  /** Uses {@code reduce}, because the rounding of {@code sum} differs between JDKs. */
  private static double mean(List<Monitor> monitors, ToDoubleFunction<Monitor> value) {
    return monitors.stream().mapToDouble(value).reduce(0, Double::sum) / monitors.size();
  }

  private void eject(Monitor monitor, String why, long now) {
    if (!settings.allows(ejected + 1, monitors.size())) {
      return;
    }
    long base = settings.baseEjectionTime().toNanos();
    long most = settings.maxEjectionTime().toNanos();
    if (monitor.multiplier * base < most) {
      monitor.multiplier++;
    }
    long nanos = Math.min(monitor.multiplier * base, most);
    monitor.readmitAtNanos = now + nanos;
    ejected++;
    context.report(new Ejected(monitor.host.id(), nanos, why));
    health.set(monitor.host, Reason.EJECTED, true);
  }

  private void readmit(Monitor monitor) {
    readmissions.cancel(monitor.host.index());
    monitor.consecutiveFailures = 0;
    monitor.requests = 0;
    monitor.failed = 0;
    ejected--;
    context.report(new Readmitted(monitor.host.id()));
    health.set(monitor.host, Reason.EJECTED, false);
  }

  private boolean isEjected(Monitor monitor) {
    return health.is(monitor.host, Reason.EJECTED);
  }
}
