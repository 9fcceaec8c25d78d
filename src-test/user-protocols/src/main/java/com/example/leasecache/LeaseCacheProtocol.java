package com.example.leasecache;

import com.example.leasecache.Message.Reply;
import com.example.leasecache.Message.Request;
import dev.faultline.protocols.kit.DeclaredDeployment;
import dev.faultline.protocols.kit.DeclaredProtocol;
import dev.faultline.protocols.kit.DeploymentSpec;
import dev.faultline.protocols.kit.ProtocolSpec;
import dev.faultline.protocols.kit.RpcClient;
import dev.faultline.protocols.kit.SharedSettings;
import dev.faultline.random.Distribution;
import dev.faultline.simulation.ClockAssumption;
import dev.faultline.simulation.Deployment;
import dev.faultline.simulation.Flaw;
import dev.faultline.simulation.Recovery;
import dev.faultline.simulation.Tier;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Deploys the first server as the origin and the others as caches. */
public final class LeaseCacheProtocol extends DeclaredProtocol<LeaseCacheConfig> {
  private static final String PAPER = "Gray and Cheriton 1989";

  record Cluster(DeploymentSpec<Message> spec) implements DeclaredDeployment<Message> {}

  public LeaseCacheProtocol() {
    super(
        ProtocolSpec.named("leasecache", "A durable origin with caches that hold read leases.")
            .services("kv")
            .tiers(new Tier("servers", 'n', /* usual= */ 4, /* least= */ 2))
            .flaw(
                new Flaw("LC1", "Snapshots omit the longest lease term.", PAPER),
                LeaseRules.SnapshotWithoutTerm::new)
            .flaw(
                new Flaw("LC2", "Caches expire leases by the wall clock.", PAPER),
                LeaseRules.WallClock::new)
            .flaw(
                new Flaw("LC3", "A cache counts the term from the grant's arrival.", PAPER),
                LeaseRules.TermFromReceipt::new)
            .flaw(
                new Flaw("LC4", "A grant does not wait for the log to be durable.", PAPER),
                LeaseRules.GrantBeforeSync::new)
            .flaw(
                new Flaw("LC5", "The logged term is reset when the grace period begins.", PAPER),
                LeaseRules.EarlyReset::new)
            .flaw(
                new Flaw("LC6", "An approval is matched by its key alone.", PAPER),
                LeaseRules.AnyApproval::new));
  }

  @Override
  public LeaseCacheConfig defaults() {
    return defaults(Duration.ZERO);
  }

  @Override
  public LeaseCacheConfig defaults(Duration roundTrip) {
    return new LeaseCacheConfig(
        Duration.ofMillis(500),
        Duration.ofMillis(50).plus(roundTrip),
        SharedSettings.fitting(roundTrip));
  }

  @Override
  public Deployment<Message> deploy(
      LeaseCacheConfig config, List<NodeId> nodes, Optional<String> flaw) {
    if (nodes.size() < 2) {
      throw new IllegalArgumentException("leasecache needs an origin and at least one cache");
    }
    LeaseRules rules = rules(flaw, LeaseRules::new);
    NodeId origin = nodes.getFirst();
    List<NodeId> caches = List.copyOf(nodes.subList(1, nodes.size()));
    Duration clientRetry = config.shared().clientRetry();
    // A write may wait for a grace period or a lease, and its client may try every cache.
    Duration bound =
        config
            .leaseTerm()
            .plus(config.invalidateRetry())
            .multipliedBy(2)
            .plus(clientRetry.multipliedBy(2L * nodes.size()))
            .plusSeconds(1);
    Distribution latency = new Distribution.Constant(Duration.ofMillis(1));
    return new Cluster(
        new DeploymentSpec<Message>(name())
            // The origin may stop, but writes need it back, so recovery asks for all servers.
            .role(
                "origin",
                List.of(origin),
                /* mayStop= */ 1,
                context -> new Origin(context, config, rules))
            .role(
                "caches",
                caches,
                /* mayStop= */ caches.size() - 1,
                context -> new Cache(context, origin, rules))
            .client(context ->
                new RpcClient<>(
                        context,
                        caches,
                        clientRetry,
                        Request::new,
                        Reply.class,
                        Reply::id,
                        Reply::result)
                    .startAnywhere())
            .clocks(new ClockAssumption.Rates(Cache.MAX_DRIFT))
            .neverDecreases("commits-survive", Origin.Committed.class, Origin.Committed::writes)
            .maySee("grace-period", Origin.GraceBegan.class)
            .recovery(() -> new Recovery(latency, bound, nodes.size())));
  }
}
