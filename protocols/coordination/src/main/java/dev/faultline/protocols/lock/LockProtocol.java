package dev.faultline.protocols.lock;

import dev.faultline.check.Invariant;
import dev.faultline.figures.LostWritesMetricCollector;
import dev.faultline.protocols.coordination.CoordinationFact;
import dev.faultline.protocols.coordination.Ensemble;
import dev.faultline.protocols.coordination.EnsembleConfig;
import dev.faultline.protocols.coordination.invariants.CoordinationInvariants;
import dev.faultline.protocols.coordination.system.EnsembleDeploymentBuilder;
import dev.faultline.protocols.coordination.system.EnsembleProtocol;
import dev.faultline.protocols.durable.SyncBeforeAckInvariant;
import dev.faultline.protocols.exclusion.CriticalSectionClient;
import dev.faultline.protocols.exclusion.ExclusionFact;
import dev.faultline.protocols.exclusion.FencedResourceServer;
import dev.faultline.protocols.exclusion.LocksService;
import dev.faultline.protocols.exclusion.MonotonicFencingTokenInvariant;
import dev.faultline.protocols.exclusion.MutualExclusion;
import dev.faultline.protocols.exclusion.NoWriteOnFailureInvariant;
import dev.faultline.protocols.exclusion.ResourceMessage;
import dev.faultline.protocols.exclusion.ResourceMessage.ValueIs;
import dev.faultline.protocols.exclusion.ResourceMessage.ValueWritten;
import dev.faultline.protocols.kit.DeclaredDeployment;
import dev.faultline.protocols.kit.DeploymentSpec;
import dev.faultline.protocols.kit.ProtocolSpec;
import dev.faultline.protocols.lock.LockMessage.OfResource;
import dev.faultline.protocols.lock.LockMessage.OfService;
import dev.faultline.protocols.logs.InnerLog;
import dev.faultline.protocols.logs.InnerNode;
import dev.faultline.simulation.Deployment;
import dev.faultline.simulation.Tier;
import dev.faultline.simulation.loading.BuiltInProtocol;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** The protocol {@code lock}: locks with fencing tokens, whose safety does not depend on timing. */
@BuiltInProtocol(LockProtocol.NAME)
public final class LockProtocol extends EnsembleProtocol {
  static final String NAME = "lock";

  public LockProtocol() {
    super(
        ProtocolSpec.named(
                NAME,
                "Locks on a replicated log, with sessions, wait queues, and fencing tokens that resources check (after ZooKeeper's recipe and etcd's mutex).")
            .services(LocksService.NAME)
            .tiers(Tier.SERVERS, FencedResourceServer.TIER)
            .flaws(LockFlaw.values(), LockFlaw::flaw, LockFlaw::rules));
  }

  @Override
  public Deployment<?> deploy(EnsembleConfig config, List<NodeId> nodes, Optional<String> flaw) {
    LockRules rules = rules(flaw, LockRules::new);
    Ensemble ensemble = new Ensemble(config, Tier.SERVERS.among(nodes), 0, rules);
    List<NodeId> resources = FencedResourceServer.TIER.among(nodes);
    int compactEvery = config.compactEvery().orElse(0);
    Consumer<DeploymentSpec<LockMessage>> own =
        spec ->
            spec.role(
                    FencedResourceServer.TIER.name(),
                    resources,
                    0,
                    context ->
                        new InnerNode<>(
                            new FencedResourceServer(
                                context.embed(OfResource::new), rules.fence(), compactEvery),
                            ResourceMessage.class))
                .standalone(resources)
                .client(context ->
                    new CriticalSectionClient<>(
                        context.embed(OfResource::new),
                        new QueueLockAcquirer(context, ensemble),
                        resources,
                        config.clientRetry()))
                .invariants(LockProtocol::invariants)
                .goal(() -> MutualExclusion.written(NAME))
                .maySee("waiter-woken", CoordinationFact.Notified.class)
                .maySee("holder-fenced", ExclusionFact.HolderFenced.class);
    return new Cluster(
        EnsembleDeploymentBuilder.of(NAME, ensemble, OfService::new, own),
        ensemble.log(),
        resources);
  }

  private static List<Invariant> invariants() {
    return List.of(
        new MutualExclusion(NAME),
        CoordinationInvariants.ofContenders(NAME),
        new MonotonicFencingTokenInvariant(NAME),
        new NoWriteOnFailureInvariant(NAME),
        new SyncBeforeAckInvariant(NAME, List.of(ValueIs.class, ValueWritten.class)));
  }

  private record Cluster(DeploymentSpec<LockMessage> spec, InnerLog log, List<NodeId> resources)
      implements DeclaredDeployment<LockMessage>, LostWritesMetricCollector.OnDemand {
    @Override
    public LostWritesMetricCollector lostWritesMeter() {
      return log.lostWritesMeter(resources);
    }
  }
}
