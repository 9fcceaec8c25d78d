package dev.faultline.protocols.controller;

import dev.faultline.check.Invariant;
import dev.faultline.check.Sign;
import dev.faultline.check.Sometimes;
import dev.faultline.node.Context;
import dev.faultline.node.Node;
import dev.faultline.protocols.controller.ControllerMessage.OfService;
import dev.faultline.protocols.coordination.Ensemble;
import dev.faultline.protocols.coordination.invariants.CoordinationInvariants;
import dev.faultline.protocols.coordination.system.EnsembleDeployment;
import dev.faultline.protocols.durable.DurableNode;
import dev.faultline.protocols.exclusion.Fence;
import dev.faultline.simulation.ClockAssumption;
import dev.faultline.simulation.Deployment;
import dev.faultline.values.NodeId;
import dev.faultline.workload.Client;
import java.util.List;

/**
 * The servers of the service, controllers of which one is enough, and workers of which most are.
 */
final class ControllerDeployment extends EnsembleDeployment<ControllerMessage>
    implements Deployment<ControllerMessage> {
  private static final String NAME = ControllerProtocol.NAME;

  private final List<NodeId> controllers;
  private final List<NodeId> fleet;
  private final Fence fence;

  ControllerDeployment(
      Ensemble ensemble, List<NodeId> controllers, List<NodeId> fleet, Fence fence) {
    super(
        NAME,
        ensemble,
        List.of(
            new Group(ControllerProtocol.CONTROLLERS.name(), controllers, controllers.size() - 1),
            new Group(ControllerProtocol.WORKERS.name(), fleet, (fleet.size() - 1) / 2)),
        new ClockAssumption.None());
    this.controllers = controllers;
    this.fleet = fleet;
    this.fence = fence;
  }

  @Override
  public Node<ControllerMessage> node(Context<ControllerMessage> context) {
    if (serves(context.self())) {
      return server(context, OfService::new);
    }
    return controllers.contains(context.self())
        ? new Controller(context, ensemble(), fleet)
        : new DurableNode<>(
            context, new Worker(context, fence), ControllerFact.FoundDamage::new) {};
  }

  @Override
  public Client<ControllerMessage, ?, ?> client(
      String service, Context<ControllerMessage> context) {
    return new Operator(context, ensemble());
  }

  @Override
  protected List<Invariant> ownInvariants() {
    return List.of(
        new DeposedRefused(), new FleetConverges(fleet), CoordinationInvariants.ofContenders(NAME));
  }

  @Override
  protected List<Sometimes> ownSigns() {
    return List.of(
        new Sign<>(NAME + "/obeyed", true, ControllerFact.Obeyed.class, any -> true),
        Sign.again(NAME + "/controller-replaced", ControllerFact.TookControl.class),
        new Sign<>(NAME + "/order-refused", ControllerFact.Disobeyed.class));
  }
}
