package dev.faultline.protocols.balancer.health;

import dev.faultline.node.Context;
import dev.faultline.node.Timer;
import dev.faultline.node.TimerPhase;
import dev.faultline.protocols.balancer.health.HealthFact.Ejected;
import dev.faultline.protocols.balancer.health.HealthFact.Readmitted;
import dev.faultline.protocols.balancer.health.HostHealth.Reason;
import dev.faultline.protocols.balancer.policy.Host;
import dev.faultline.protocols.client.Alarms;
import dev.faultline.values.Semantics;
import java.time.Duration;
import java.util.List;
import java.util.function.ToDoubleFunction;

/** Ejects hosts by what becomes of their requests. Source: Envoy, "Outlier detection". */
final class OutlierDetector {
  /** Equal rates may be below their mean by so much of a rounding error. */
  private static final double ROUNDING = 1e-9;

  private final Context<?> context;
  private final OutlierSettings settings;
  private final HostHealth health;
  private final List<Monitor> monitors;
  private final Timer interval;

  /** As in nginx, an ejection by {@code maxFails} ends on time and not with the interval. */
  private final Alarms<Integer> returns;

  private int ejected;

  private static final class Monitor {
    private final Host host;
    private int failedInARow;
    private int multiplier;
    private long returnsNanos;

    // Of the present interval.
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
    this.returns = new Alarms<>(context, "ejection", index -> readmit(monitors.get(index)));
  }

  void start() {
    interval.restart(TimerPhase.firstDelay(context, settings.interval()));
  }

  void ended(Host host, boolean succeeded, long now) {
    Monitor its = monitors.get(host.index());
    if (isEjected(its)) {
      return;
    }
    its.requests++;
    if (succeeded) {
      its.failedInARow = 0;
      return;
    }
    its.failed++;
    if (++its.failedInARow >= settings.consecutiveErrors().most()) {
      its.failedInARow = 0;
      eject(its, "consecutive errors", now);
    } else if (its.failed >= settings.maxFails().most()) {
      eject(its, "too many failures", now);
      if (isEjected(its) && context.semantics().isAtLeast(Semantics.V2)) {
        returns.set(host.index(), Duration.ofNanos(its.returnsNanos - now));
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
      } else if (now - each.returnsNanos >= 0) {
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

  /** How a stream sums is left to the JDK. */
  private static double mean(List<Monitor> monitors, ToDoubleFunction<Monitor> value) {
    return monitors.stream().mapToDouble(value).reduce(0, Double::sum) / monitors.size();
  }

  private void eject(Monitor its, String why, long now) {
    if (!settings.allows(ejected + 1, monitors.size())) {
      return;
    }
    long base = settings.baseEjectionTime().toNanos();
    long most = settings.maxEjectionTime().toNanos();
    if (its.multiplier * base < most) {
      its.multiplier++;
    }
    long nanos = Math.min(its.multiplier * base, most);
    its.returnsNanos = now + nanos;
    ejected++;
    context.report(new Ejected(its.host.id(), nanos, why));
    health.set(its.host, Reason.EJECTED, true);
  }

  private void readmit(Monitor its) {
    returns.cancel(its.host.index());
    its.failedInARow = 0;
    its.requests = 0;
    its.failed = 0;
    ejected--;
    context.report(new Readmitted(its.host.id()));
    health.set(its.host, Reason.EJECTED, false);
  }

  private boolean isEjected(Monitor its) {
    return health.is(its.host, Reason.EJECTED);
  }
}
