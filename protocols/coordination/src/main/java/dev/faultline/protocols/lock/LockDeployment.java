package dev.faultline.protocols.lock;

import dev.faultline.check.Invariant;
import dev.faultline.check.Sign;
import dev.faultline.check.Sometimes;
import dev.faultline.node.Context;
import dev.faultline.node.Node;
import dev.faultline.protocols.coordination.CoordinationFact;
import dev.faultline.protocols.coordination.Ensemble;
import dev.faultline.protocols.coordination.system.EnsembleDeployment;
import dev.faultline.protocols.exclusion.ExclusionFact;
import dev.faultline.protocols.exclusion.Fence;
import dev.faultline.protocols.exclusion.Holder;
import dev.faultline.protocols.exclusion.MutualExclusion;
import dev.faultline.protocols.exclusion.Resource;
import dev.faultline.protocols.exclusion.ResourceMessage;
import dev.faultline.protocols.lock.LockMessage.OfResource;
import dev.faultline.protocols.lock.LockMessage.OfService;
import dev.faultline.protocols.logs.InnerNode;
import dev.faultline.simulation.ClockAssumption;
import dev.faultline.simulation.Deployment;
import dev.faultline.values.NodeId;
import dev.faultline.workload.Client;
import java.util.List;

/** The servers of the service, and resources. Nothing that is promised relies on time. */
final class LockDeployment extends EnsembleDeployment<LockMessage>
    implements Deployment<LockMessage> {
  private static final String NAME = LockProtocol.NAME;

  private final List<NodeId> resources;
  private final Fence fence;

  LockDeployment(Ensemble ensemble, List<NodeId> resources, Fence fence) {
    super(
        NAME,
        ensemble,
        List.of(new Group(Resource.TIER.name(), resources, 0)),
        new ClockAssumption.None());
    this.resources = resources;
    this.fence = fence;
  }

  @Override
  public Node<LockMessage> node(Context<LockMessage> context) {
    return serves(context.self())
        ? server(context, OfService::new)
        : new InnerNode<>(
            new Resource(context.embed(OfResource::new), fence), ResourceMessage.class);
  }

  @Override
  public Client<LockMessage, ?, ?> client(String service, Context<LockMessage> context) {
    return new Holder<>(
        context.embed(OfResource::new),
        new QueueLocker(context, ensemble()),
        resources,
        ensemble().config().clientRetry());
  }

  @Override
  protected List<Invariant> ownInvariants() {
    return LockInvariants.of(NAME);
  }

  @Override
  protected List<Sometimes> ownSigns() {
    return List.of(
        MutualExclusion.written(NAME),
        new Sign<>(NAME + "/waiter-woken", CoordinationFact.Notified.class),
        new Sign<>(NAME + "/holder-fenced", ExclusionFact.HolderFenced.class));
  }
}
