package dev.faultline.reports.story;

import dev.faultline.check.Invariant;
import dev.faultline.check.Model;
import dev.faultline.check.Violation;
import dev.faultline.fault.Effect;
import dev.faultline.fault.FaultAction;
import dev.faultline.fault.FaultSpan;
import dev.faultline.history.Operation;
import dev.faultline.history.Outcome;
import dev.faultline.recording.Recording;
import dev.faultline.service.Service;
import dev.faultline.simulation.RunResult;
import dev.faultline.simulation.Simulation;
import dev.faultline.values.NodeId;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * All that is known of a run, for those who tell of it.
 *
 * @param recording everything that happened in it, up to its first violation
 * @param system the servers of the system, members and spares
 * @param rules the rules that it was judged by; only what they say of themselves is asked
 * @param service what its clients used, if there were any
 * @param minimal was its scenario shrunk, so that the violation needs every fault?
 */
public record Account(
    RunResult result,
    Recording recording,
    List<NodeId> system,
    List<Invariant> rules,
    Optional<Service> service,
    boolean minimal) {
  public Account {
    system = List.copyOf(system);
    rules = List.copyOf(rules);
  }

  /** Of a scenario that was not shrunk. */
  public Account(
      RunResult result,
      Recording recording,
      List<NodeId> system,
      List<Invariant> rules,
      Optional<Service> service) {
    this(result, recording, system, rules, service, false);
  }

  /** The violation that the story is about: the first. */
  public Optional<Violation> violation() {
    return result.violations().stream().findFirst();
  }

  /** The clients, by name, also those that had nothing to do. */
  public SortedSet<NodeId> clients() {
    TreeSet<NodeId> clients = nodes();
    system.forEach(clients::remove);
    clients.remove(Simulation.ADMINISTRATOR);
    return clients;
  }

  /** The servers that had a part in the run, by name. */
  public SortedSet<NodeId> servers() {
    TreeSet<NodeId> servers = nodes();
    servers.retainAll(new HashSet<>(system));
    return servers;
  }

  /** All nodes that started, or were hit before they could. */
  private TreeSet<NodeId> nodes() {
    TreeSet<NodeId> nodes = new TreeSet<>();
    recording.starts().forEach(start -> nodes.add(start.node()));
    result.faults().forEach(fault -> nodes.addAll(fault.nodes()));
    return nodes;
  }

  /** The faults that did something, in order of time. */
  List<FaultSpan> faults() {
    return result.faults().stream().filter(fault -> fault.skipped().isEmpty()).toList();
  }

  /** What a fault did, as it was carried out. */
  Optional<Effect> effect(FaultSpan fault) {
    return result.actions().stream()
        .filter(action -> action.id().equals(fault.id()))
        .map(FaultAction::effect)
        .findFirst();
  }

  /** A rule by the name of its check; empty for a check of another kind. */
  public Optional<Invariant> rule(String check) {
    return rules.stream().filter(rule -> rule.name().equals(check)).findFirst();
  }

  /** What a client did, to be read after its name: {@code "got k4 = v17"}. */
  public String words(Operation operation) {
    return model()
        .map(model -> model.describe(operation.operation(), result(operation)))
        .orElseGet(() -> "did " + operation.operation());
  }

  /** The same in the words of a headline: {@code "read v17"}. */
  public String briefWords(Operation operation) {
    return model()
        .map(model -> model.describeBriefly(operation.operation(), result(operation)))
        .orElseGet(() -> words(operation));
  }

  /** What a client asked for: {@code "put k4 v17"}. */
  String request(Operation operation) {
    Record asked = operation.operation();
    return service
        .map(used ->
            (used.kindOf(asked) + " " + String.join(" ", used.fields(asked).values())).strip())
        .orElseGet(asked::toString);
  }

  @SuppressWarnings("unchecked") // a history of a service holds the service's operations
  Optional<Model<Object, Object, Object>> model() {
    return service.flatMap(Service::model).map(model -> (Model<Object, Object, Object>) model);
  }

  /** What an operation returned; empty when it failed, or nobody knows. */
  static Optional<Object> result(Operation operation) {
    return operation.outcome() instanceof Outcome.Ok<?> ok
        ? Optional.of(ok.result())
        : Optional.empty();
  }
}
