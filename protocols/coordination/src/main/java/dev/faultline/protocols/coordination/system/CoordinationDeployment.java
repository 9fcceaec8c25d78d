package dev.faultline.protocols.coordination.system;

import dev.faultline.check.Invariant;
import dev.faultline.check.Sign;
import dev.faultline.check.Sometimes;
import dev.faultline.node.Context;
import dev.faultline.node.Node;
import dev.faultline.protocols.coordination.CoordinationFact.ActedAsLeader;
import dev.faultline.protocols.coordination.CoordinationFact.Notified;
import dev.faultline.protocols.coordination.CoordinationFact.PassedBarrier;
import dev.faultline.protocols.coordination.CoordinationFact.SessionBegan;
import dev.faultline.protocols.coordination.CoordinationMessage;
import dev.faultline.protocols.coordination.Ensemble;
import dev.faultline.protocols.coordination.invariants.CoordinationInvariants;
import dev.faultline.protocols.coordination.service.TreeClient;
import dev.faultline.simulation.ClockAssumption;
import dev.faultline.simulation.Deployment;
import dev.faultline.values.Drift;
import dev.faultline.workload.Client;
import java.util.List;

/** The service by itself, with clients that use the tree and the recipes. */
final class CoordinationDeployment extends EnsembleDeployment<CoordinationMessage>
    implements Deployment<CoordinationMessage> {
  private static final String NAME = CoordinationProtocol.NAME;

  private final Drift clockError;

  CoordinationDeployment(Ensemble ensemble, Drift clockError) {
    super(NAME, ensemble, List.of(), new ClockAssumption.Rates(clockError));
    this.clockError = clockError;
  }

  @Override
  public Node<CoordinationMessage> node(Context<CoordinationMessage> context) {
    return ensemble().server(context);
  }

  @Override
  public Client<CoordinationMessage, ?, ?> client(
      String service, Context<CoordinationMessage> context) {
    return new TreeClient(context, ensemble(), clockError);
  }

  @Override
  protected List<Invariant> ownInvariants() {
    return CoordinationInvariants.ofRecipes(NAME);
  }

  @Override
  protected List<Sometimes> ownSigns() {
    return List.of(
        new Sign<>(NAME + "/session-began", true, SessionBegan.class, any -> true),
        new Sign<>(NAME + "/watch-fired", Notified.class),
        new Sign<>(NAME + "/leader-acted", ActedAsLeader.class),
        new Sign<>(
            NAME + "/barrier-passed", false, PassedBarrier.class, passed -> passed.parties() > 1));
  }
}
