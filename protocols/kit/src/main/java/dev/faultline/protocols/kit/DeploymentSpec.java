package dev.faultline.protocols.kit;

import dev.faultline.check.ConsistencyModel;
import dev.faultline.check.FactCoverageGoal;
import dev.faultline.check.Invariant;
import dev.faultline.check.Sometimes;
import dev.faultline.disk.Disk;
import dev.faultline.node.Context;
import dev.faultline.node.Node;
import dev.faultline.random.Distribution;
import dev.faultline.simulation.ClockAssumption;
import dev.faultline.simulation.GuaranteedConsistencyModels;
import dev.faultline.simulation.Recovery;
import dev.faultline.simulation.ServerTraits;
import dev.faultline.simulation.Timeout;
import dev.faultline.stateview.StateView;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import dev.faultline.workload.Client;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * A builder for a {@link DeclaredDeployment}. It needs one role and a client at least. Roles,
 * invariants, coverage goals and timeouts keep the order in which they are added.
 *
 * @param <M> the protocol's messages
 */
@API(status = API.Status.STABLE)
public final class DeploymentSpec<M> {
  private final String prefix;
  final List<ServerRole<M>> roles = new ArrayList<>();
  final List<Supplier<List<Invariant>>> invariants = new ArrayList<>();
  final List<Supplier<Sometimes>> goals = new ArrayList<>();
  final List<Class<? extends Fact>> drawn = new ArrayList<>();
  final List<Timeout> timeouts = new ArrayList<>();
  final List<NodeId> standalone = new ArrayList<>();
  @Nullable Function<Context<M>, Client<M, ?, ?>> client;
  BiConsumer<NodeId, Disk> format = (server, disk) -> {};
  Predicate<NodeId> mayLead = server -> true;
  ClockAssumption clocks = new ClockAssumption.None();
  boolean spreadsWork = true;
  Optional<GuaranteedConsistencyModels> guarantees = Optional.empty();
  Supplier<Recovery> recovery =
      () ->
          new Recovery(
              new Distribution.Constant(Duration.ofMillis(1)),
              Duration.ofSeconds(5),
              requiredServers());

  record ServerRole<M>(
      String name, List<NodeId> servers, int mayStop, Function<Context<M>, Node<M>> program) {}

  /**
   * Creates a spec for the protocol with this name, which prefixes the names of the checks declared
   * here.
   */
  public DeploymentSpec(String protocol) {
    prefix = protocol + "/";
  }

  /**
   * Adds servers that run the same program. Spares run the program of the first role.
   *
   * @param name the group name by which faults target these servers
   * @param mayStop how many of them may be down while the system stays available; the fault budget
   *     is the sum over all roles
   * @param program creates the node for each incarnation of a server
   */
  public DeploymentSpec<M> role(
      String name, List<NodeId> servers, int mayStop, Function<Context<M>, Node<M>> program) {
    roles.add(new ServerRole<>(name, List.copyOf(servers), mayStop, program));
    return this;
  }

  /** Sets the program of clients. */
  public DeploymentSpec<M> client(Function<Context<M>, Client<M, ?, ?>> program) {
    client = program;
    return this;
  }

  /** Sets how disks are prepared before a run; see {@link DeclaredDeployment#format}. */
  public DeploymentSpec<M> format(BiConsumer<NodeId, Disk> action) {
    format = action;
    return this;
  }

  /** Declares servers that are not replicas; see {@link ServerTraits#standaloneServers}. */
  public DeploymentSpec<M> standalone(List<NodeId> servers) {
    standalone.addAll(servers);
    return this;
  }

  /** Sets the servers that can become leader; by default all can. */
  public DeploymentSpec<M> leaders(List<NodeId> servers) {
    mayLead = servers::contains;
    return this;
  }

  /**
   * Sets the assumption about clocks that the protocol's safety depends on; by default there is
   * none.
   */
  public DeploymentSpec<M> clocks(ClockAssumption assumption) {
    clocks = assumption;
    return this;
  }

  /** Declares that one server may get all the work; see {@link DeclaredDeployment#spreadsWork}. */
  public DeploymentSpec<M> contended() {
    spreadsWork = false;
    return this;
  }

  /**
   * Declares the strongest consistency models that clients get, which become the default checks.
   * Without this call the system is linearizable; without arguments it guarantees nothing.
   */
  public DeploymentSpec<M> guarantees(ConsistencyModel... models) {
    guarantees = Optional.of(new GuaranteedConsistencyModels(List.of(models)));
    return this;
  }

  /** Adds invariants. They have state, so the supplier must create new ones on every call. */
  public DeploymentSpec<M> invariants(Supplier<List<Invariant>> factory) {
    invariants.add(factory);
    return this;
  }

  /**
   * Draws a table on the report page, with each node's latest fact of this class in its own words.
   * For other shapes, let the deployment implement {@link StateView.Provider} instead.
   */
  public DeploymentSpec<M> drawsLatest(Class<? extends Fact> fact) {
    drawn.add(fact);
    return this;
  }

  /**
   * Adds an invariant: the number in each node's successive facts of this class never decreases,
   * even across crashes.
   */
  public <F extends Fact> DeploymentSpec<M> neverDecreases(
      String name, Class<F> fact, ToLongFunction<F> number) {
    return invariants(() -> List.of(new MonotonicValueInvariant<>(prefix + name, fact, number)));
  }

  /** Adds a required coverage goal: a campaign in which no node reports the fact proves nothing. */
  public <F extends Fact> DeploymentSpec<M> mustSee(String name, Class<F> fact) {
    return goal(() -> new FactCoverageGoal<>(prefix + name, true, fact, any -> true));
  }

  /** Adds an optional coverage goal: some node reports the fact. */
  public <F extends Fact> DeploymentSpec<M> maySee(String name, Class<F> fact) {
    return goal(() -> new FactCoverageGoal<>(prefix + name, fact));
  }

  /** Adds any other coverage goal. The supplier must create a new one on every call. */
  public DeploymentSpec<M> goal(Supplier<Sometimes> factory) {
    goals.add(factory);
    return this;
  }

  /** Adds timeouts, so that a run can warn when its network is too slow for them. */
  public DeploymentSpec<M> timeouts(List<Timeout> more) {
    timeouts.addAll(more);
    return this;
  }

  /** Sets the recovery phase. The default expects progress within 5 s, at 1 ms of latency. */
  public DeploymentSpec<M> recovery(Supplier<Recovery> phase) {
    recovery = phase;
    return this;
  }

  /** Returns how many servers must be up, over all roles added so far. */
  public int requiredServers() {
    return roles.stream().mapToInt(role -> role.servers().size() - role.mayStop()).sum();
  }
}
