package dev.faultline.reports.story;

import dev.faultline.check.Anomaly;
import dev.faultline.check.Finding;
import dev.faultline.check.Invariant;
import dev.faultline.check.Model;
import dev.faultline.check.Violation;
import dev.faultline.fault.Effect;
import dev.faultline.fault.FaultAction;
import dev.faultline.fault.FaultSpan;
import dev.faultline.history.Operation;
import dev.faultline.history.Outcome;
import dev.faultline.network.NamedMessage;
import dev.faultline.recording.Recording;
import dev.faultline.service.CustomOperation;
import dev.faultline.service.CustomService;
import dev.faultline.service.DescribedService;
import dev.faultline.service.Service;
import dev.faultline.servicelevel.MeasuredOutages;
import dev.faultline.servicelevel.OutageGroup;
import dev.faultline.simulation.RunResult;
import dev.faultline.simulation.Simulation;
import dev.faultline.stateview.StateView;
import dev.faultline.values.NodeId;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The explanation input: everything that is known about a finished run, for its explanation (a
 * {@link Story}) and for the report page.
 *
 * @param recording all its events, up to the first violation
 * @param system the servers, including spares
 * @param rules the invariants that were checked; they are used only for their descriptions
 * @param service the service that its clients used, if any
 * @param minimal whether the scenario was shrunk, so that the violation needs every fault
 * @param workloadClients the clients of the workload, whether or not they started
 * @param stateView how the system draws its state, if it does
 */
public record ExplanationInput(
    RunResult result,
    Recording recording,
    List<NodeId> system,
    List<Invariant> rules,
    Optional<Service> service,
    boolean minimal,
    List<NodeId> workloadClients,
    Optional<StateView.Provider> stateView) {

  public ExplanationInput {
    system = List.copyOf(system);
    rules = List.copyOf(rules);
    workloadClients = List.copyOf(workloadClients);
  }

  /** Returns the run's first violation, which is the one to explain. */
  public Optional<Violation> violation() {
    return result.violations().stream().findFirst();
  }

  MeasuredOutages outages() {
    return MeasuredOutages.of(result.traffic().serviceLevels());
  }

  /** Returns the outage that held up the most load for the longest. */
  Optional<OutageGroup> worstOutage() {
    return OutageGroup.of(outages().all()).stream().findFirst();
  }

  /** Returns the clients, including idle ones, sorted by name. */
  public SortedSet<NodeId> clients() {
    TreeSet<NodeId> clients = nodes();
    clients.removeAll(servers());
    clients.remove(Simulation.ADMINISTRATOR);
    return clients;
  }

  /** Returns the servers that took part in the run, sorted by name. */
  public SortedSet<NodeId> servers() {
    TreeSet<NodeId> servers = nodes();
    Set<NodeId> declared = new HashSet<>(system);
    servers.removeIf(node -> !declared.contains(node) && !isOrchestrated(node));
    return servers;
  }

  /** Returns whether the run followed a schedule, so that its durations mean nothing. */
  public boolean hasSchedule() {
    return result.notes().schedule().isPresent();
  }

  /** Returns whether the system's hosts run containers. */
  public boolean hasPods() {
    return result.readings().hasContainers();
  }

  /** Pods are created during the run, so {@link #system} cannot list them. */
  private boolean isOrchestrated(NodeId node) {
    return hasPods()
        && !node.equals(Simulation.ADMINISTRATOR)
        && !workloadClients.contains(node.machine());
  }

  /** Returns all nodes that started, or that a fault hit before they could. */
  private TreeSet<NodeId> nodes() {
    TreeSet<NodeId> nodes = new TreeSet<>();
    recording.starts().forEach(start -> nodes.add(start.node()));
    result.faults().forEach(fault -> nodes.addAll(fault.nodes()));
    return nodes;
  }

  /**
   * Returns the faults that were not skipped, in time order; {@code explain} counts them from 1.
   */
  public List<FaultSpan> faults() {
    return result.faults().stream().filter(fault -> fault.skipped().isEmpty()).toList();
  }

  /** Returns the {@link Effect}, such as a crash or a partition, that an injected fault applied. */
  Optional<Effect> effect(FaultSpan fault) {
    return result.actions().stream()
        .filter(action -> action.id().equals(fault.id()))
        .map(FaultAction::effect)
        .findFirst();
  }

  /** Returns the invariant of this name; empty if the check is not an invariant. */
  public Optional<Invariant> rule(String check) {
    return rules.stream().filter(rule -> rule.name().equals(check)).findFirst();
  }

  /** Returns why a check matters, if it is an invariant that says so; otherwise "". */
  public String reason(String check) {
    return rule(check).map(Invariant::reason).orElse("");
  }

  /** Describes an operation and its result, to follow the client's name: {@code "got k4 = v17"}. */
  public String words(Operation operation) {
    return description(operation).orElseGet(() -> "did " + operation.operation());
  }

  /** Returns whether the service has words for an operation and its result. */
  boolean isDescribed(Operation operation) {
    return description(operation).isPresent();
  }

  private Optional<String> description(Operation operation) {
    return model()
        .map(model -> model.describe(operation.operation(), result(operation)))
        .or(() ->
            DescribedService.of(service)
                .map(own -> own.describe(operation.operation(), result(operation))))
        .or(() -> customWords(operation));
  }

  private static Optional<String> customWords(Operation operation) {
    return operation.operation() instanceof CustomOperation custom
        ? result(operation).map(result -> "learns that " + CustomService.describe(custom, result))
        : Optional.empty();
  }

  /** Describes an operation briefly, with its label if it has one: {@code "read v17 (R1)"}. */
  public String briefWords(Operation operation) {
    Optional<Finding.Witness> witness = witness(operation);
    // The operations of a finding may be on several keys, which the brief form omits.
    if (witness.isPresent()) {
      String steps = String.join("; ", witness.get().steps());
      return (model().isPresent() ? words(operation) : steps) + label(operation);
    }
    return model()
        .map(model -> model.describeBriefly(operation.operation(), result(operation)))
        .orElseGet(() -> words(operation));
  }

  /** Returns the text of an operation's bar; a finding's transaction fits only as its label. */
  public String barText(Operation operation) {
    return witness(operation)
        .filter(witness -> witness.steps().size() > 1)
        .map(Finding.Witness::label)
        .orElseGet(() -> briefWords(operation));
  }

  /** Returns the operation's part in the finding that is explained, if it has one. */
  private Optional<Finding.Witness> witness(Operation operation) {
    return violation().flatMap(Violation::anomaly).flatMap(Anomaly::report).stream()
        .flatMap(report -> report.findings().stream().limit(1))
        .flatMap(finding -> finding.witnesses().stream())
        .filter(witness -> witness.operation().id() == operation.id())
        .findFirst();
  }

  private String label(Operation operation) {
    return witness(operation).map(witness -> " (" + witness.label() + ")").orElse("");
  }

  /** Describes an operation's request: {@code "put k4 v17"}. */
  public String request(Operation operation) {
    Record asked = operation.operation();
    return service.map(used -> RequestFormatter.of(used, asked)).orElseGet(asked::toString)
        + label(operation);
  }

  @SuppressWarnings("unchecked") // a history of a service holds the service's operations
  Optional<Model<Object, Object, Object>> model() {
    return service.flatMap(Service::model).map(model -> (Model<Object, Object, Object>) model);
  }

  /** Returns whether the service's model says that an operation changes nothing. */
  boolean isRead(Operation operation) {
    return model()
        .filter(model ->
            model.effect(operation.operation(), result(operation)) instanceof Model.Effect.Nothing)
        .isPresent();
  }

  /** Returns an operation's result; empty if it failed or its outcome is unknown. */
  static Optional<Object> result(Operation operation) {
    return operation.outcome() instanceof Outcome.Ok<?> ok
        ? Optional.of(ok.result())
        : Optional.empty();
  }

  /** Returns whether the nodes run programs whose messages are only bytes. */
  public boolean hasOpaqueTraffic() {
    return recording().hasPrograms()
        && recording().steps().stream().noneMatch(step -> step.content() instanceof NamedMessage);
  }
}
