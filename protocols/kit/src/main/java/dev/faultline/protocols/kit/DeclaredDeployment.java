package dev.faultline.protocols.kit;

import dev.faultline.check.ConsistencyModel;
import dev.faultline.check.Invariant;
import dev.faultline.check.Sometimes;
import dev.faultline.disk.Disk;
import dev.faultline.node.Context;
import dev.faultline.node.Node;
import dev.faultline.simulation.ConsistencyGuarantees;
import dev.faultline.simulation.Deployment;
import dev.faultline.simulation.FaultBudget;
import dev.faultline.simulation.GuaranteedConsistencyModels;
import dev.faultline.simulation.Recovery;
import dev.faultline.simulation.ServerTraits;
import dev.faultline.simulation.Timeout;
import dev.faultline.stateview.StateView;
import dev.faultline.values.NodeId;
import dev.faultline.workload.Client;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.Supplier;
import org.apiguardian.api.API;

/**
 * A deployment that is described by a {@link DeploymentSpec}. Implement it with a record, and
 * override there what the spec does not cover:
 *
 * <pre>{@code
 * record Cluster(DeploymentSpec<Message> spec) implements DeclaredDeployment<Message> {}
 * }</pre>
 *
 * <p>Do not use a lambda: scenarios find the names of messages through the type argument.
 *
 * @param <M> the protocol's messages
 */
@API(status = API.Status.STABLE)
public interface DeclaredDeployment<M> extends Deployment<M>, ConsistencyGuarantees, ServerTraits {
  /** Returns the spec that describes this deployment. It must not be modified afterwards. */
  DeploymentSpec<M> spec();

  @Override
  default Node<M> node(Context<M> context) {
    List<DeploymentSpec.ServerRole<M>> roles = spec().roles;
    return roles.stream()
        .filter(role -> role.servers().contains(context.self()))
        .findFirst()
        .orElseGet(roles::getFirst)
        .program()
        .apply(context);
  }

  @Override
  default Client<M, ?, ?> client(String service, Context<M> context) {
    return Objects.requireNonNull(
            spec().client, "the deployment must declare a client with DeploymentSpec.client")
        .apply(context);
  }

  @Override
  default void format(NodeId server, Disk disk) {
    spec().format.accept(server, disk);
  }

  @Override
  default boolean isLinearizable(String service) {
    return spec().guarantees.map(GuaranteedConsistencyModels::isLinearizable).orElse(true);
  }

  @Override
  default List<ConsistencyModel> guarantees(String service) {
    return spec()
        .guarantees
        .orElseGet(() -> GuaranteedConsistencyModels.linearizableIf(isLinearizable(service)))
        .declared();
  }

  @Override
  default boolean spreadsWork() {
    return spec().spreadsWork;
  }

  @Override
  default List<Invariant> invariants() {
    return spec().invariants.stream().flatMap(factory -> factory.get().stream()).toList();
  }

  @Override
  default List<Sometimes> sometimes() {
    return spec().goals.stream().map(Supplier::get).toList();
  }

  @Override
  default SequencedMap<String, List<NodeId>> groups() {
    SequencedMap<String, List<NodeId>> groups = new LinkedHashMap<>();
    spec().roles.forEach(role -> groups.put(role.name(), role.servers()));
    return groups;
  }

  @Override
  default List<NodeId> standaloneServers() {
    return List.copyOf(spec().standalone);
  }

  @Override
  default boolean mayLead(NodeId server) {
    return spec().mayLead.test(server);
  }

  /**
   * Returns the fault budget: as many servers may stop as the roles allow in total, and no disk may
   * be lost or damaged.
   */
  @Override
  default FaultBudget budget() {
    int stopped = spec().roles.stream().mapToInt(role -> role.mayStop()).sum();
    return new FaultBudget(stopped, 0, spec().clocks, false);
  }

  /**
   * Returns the fault budget for one role: like {@link #budget()}, but with only the number of that
   * role's servers that may stop.
   */
  @Override
  default FaultBudget budget(String group) {
    FaultBudget all = budget();
    int stopped =
        spec().roles.stream()
            .filter(role -> role.name().equals(group))
            .mapToInt(role -> role.mayStop())
            .sum();
    return new FaultBudget(stopped, all.wiped(), all.clocks(), all.diskDamage(), all.timing());
  }

  @Override
  default List<Timeout> timeouts() {
    return List.copyOf(spec().timeouts);
  }

  @Override
  default Recovery recovery() {
    return spec().recovery.get();
  }

  @Override
  default <T> Optional<T> capability(Class<T> type) {
    return Deployment.super
        .capability(type)
        .or(() ->
            type == StateView.Provider.class && !spec().drawn.isEmpty()
                ? Optional.of(type.cast(new LatestFactsTable(spec().drawn)))
                : Optional.empty());
  }
}
