package dev.faultline.protocols.business;

import dev.faultline.check.FactCoverageGoal;
import dev.faultline.check.Sometimes;
import dev.faultline.diagnostic.DiagnosticCollector;
import dev.faultline.figures.MetricCollector;
import dev.faultline.protocols.business.BusinessFact.CannotUndo;
import dev.faultline.protocols.business.BusinessFact.Ended;
import dev.faultline.protocols.business.BusinessFact.Resumed;
import dev.faultline.protocols.client.Waits;
import dev.faultline.random.Distribution;
import dev.faultline.simulation.ConfigProblem;
import dev.faultline.simulation.DiagnosticProvider;
import dev.faultline.simulation.Recovery;
import dev.faultline.simulation.RunSettings;
import dev.faultline.simulation.ServerTraits;
import dev.faultline.simulation.Timeout;
import dev.faultline.stateview.Shapes;
import dev.faultline.stateview.StateView;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;

/**
 * The deployment of a workflow: its validation, timeouts, warnings and the parts of its recovery
 * bound that depend on the steps.
 *
 * @param <M> the protocol's messages
 * @param <C> its configuration
 */
public abstract class WorkflowDeployment<M, C extends WorkflowConfig>
    extends OrderServiceDeployment<M>
    implements MetricCollector.Provider, DiagnosticProvider, ServerTraits, StateView.Provider {
  /** The time that a new order may wait until slow services have cleared their backlog. */
  protected static final Duration BACKLOG = Duration.ofSeconds(10);

  protected final C config;
  protected final Plan plan;
  private final String protocol;

  /**
   * @param role the group name of the first server
   * @param planner builds the plan from the steps and services
   * @throws IllegalArgumentException if the workflow cannot run on these servers
   */
  protected WorkflowDeployment(
      String protocol,
      String role,
      C config,
      List<NodeId> servers,
      BiFunction<List<Step>, List<String>, Plan> planner) {
    super(
        role,
        requireTwo(protocol, role, servers),
        config.services(),
        config.clientRetry(),
        config.retry());
    config.business().requirePossible(role);
    this.protocol = protocol;
    this.config = config;
    this.plan = planner.apply(config.steps(), config.services());
  }

  private static List<NodeId> requireTwo(String protocol, String role, List<NodeId> servers) {
    if (servers.size() < 2) {
      String first = (role.matches("[aeiou].*") ? "an " : "a ") + role;
      String got = servers.isEmpty() ? "none" : "1 server";
      throw new IllegalArgumentException(
          protocol + " needs " + first + " and at least one server for the services, got " + got);
    }
    return servers;
  }

  /** Returns the server that accepts orders and waits for their steps. */
  protected NodeId frontend() {
    return first();
  }

  @Override
  public final List<NodeId> errorTargets() {
    return places().of(plan).stream().sorted().toList();
  }

  /** Returns the coverage goals of a saga. */
  @Override
  public List<Sometimes> sometimes() {
    return List.of(
        new FactCoverageGoal<>(protocol + "/completed", true, Ended.class, Ended::completed),
        new FactCoverageGoal<>(protocol + "/undone", false, Ended.class, it -> !it.completed()),
        new FactCoverageGoal<>(protocol + "/set-aside", CannotUndo.class),
        new FactCoverageGoal<>(protocol + "/resumed", Resumed.class));
  }

  /** Adds the timeouts of the steps before the pivot, except steps that run on the frontend. */
  @Override
  public final List<Timeout> timeouts() {
    Stream<Timeout> ofSteps =
        plan.steps().stream()
            .filter(step -> !plan.isPivot(step) && !plan.isBehindPivot(step))
            .filter(step -> !places().of(step.at()).equals(frontend()))
            .map(this::timeoutOf);
    return Stream.concat(super.timeouts().stream(), ofSteps).distinct().toList();
  }

  private Timeout timeoutOf(Step step) {
    String setting =
        step.within().isPresent() ? "steps[" + plan.steps().indexOf(step) + "].within" : "timeout";
    return Waits.ofPeer(
        setting, plan.limit(step, config.timeout()), "orders time out before a step can complete");
  }

  @Override
  public final List<ConfigProblem> misfits(RunSettings run) {
    return run.replayed()
        ? List.of()
        : WorkflowConfigWarnings.ofSlowSteps(plan, config.timeout(), "timeout");
  }

  @Override
  public final List<MetricCollector> collectors(long warmUpNanos, long durationNanos) {
    return List.of(new UncompensatedStepMetricCollector(plan, durationNanos));
  }

  @Override
  public final List<DiagnosticCollector> diagnosticCollectors(
      long warmUpNanos, long durationNanos) {
    return List.of(new StepTimeoutCollector(plan, runsLateSteps()));
  }

  /** Returns whether the protocol accepts steps that are not cancellable. */
  protected boolean runsLateSteps() {
    return true;
  }

  /** Returns the longest timeout of any step; {@code within} can exceed the default. */
  protected final Duration longestStep() {
    return plan.steps().stream()
        .map(step -> plan.limit(step, config.timeout()))
        .reduce(config.timeout(), BinaryOperator.maxBy(Comparator.<Duration>naturalOrder()));
  }

  /**
   * Returns how long an order with failing compensations can delay the others. It uses up all its
   * attempts, and a server whose retries all fail makes only one per maximum backoff.
   */
  protected final Duration failingToUndo(int attempts) {
    long failing = plan.steps().stream().filter(step -> step.undoFails().isPresent()).count();
    return config.retry().max().multipliedBy(failing * attempts);
  }

  /**
   * Returns a recovery phase that is extended by the step durations of two orders: one in flight
   * and the next. Requests for steps in progress use up retries, so each such step may also wait
   * for the maximum backoff. Quiescence also waits for the next reconciliation.
   */
  protected final Recovery withDurations(Duration bound, Duration rest, Duration perOrder) {
    List<Duration> longest =
        plan.steps().stream()
            .flatMap(step -> step.duration().stream())
            .map(Distribution::longest)
            .toList();
    Duration work = longest.stream().reduce(Duration.ZERO, Duration::plus).multipliedBy(2);
    Duration retries = config.retry().max().multipliedBy(longest.size());
    Duration reconciliation =
        plan.steps().stream()
            .flatMap(step -> step.reconcileEvery().stream())
            .max(Comparator.naturalOrder())
            .orElse(Duration.ZERO);
    return recovery(bound.plus(work), rest.plus(work).plus(reconciliation), perOrder.plus(retries));
  }

  @Override
  public final StateView stateView(Shapes shapes) {
    return new WorkflowStateView(shapes, plan);
  }
}
