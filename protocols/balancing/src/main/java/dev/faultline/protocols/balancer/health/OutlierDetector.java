package dev.faultline.protocols.balancer.health;

import dev.faultline.node.Context;
import dev.faultline.node.Timer;
import dev.faultline.node.TimerPhase;
import dev.faultline.protocols.balancer.health.HealthFact.Ejected;
import dev.faultline.protocols.balancer.health.HealthFact.Readmitted;
import dev.faultline.protocols.balancer.policy.Host;
import dev.faultline.protocols.balancer.policy.Status;
import dev.faultline.protocols.client.TimerQueue;
import dev.faultline.values.Capacity;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.ToDoubleFunction;

/** Ejects hosts based on the results of their requests. Source: Envoy, "Outlier detection". */
public final class OutlierDetector {
  /** A tolerance, because rounding can put identical success rates below their own mean. */
  private static final double ROUNDING = 1e-9;

  private final Context<?> context;
  private final OutlierSettings settings;
  private final Limits limits;
  private final Listener listener;
  private List<Host> hosts = List.of();
  private final BitSet indexes = new BitSet();

  /** Only of the hosts that have a history; the order of iteration has no effect. */
  private final Map<NodeId, Monitor> monitors = new HashMap<>();

  private final Timer interval;

  /** Ends {@code maxFails} ejections on time, as nginx does, not at the next interval. */
  private final TimerQueue<Monitor> readmissions;

  private int ejected;

  /** Is notified when a host is ejected or readmitted. */
  public interface Listener {
    void ejectionChanged(Host host, boolean isEjected);
  }

  /**
   * The settings of Envoy that {@link OutlierSettings} does not have.
   *
   * @param gatewayErrors how many consecutive failures other than error responses eject a host
   * @param alwaysEjectsOneHost whether one of several hosts may be ejected beyond the maximum share
   */
  public record Limits(Capacity gatewayErrors, boolean alwaysEjectsOneHost) {
    static final Limits OF_BALANCER = new Limits(Capacity.UNLIMITED, true);
  }

  private static final class Monitor {
    private final Host host;
    private boolean isEjected;
    private int consecutiveFailures;
    private int gatewayFailures;
    private int multiplier;
    private long readmitAtNanos;

    // The number of requests in the current interval.
    private int requests;
    private int failed;

    Monitor(Host host) {
      this.host = host;
    }

    /** Returns whether it is like a new one. */
    boolean isBlank() {
      return !isEjected && requests + consecutiveFailures + gatewayFailures + multiplier == 0;
    }

    double successRate() {
      return 1 - (double) failed / requests;
    }
  }

  public OutlierDetector(
      Context<?> context, OutlierSettings settings, Limits limits, Listener listener) {
    this.context = context;
    this.settings = settings;
    this.limits = limits;
    this.listener = listener;
    this.interval = context.timer("outlier detection", this::endInterval);
    this.readmissions = new TimerQueue<>(context, "ejection", this::readmit);
  }

  /**
   * Sets the hosts, an immutable list. One that leaves loses its history, and returns as a healthy
   * host.
   */
  public void setHosts(List<Host> hosts) {
    this.hosts = hosts;
    indexes.clear();
    hosts.forEach(host -> indexes.set(host.index()));
    for (Monitor each : List.copyOf(monitors.values())) {
      if (!indexes.get(each.host.index())) {
        monitors.remove(each.host.id());
        readmissions.cancel(each);
        ejected -= each.isEjected ? 1 : 0;
      }
    }
  }

  public boolean isEjected(Host host) {
    Monitor monitor = monitors.get(host.id());
    return monitor != null && monitor.isEjected;
  }

  public void start() {
    interval.restart(TimerPhase.firstDelay(context, settings.interval()));
  }

  public void ended(Host host, Status status, long now) {
    Monitor monitor = monitors.get(host.id());
    if (monitor == null && leavesHistory(status) && indexes.get(host.index())) {
      monitor = new Monitor(host);
      monitors.put(host.id(), monitor);
    }
    if (monitor == null || monitor.isEjected) {
      return;
    }
    monitor.requests++;
    monitor.gatewayFailures =
        status == Status.OK || status == Status.ERROR ? 0 : monitor.gatewayFailures + 1;
    if (status == Status.OK) {
      monitor.consecutiveFailures = 0;
      return;
    }
    monitor.failed++;
    if (++monitor.consecutiveFailures >= settings.consecutiveErrors().most()) {
      monitor.consecutiveFailures = 0;
      eject(monitor, "consecutive errors", now);
    } else if (monitor.gatewayFailures >= limits.gatewayErrors().most()) {
      monitor.gatewayFailures = 0;
      eject(monitor, "consecutive gateway errors", now);
    } else if (monitor.failed >= settings.maxFails().most()) {
      eject(monitor, "too many failures", now);
      if (monitor.isEjected) {
        readmissions.set(monitor, Duration.ofNanos(monitor.readmitAtNanos - now));
      }
    }
  }

  private boolean leavesHistory(Status status) {
    return status != Status.OK || !settings.successRate().requestVolume().isUnlimited();
  }

  private void endInterval() {
    long now = context.nanoTime();
    List<Monitor> inOrder =
        monitors.isEmpty()
            ? List.of()
            : hosts.stream().map(host -> monitors.get(host.id())).filter(Objects::nonNull).toList();
    ejectBySuccessRate(inOrder, now);
    for (Monitor each : inOrder) {
      each.requests = 0;
      each.failed = 0;
      if (!each.isEjected) {
        each.multiplier = Math.max(0, each.multiplier - 1);
      } else if (now - each.readmitAtNanos >= 0) {
        readmit(each);
      }
    }
    monitors.values().removeIf(Monitor::isBlank);
    interval.restart(settings.interval());
  }

  private void ejectBySuccessRate(List<Monitor> inOrder, long now) {
    OutlierSettings.SuccessRate rule = settings.successRate();
    List<Monitor> compared =
        inOrder.stream()
            .filter(each -> !each.isEjected && each.requests >= rule.requestVolume().most())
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

  private boolean mayEjectAnother() {
    return limits.alwaysEjectsOneHost()
        ? settings.allows(ejected + 1, hosts.size())
        : (double) (ejected + 1) / hosts.size() <= settings.maxShare().value();
  }

  private void eject(Monitor monitor, String why, long now) {
    if (!mayEjectAnother()) {
      return;
    }
    long base = settings.baseEjectionTime().toNanos();
    long most = settings.maxEjectionTime().toNanos();
    if (monitor.multiplier * base < most) {
      monitor.multiplier++;
    }
    long nanos = Math.min(monitor.multiplier * base, most);
    monitor.readmitAtNanos = now + nanos;
    monitor.isEjected = true;
    ejected++;
    context.report(new Ejected(monitor.host.id(), nanos, why));
    listener.ejectionChanged(monitor.host, true);
  }

  private void readmit(Monitor monitor) {
    readmissions.cancel(monitor);
    monitor.isEjected = false;
    monitor.gatewayFailures = 0;
    monitor.consecutiveFailures = 0;
    monitor.requests = 0;
    monitor.failed = 0;
    ejected--;
    context.report(new Readmitted(monitor.host.id()));
    listener.ejectionChanged(monitor.host, false);
  }
}
