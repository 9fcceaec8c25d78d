package dev.faultline.protocols.coordination.system;

import dev.faultline.check.Invariant;
import dev.faultline.check.Sign;
import dev.faultline.check.Sometimes;
import dev.faultline.disk.Disk;
import dev.faultline.node.Context;
import dev.faultline.node.Node;
import dev.faultline.protocols.coordination.CoordinationFact.SessionEnded;
import dev.faultline.protocols.coordination.CoordinationFact.SessionLost;
import dev.faultline.protocols.coordination.CoordinationMessage;
import dev.faultline.protocols.coordination.Ensemble;
import dev.faultline.protocols.coordination.invariants.CoordinationInvariants;
import dev.faultline.protocols.logs.InnerNode;
import dev.faultline.simulation.ClockAssumption;
import dev.faultline.simulation.Deployment;
import dev.faultline.simulation.FaultBudget;
import dev.faultline.simulation.Recovery;
import dev.faultline.simulation.Timeout;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.Function;

/**
 * A system with the servers of a coordination service, and groups of nodes that use it. A subclass
 * says again that it implements {@link Deployment}: that is where scenarios look for its messages.
 *
 * @param <M> its messages
 */
public abstract class EnsembleDeployment<M> implements Deployment<M> {
  private static final String SERVERS = "servers";

  /** Heartbeats that faults held back keep the session of a dead client alive when they arrive. */
  private static final int LEASES = 20;

  /** The sessions of the dead end after one; each new leader begins to count again. */
  private static final int LEASES_TO_REST = 10;

  /** An operation takes so many commands at most, as a rule. */
  private static final int COMMANDS = 4;

  private final String name;
  private final Ensemble ensemble;
  private final List<Group> groups = new ArrayList<>();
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
    groups.add(new Group(SERVERS, ensemble.servers(), ensemble.log().system().budget().stopped()));
    groups.addAll(others);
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
  public final void format(NodeId server, Disk disk) {
    if (serves(server)) {
      ensemble.log().format(server, disk);
    }
  }

  @Override
  public final List<Invariant> invariants() {
    List<Invariant> invariants = new ArrayList<>(ownInvariants());
    invariants.addAll(CoordinationInvariants.ofService(name));
    invariants.addAll(ensemble.log().system().rulesInside());
    return List.copyOf(invariants);
  }

  @Override
  public final List<Sometimes> sometimes() {
    List<Sometimes> signs = new ArrayList<>(ownSigns());
    signs.add(new Sign<>(name + "/session-ended", SessionEnded.class));
    signs.add(new Sign<>(name + "/session-lost-by-the-living", SessionLost.class));
    return List.copyOf(signs);
  }

  /** All who want the same lock or election wait for each other. */
  @Override
  public final boolean spreadsWork() {
    return false;
  }

  @Override
  public final SequencedMap<String, List<NodeId>> groups() {
    SequencedMap<String, List<NodeId>> named = new LinkedHashMap<>();
    groups.forEach(group -> named.put(group.name(), group.nodes()));
    return named;
  }

  @Override
  public final boolean mayLead(NodeId server) {
    return serves(server);
  }

  /** Nobody takes orders here, so a server that lost its disk would never be a member again. */
  @Override
  public final FaultBudget budget() {
    return new FaultBudget(groups.stream().mapToInt(Group::mayStop).sum(), 0, clocks, false);
  }

  @Override
  public final FaultBudget budget(String group) {
    int mayStop =
        groups.stream().filter(each -> each.name().equals(group)).mapToInt(Group::mayStop).sum();
    return new FaultBudget(mayStop, 0, clocks, false);
  }

  @Override
  public List<Timeout> timeouts() {
    List<Timeout> timeouts = new ArrayList<>(ensemble.log().system().timeouts());
    timeouts.add(
        new Timeout(
            "lease",
            ensemble.config().lease(),
            Timeout.Waiting.CLIENTS,
            1,
            "sessions end before their clients can renew them"));
    return List.copyOf(timeouts);
  }

  /**
   * The log elects a leader; then the sessions of the dead end, and with them what they held; then
   * clients have their turns, and once more the leader may change meanwhile.
   */
  @Override
  public Recovery recovery() {
    Recovery log = ensemble.log().system().recovery();
    Duration lease = ensemble.config().lease();
    Duration bound =
        log.bound()
            .multipliedBy(2)
            .plus(lease.multipliedBy(LEASES))
            .plus(log.catchUp().multipliedBy(ensemble.entries()));
    int servers = groups.stream().mapToInt(group -> group.nodes().size()).sum();
    return new Recovery(
        log.latency(),
        log.sync(),
        bound,
        log.catchUp().multipliedBy(COMMANDS),
        lease,
        servers - budget().stopped(),
        Optional.empty(),
        lease.multipliedBy(LEASES_TO_REST));
  }
}
