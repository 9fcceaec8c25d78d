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
 * A system with the servers of a coordination service, and groups of nodes that use it. A subclass
 * says again that it implements {@link Deployment}: that is where scenarios look for its messages.
 *
 * @param <M> its messages
 * @deprecated Use {@link EnsembleSpec}.
 */
@Deprecated
public abstract class EnsembleDeployment<M> implements Deployment<M>, DeclaredDeployment<M> {
  private final String name;
  private final Ensemble ensemble;
  private final List<Group> others;
  private final ClockAssumption clocks;

  /**
   * Servers that do the same.
   *
   * @param mayStop how many of them the system can do without
   */
  public record Group(String name, List<NodeId> nodes, int mayStop) {}

  /**
   * @param name of the system
   * @param others the servers that are not of the service
   * @param clocks what the system relies on; the service itself needs no clock to be right
   */
  protected EnsembleDeployment(
      String name, Ensemble ensemble, List<Group> others, ClockAssumption clocks) {
    this.name = name;
    this.ensemble = ensemble;
    this.clocks = clocks;
    this.others = List.copyOf(others);
  }

  /** The rules of the system itself, for one run. */
  protected abstract List<Invariant> ownInvariants();

  /** What a campaign should see of the system itself, for one run. */
  protected abstract List<Sometimes> ownSigns();

  protected final Ensemble ensemble() {
    return ensemble;
  }

  /** Is a node one of the service? */
  protected final boolean serves(NodeId node) {
    return ensemble.servers().contains(node);
  }

  /** The program of a server of the service, in a system that has more messages. */
  protected final Node<M> server(Context<M> context, Function<CoordinationMessage, M> wrap) {
    return new InnerNode<>(ensemble.server(context.embed(wrap)), CoordinationMessage.class);
  }

  @Override
  public abstract Node<M> node(Context<M> context);

  @Override
  public abstract Client<M, ?, ?> client(String service, Context<M> context);

  @Override
  public final DeploymentSpec<M> spec() {
    return EnsembleSpec.withServer(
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
