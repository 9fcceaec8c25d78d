package dev.faultline.protocols.coordination.system;

import dev.faultline.check.Invariant;
import dev.faultline.check.Sometimes;
import dev.faultline.node.Context;
import dev.faultline.node.Node;
import dev.faultline.protocols.coordination.CoordinationMessage;
import dev.faultline.protocols.coordination.Ensemble;
import dev.faultline.protocols.kit.DeclaredDeployment;
import dev.faultline.protocols.kit.DeploymentSpec;
import dev.faultline.protocols.logs.InnerNode;
import dev.faultline.simulation.ClockAssumption;
import dev.faultline.simulation.Deployment;
import dev.faultline.values.NodeId;
import dev.faultline.workload.Client;
import java.util.List;
import java.util.function.Function;

/**
 * A deployment of a coordination service and of groups of nodes that use it. A subclass must also
 * declare {@code implements Deployment<M>}, because scenarios find the message type there.
 *
 * @param <M> the system's messages
 * @deprecated Use {@link EnsembleDeploymentBuilder}.
 */
@Deprecated
public abstract class EnsembleDeployment<M> implements Deployment<M>, DeclaredDeployment<M> {
  private final String name;
  private final Ensemble ensemble;
  private final List<Group> others;
  private final ClockAssumption clocks;

  /** Servers with the same role, of which {@code mayStop} may be down without an outage. */
  public record Group(String name, List<NodeId> nodes, int mayStop) {}

  /**
   * @param name the name of the system
   * @param others the servers outside the coordination service
   * @param clocks the system's clock assumption; the service itself needs none
   */
  protected EnsembleDeployment(
      String name, Ensemble ensemble, List<Group> others, ClockAssumption clocks) {
    this.name = name;
    this.ensemble = ensemble;
    this.clocks = clocks;
    this.others = List.copyOf(others);
  }

  /** Creates the system's own invariants for one run. */
  protected abstract List<Invariant> ownInvariants();

  /** Creates the system's own coverage goals for one run. */
  protected abstract List<Sometimes> ownSigns();

  protected final Ensemble ensemble() {
    return ensemble;
  }

  /** Returns whether a node is a server of the coordination service. */
  protected final boolean serves(NodeId node) {
    return ensemble.servers().contains(node);
  }

  /** Creates a server of the service, whose messages are wrapped in those of the system. */
  protected final Node<M> server(Context<M> context, Function<CoordinationMessage, M> wrap) {
    return new InnerNode<>(ensemble.server(context.embed(wrap)), CoordinationMessage.class);
  }

  @Override
  public abstract Node<M> node(Context<M> context);

  @Override
  public abstract Client<M, ?, ?> client(String service, Context<M> context);

  @Override
  public final DeploymentSpec<M> spec() {
    return EnsembleDeploymentBuilder.withServer(
        name,
        ensemble,
        this::node,
        spec -> {
          others.forEach(
              group -> spec.role(group.name(), group.nodes(), group.mayStop(), this::node));
          ownSigns().forEach(goal -> spec.goal(() -> goal));
          spec.clocks(clocks).invariants(this::ownInvariants);
        });
  }
}
