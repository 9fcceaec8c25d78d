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
import dev.faultline.values.Semantics;
import dev.faultline.workload.Client;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.Function;
import org.apiguardian.api.API;

/**
 * A protocol with its configuration and its servers: what one run is made of. It holds no state of
 * the run; every call makes fresh objects.
 *
 * @param <M> the messages of the protocol
 */
@API(status = API.Status.STABLE)
public interface Deployment<M> {
  /** The program of a server's next life. */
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
   * Makes the program that carries out the orders of an operator; empty when the system takes none,
   * and then there are no spares either.
   */
  default Optional<Function<Context<M>, Administrator<M>>> administrator() {
    return Optional.empty();
  }

  /**
   * The program of a client.
   *
   * @param service one of {@link Protocol#services}
   */
  Client<M, ?, ?> client(String service, Context<M> context);

  /**
   * Does the system promise that one copy of the service explains what all its clients see? One
   * that answers before others have heard does not.
   *
   * @param service one of {@link Protocol#services}
   */
  default boolean isLinearizable(String service) {
    return true;
  }

  /**
   * Is work spread over all servers? If one may get all of it, campaigns ask no more than one can
   * do.
   */
  default boolean spreadsWork() {
    return true;
  }

  /** How many clients a scenario may have, where each takes much memory. */
  default int mostClients() {
    return Integer.MAX_VALUE;
  }

  /** The rules that apply under this configuration, for one run. */
  List<Invariant> invariants();

  /**
   * Do nodes report a {@link dev.faultline.trace.Detection} when they take another for failed? Then
   * a fault without one went unnoticed.
   */
  default boolean detectsFailures() {
    return false;
  }

  /** What counts lost writes in one run, for a system that may lose some. */
  default Optional<LostWrites> lostWrites() {
    return Optional.empty();
  }

  /** What a campaign should see happen under this configuration, for one run. */
  default List<Sometimes> sometimes() {
    return List.of();
  }

  /**
   * The kinds of servers that the system has, for faults to aim at: {@code coordinators}, {@code
   * participants}; zones. A server may be in several groups, or in none.
   *
   * @return servers of the deployment by the name of their group, in the order in which people read
   *     them. A name is a word in lower case, and none of those that mean something already, such
   *     as {@code leader}, {@code all} and {@code clients}
   */
  default SequencedMap<String, List<NodeId>> groups() {
    return new LinkedHashMap<>();
  }

  /** What reports call the servers that have a name in the scenario, such as that of a service. */
  default NodeNames names() {
    return NodeNames.NONE;
  }

  /**
   * Can a server ever lead the others? Faults that aim at {@code leader} spare those that cannot.
   */
  default boolean mayLead(NodeId server) {
    return true;
  }

  /** What the system tolerates. */
  FaultBudget budget();

  /**
   * What the system tolerates in one of its groups, on top of {@link #budget()}: how many of its
   * servers may be stopped and wiped, and what it relies on as to messages from and to them, their
   * pauses and their wall clocks. Drift and damaged disks go by the whole.
   *
   * @param group one of {@link #groups}
   */
  default FaultBudget budget(String group) {
    return budget();
  }

  /** For how long nodes wait for others, so that a run can tell when its network is too slow. */
  default List<Timeout> timeouts() {
    return List.of();
  }

  /** The settings that do not go with the rest of a run, beyond what {@link #timeouts} tell. */
  default List<Misfit> misfits(RunSettings run) {
    return List.of();
  }

  /** How and how soon the system makes progress once all faults are over. */
  Recovery recovery();

  /**
   * The same for a run of some semantics, which is what a run asks for. A system that has corrected
   * its bounds overrides this, so that runs stored before keep theirs.
   */
  default Recovery recovery(Semantics semantics) {
    return recovery();
  }
}
