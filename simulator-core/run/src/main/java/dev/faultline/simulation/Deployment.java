package dev.faultline.simulation;

import dev.faultline.check.Invariant;
import dev.faultline.check.LostWrites;
import dev.faultline.check.Sometimes;
import dev.faultline.disk.Disk;
import dev.faultline.node.Context;
import dev.faultline.node.Node;
import dev.faultline.order.Administrator;
import dev.faultline.values.NodeId;
import dev.faultline.values.NodeNames;
import dev.faultline.workload.Client;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.Function;
import org.apiguardian.api.API;

/**
 * A system under test: a protocol with its configuration and its servers. It holds no run state;
 * every call creates fresh objects.
 *
 * <p>This interface is frozen and gets no more methods. A further capability is an optional
 * interface that a deployment also implements, and that {@link #capability} finds.
 *
 * @param <M> the messages of the protocol
 */
@API(status = API.Status.STABLE)
public interface Deployment<M> {
  /** Creates the program for a server's next incarnation. */
  Node<M> node(Context<M> context);

  /**
   * Prepares the disk of an initial member before the run, as the {@code format} commands of real
   * systems do: TigerBeetle, Kafka with KRaft. A spare, and a server that lost its disk, start with
   * a blank one.
   *
   * @param disk takes writes, which are durable at once
   */
  default void format(NodeId server, Disk disk) {}

  /**
   * Returns a factory for the node that executes admin commands; empty if the system accepts none,
   * in which case it cannot have spares either.
   */
  default Optional<Function<Context<M>, Administrator<M>>> administrator() {
    return Optional.empty();
  }

  /**
   * Creates the program of a client.
   *
   * @param service one of {@link Protocol#services}
   */
  Client<M, ?, ?> client(String service, Context<M> context);

  /**
   * Returns whether the system promises linearizability for a service. A system that replies before
   * it has replicated does not. {@link ConsistencyGuarantees} declares weaker models, and takes
   * precedence.
   *
   * @param service one of {@link Protocol#services}
   */
  default boolean isLinearizable(String service) {
    return true;
  }

  /** Returns whether load spreads over all servers; if not, campaigns size it for one server. */
  default boolean spreadsWork() {
    return true;
  }

  /** Returns the maximum number of clients, for systems whose clients use much memory. */
  default int mostClients() {
    return Integer.MAX_VALUE;
  }

  /** Creates the invariants that apply under this configuration, for one run. */
  List<Invariant> invariants();

  /**
   * Returns whether nodes report a {@link dev.faultline.trace.Detection} when they suspect another
   * node. If so, a fault without such a report counts as undetected.
   */
  default boolean detectsFailures() {
    return false;
  }

  /** Creates the lost-write counter for one run, if the system may lose writes. */
  default Optional<LostWrites> lostWrites() {
    return Optional.empty();
  }

  /** Creates the coverage goals that a campaign should reach, for one run. */
  default List<Sometimes> sometimes() {
    return List.of();
  }

  /**
   * Returns the named server groups that faults can target, such as {@code coordinators}, {@code
   * participants} or zones. A server may be in several groups, or in none.
   *
   * @return the servers by group name, in display order. A name is a lower-case word other than
   *     reserved ones such as {@code leader}, {@code all} and {@code clients}
   */
  default SequencedMap<String, List<NodeId>> groups() {
    return new LinkedHashMap<>();
  }

  /** Returns display names for servers, such as {@code payment} for {@code n4}. */
  default NodeNames names() {
    return NodeNames.NONE;
  }

  /** Returns whether a server can become leader; the target {@code leader} skips the others. */
  default boolean mayLead(NodeId server) {
    return true;
  }

  /** Returns the faults that the system tolerates. */
  FaultBudget budget();

  /**
   * Returns the fault budget of one group, which applies in addition to {@link #budget()}: how many
   * of its servers may be stopped or wiped, and the timing assumptions about their messages, pauses
   * and wall clocks. It may also exclude disk damage. Drift is taken from the overall budget.
   *
   * @param group one of {@link #groups}
   */
  default FaultBudget budget(String group) {
    return budget();
  }

  /** Returns the system's timeouts, so that a run can warn when its network is too slow. */
  default List<Timeout> timeouts() {
    return List.of();
  }

  /**
   * Returns warnings and errors about settings that do not suit this run's network or faults.
   * Timeouts are reported through {@link #timeouts} instead.
   */
  default List<ConfigProblem> misfits(RunSettings run) {
    return List.of();
  }

  /** Returns how, and how soon, the system makes progress after all faults have ended. */
  Recovery recovery();

  /**
   * Returns the system's implementation of an optional interface, such as {@link ByzantineFaults}.
   * Use it instead of {@code instanceof}, which does not see through a {@link
   * ForwardingDeployment}.
   */
  default <T> Optional<T> capability(Class<T> type) {
    return type.isInstance(this) ? Optional.of(type.cast(this)) : Optional.empty();
  }
}
