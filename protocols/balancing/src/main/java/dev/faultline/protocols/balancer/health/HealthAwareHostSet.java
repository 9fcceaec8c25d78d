package dev.faultline.protocols.balancer.health;

import dev.faultline.node.Context;
import dev.faultline.protocols.balancer.calls.RetryPolicy.Failure;
import dev.faultline.protocols.balancer.health.HealthFact.PickedWhileOut;
import dev.faultline.protocols.balancer.health.HealthFact.Watching;
import dev.faultline.protocols.balancer.policy.Host;
import dev.faultline.protocols.balancer.policy.Status;
import dev.faultline.values.Hash;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** A host set that routes requests according to active or passive health checks. */
final class HealthAwareHostSet implements HostSet {
  /** Salts the choice of a key's priority level, so that a level's keys cover its whole ring. */
  private static final long SALT = Hash.of("level");

  private final Context<HealthMessage> context;
  private final boolean byKey;
  private final int size;
  private final HostHealth health;
  private final HostSubsetSelector router;
  private final Optional<HealthChecker> checker;
  private final Optional<OutlierDetector> outliers;
  private final Optional<PassiveHealthChecker> passive;

  /** Whether the router is stale. The next request refreshes it, which batches health changes. */
  private boolean changed = true;

  HealthAwareHostSet(Context<HealthMessage> context, Cluster cluster, List<Host> hosts) {
    this.context = context;
    this.byKey = cluster.byKey();
    this.size = hosts.size();
    this.health = new HostHealth(context, cluster, size, () -> changed = true);
    PeerBalancers callers = new PeerBalancers(context, cluster, () -> changed = true);
    this.router = new HostSubsetSelector(context, cluster, hosts, health, callers);
    HealthChecker.Group own = new HealthChecker.Group(hosts, health);
    List<HealthChecker.Group> probed = List.of(own, callers.peers());
    HealthSettings settings = cluster.health();
    this.checker = settings.check().map(config -> new HealthChecker(context, config, probed));
    this.outliers = settings.outliers().map(config -> outlierDetector(config, hosts));
    // nginx never marks the only server unavailable.
    this.passive =
        settings
            .passive()
            .filter(any -> hosts.size() > 1)
            .map(config -> new PassiveHealthChecker(context, config, hosts, health));
  }

  private OutlierDetector outlierDetector(OutlierSettings config, List<Host> hosts) {
    OutlierDetector detector =
        new OutlierDetector(
            context,
            config,
            OutlierDetector.Limits.OF_BALANCER,
            (host, isEjected) -> health.set(host, HostHealth.Reason.EJECTED, isEjected));
    detector.setHosts(hosts);
    return detector;
  }

  @Override
  public void start() {
    context.report(new Watching(size));
    checker.ifPresent(HealthChecker::start);
    outliers.ifPresent(OutlierDetector::start);
  }

  @Override
  public @Nullable Host pick(long key, Function<List<Host>, Host> policy) {
    if (changed) {
      changed = false;
      router.refresh();
    }
    Host host = router.pick(byKey ? Hash.mix(key ^ SALT) : context.random().nextLong(), policy);
    if (host != null && !health.isAvailable(host)) {
      context.report(new PickedWhileOut(host.id(), router.level(host)));
    }
    return host;
  }

  @Override
  public Optional<Host> elsewhere(Predicate<Host> tried) {
    return router.elsewhere(tried);
  }

  @Override
  public void sent(Host host, long nowNanos) {
    if (passive.isPresent()) {
      passive.get().sent(host, nowNanos);
    }
  }

  @Override
  public void ended(Host host, Status status, long nowNanos) {
    if (outliers.isPresent()) {
      outliers.get().ended(host, status, nowNanos);
    }
    if (passive.isPresent() && status == Status.OK) {
      passive.get().succeeded(host);
    }
  }

  @Override
  public void failed(Host host, Failure failure, long nowNanos) {
    if (passive.isPresent()) {
      passive.get().failed(host, failure, nowNanos);
    }
  }

  @Override
  public void receive(NodeId from, HealthMessage message) {
    if (checker.isPresent()) {
      checker.get().receive(from, message);
    }
  }
}
