package dev.faultline.simulation;

import dev.faultline.check.ConsistencyModel;
import dev.faultline.check.Invariant;
import dev.faultline.check.LostWrites;
import dev.faultline.check.Sometimes;
import dev.faultline.disk.Disk;
import dev.faultline.network.Topology;
import dev.faultline.node.Context;
import dev.faultline.node.Node;
import dev.faultline.order.Administrator;
import dev.faultline.values.NodeId;
import dev.faultline.values.NodeNames;
import dev.faultline.workload.Client;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.Function;
import org.apiguardian.api.API;

/**
 * A deployment that wraps another, and forwards every method and capability that it does not
 * override or implement itself. An optional interface that it adds replaces that of the wrapped
 * deployment as a whole.
 *
 * @param <M> the messages of the protocol
 */
@API(status = API.Status.STABLE)
public interface ForwardingDeployment<M>
    extends Deployment<M>, ConsistencyGuarantees, ServerTraits {

  /** Returns the wrapped deployment. */
  Deployment<M> delegate();

  @Override
  default <T> Optional<T> capability(Class<T> type) {
    return Deployment.super.capability(type).or(() -> delegate().capability(type));
  }

  @Override
  default boolean isLinearizable(String service) {
    return GuaranteedConsistencyModels.of(delegate(), service).isLinearizable();
  }

  /** Returns the delegate's guarantees, unless {@link #isLinearizable} contradicts them. */
  @Override
  default List<ConsistencyModel> guarantees(String service) {
    GuaranteedConsistencyModels wrapped = GuaranteedConsistencyModels.of(delegate(), service);
    boolean isLinearizable = isLinearizable(service);
    return isLinearizable == wrapped.isLinearizable()
        ? wrapped.declared()
        : GuaranteedConsistencyModels.linearizableIf(isLinearizable).declared();
  }

  @Override
  default Node<M> node(Context<M> context) {
    return delegate().node(context);
  }

  @Override
  default void format(NodeId server, Disk disk) {
    delegate().format(server, disk);
  }

  @Override
  default Optional<Function<Context<M>, Administrator<M>>> administrator() {
    return delegate().administrator();
  }

  @Override
  default Client<M, ?, ?> client(String service, Context<M> context) {
    return delegate().client(service, context);
  }

  @Override
  default boolean spreadsWork() {
    return delegate().spreadsWork();
  }

  @Override
  default int mostClients() {
    return delegate().mostClients();
  }

  @Override
  default List<Invariant> invariants() {
    return delegate().invariants();
  }

  @Override
  default boolean detectsFailures() {
    return delegate().detectsFailures();
  }

  @Override
  default Optional<LostWrites> lostWrites() {
    return delegate().lostWrites();
  }

  @Override
  default List<Sometimes> sometimes() {
    return delegate().sometimes();
  }

  @Override
  default SequencedMap<String, List<NodeId>> groups() {
    return delegate().groups();
  }

  @Override
  default NodeNames names() {
    return delegate().names();
  }

  @Override
  default boolean mayLead(NodeId server) {
    return delegate().mayLead(server);
  }

  @Override
  default FaultBudget budget() {
    return delegate().budget();
  }

  @Override
  default FaultBudget budget(String group) {
    return delegate().budget(group);
  }

  @Override
  default List<Timeout> timeouts() {
    return delegate().timeouts();
  }

  @Override
  default List<ConfigProblem> misfits(RunSettings run) {
    return delegate().misfits(run);
  }

  @Override
  default Recovery recovery() {
    return delegate().recovery();
  }

  @Override
  default List<NodeId> standaloneServers() {
    return ServerTraits.of(delegate()).standaloneServers();
  }

  @Override
  default List<NodeId> errorTargets() {
    return ServerTraits.of(delegate()).errorTargets();
  }

  @Override
  default List<ReplicaSet> replicaSets() {
    return ServerTraits.of(delegate()).replicaSets();
  }

  @Override
  default List<List<NodeId>> initialPlacement(Topology topology) {
    return ServerTraits.of(delegate()).initialPlacement(topology);
  }

  @Override
  default Duration nominalServiceTime(NodeId server) {
    return ServerTraits.of(delegate()).nominalServiceTime(server);
  }

  @Override
  default void formatSpare(Disk disk) {
    ServerTraits.of(delegate()).formatSpare(disk);
  }
}
