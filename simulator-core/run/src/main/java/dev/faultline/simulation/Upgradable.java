package dev.faultline.simulation;

import dev.faultline.check.ConsistencyModel;
import dev.faultline.check.Invariant;
import dev.faultline.check.LostWrites;
import dev.faultline.check.Sometimes;
import dev.faultline.values.NodeId;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * A system that may get a rolling upgrade during a run. It starts as the first of two versions. The
 * invariants of both are checked, it tolerates only what both tolerate, and it may recover as
 * slowly as the slower one.
 *
 * @param <M> the messages of the protocol
 * @param before what every server runs at first, and clients and the administrator always
 * @param after what a server runs once it was upgraded
 */
public record Upgradable<M>(Deployment<M> before, Deployment<M> after)
    implements ForwardingDeployment<M> {
  /** Combines two versions of one protocol, which must use the same message type. */
  @SuppressWarnings("unchecked")
  public static <M> Upgradable<M> of(Deployment<M> before, Deployment<?> after) {
    return new Upgradable<>(before, (Deployment<M>) after);
  }

  @Override
  public Deployment<M> delegate() {
    return before;
  }

  @Override
  public boolean isLinearizable(String service) {
    return GuaranteedConsistencyModels.of(this, service).isLinearizable();
  }

  @Override
  public List<ConsistencyModel> guarantees(String service) {
    return GuaranteedConsistencyModels.of(before, service)
        .intersect(GuaranteedConsistencyModels.of(after, service))
        .declared();
  }

  @Override
  public boolean spreadsWork() {
    return before.spreadsWork() && after.spreadsWork();
  }

  @Override
  public List<Invariant> invariants() {
    return union(before.invariants(), after.invariants(), Invariant::name);
  }

  @Override
  public boolean detectsFailures() {
    return before.detectsFailures() || after.detectsFailures();
  }

  @Override
  public Optional<LostWrites> lostWrites() {
    return before.lostWrites().or(after::lostWrites);
  }

  @Override
  public List<Sometimes> sometimes() {
    return union(before.sometimes(), after.sometimes(), Sometimes::name);
  }

  @Override
  public List<Timeout> timeouts() {
    return union(before.timeouts(), after.timeouts(), Function.identity());
  }

  @Override
  public List<ConfigProblem> misfits(RunSettings run) {
    return union(before.misfits(run), after.misfits(run), Function.identity());
  }

  /** Concatenates two lists, keeping only the first element with each key. */
  private static <T> List<T> union(List<T> first, List<T> second, Function<T, ?> key) {
    Set<Object> seen = new HashSet<>();
    return Stream.concat(first.stream(), second.stream())
        .filter(each -> seen.add(key.apply(each)))
        .toList();
  }

  @Override
  public boolean mayLead(NodeId server) {
    return before.mayLead(server) || after.mayLead(server);
  }

  @Override
  public FaultBudget budget() {
    return before.budget().and(after.budget());
  }

  @Override
  public FaultBudget budget(String group) {
    return after.groups().containsKey(group)
        ? before.budget(group).and(after.budget(group))
        : before.budget(group);
  }

  @Override
  public Recovery recovery() {
    return before.recovery().orLater(after.recovery());
  }
}
