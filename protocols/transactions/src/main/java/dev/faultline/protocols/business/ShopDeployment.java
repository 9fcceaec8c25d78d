package dev.faultline.protocols.business;

import dev.faultline.disk.DiskSettings;
import dev.faultline.protocols.client.Waits;
import dev.faultline.random.Distribution;
import dev.faultline.simulation.ClockAssumption;
import dev.faultline.simulation.Deployment;
import dev.faultline.simulation.FaultBudget;
import dev.faultline.simulation.Misfit;
import dev.faultline.simulation.Recovery;
import dev.faultline.simulation.Timeout;
import dev.faultline.values.DurationRange;
import dev.faultline.values.Durations;
import dev.faultline.values.NodeId;
import dev.faultline.values.NodeNames;
import dev.faultline.values.Semantics;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;

/**
 * The base deployment of the service {@code orders}: the first server coordinates, and the others run the services.
 * @param <M> the protocol's messages
 */
public abstract class ShopDeployment<M> implements Deployment<M> {
  private static final Duration LATENCY = Duration.ofMillis(1);

  private final String name;
  private final NodeId first;
  private final Places places;
  private final Duration clientRetry;
  private final DurationRange retry;

  /**
   * @param name the group name of the central server
   * @param servers at least two
   * @param clientRetry the timeout of clients
   * @param retry the backoff of servers
   */
  protected ShopDeployment(
      String name,
      List<NodeId> servers,
      List<String> services,
      Duration clientRetry,
      DurationRange retry) {
    this.name = name;
    this.first = servers.getFirst();
    this.places = new Places(services, servers.subList(1, servers.size()));
    this.clientRetry = clientRetry;
    this.retry = retry;
  }

  /** Returns the central server, which runs no service. */
  protected final NodeId first() {
    return first;
  }

  protected final Places places() {
    return places;
  }

  @Override
  public SequencedMap<String, List<NodeId>> groups() {
    SequencedMap<String, List<NodeId>> groups = new LinkedHashMap<>();
    groups.put(name, List.of(first));
    groups.putAll(places.groups());
    return groups;
  }

  /**
   * Names each server after its service. A server that runs several services gets all their names,
   * such as {@code stock+payment}.
   */
  @Override
  public NodeNames names() {
    Map<NodeId, String> names = new LinkedHashMap<>();
    groups()
        .forEach((group, servers) ->
            names.merge(servers.getFirst(), group, (one, next) -> one + "+" + next));
    return new NodeNames(names);
  }

  /** There is no leader: the central server is fixed. */
  @Override
  public boolean mayLead(NodeId server) {
    return false;
  }

  /**
   * Returns the tolerated faults. Availability needs all servers: while a service is down, its
   * orders wait or are compensated. Safety does not depend on time.
   */
  @Override
  public FaultBudget budget() {
    return new FaultBudget(0, 0, new ClockAssumption.None(), false);
  }

  @Override
  public List<Timeout> timeouts() {
    return List.of(Waits.ofClients(clientRetry), Waits.ofRequests(retry));
  }

  /**
   * Returns {@code others}, followed by the timeouts of the steps before the pivot.
   *
   * @param orchestrator the server that waits for steps; its own steps are left out, because they
   *     need no round trip
   */
  protected final List<Timeout> withStepLimits(
      List<Timeout> others, Plan plan, Duration patience, NodeId orchestrator) {
    Stream<Timeout> limits =
        plan.steps().stream()
            .filter(step -> !plan.isPivot(step) && !plan.isBehindPivot(step))
            .filter(step -> !places.of(step.at()).equals(orchestrator))
            .map(step -> stepLimit(plan, step, patience));
    return Stream.concat(others.stream(), limits).distinct().toList();
  }

  private static Timeout stepLimit(Plan plan, Step step, Duration patience) {
    String setting =
        step.within().isPresent() ? "steps[" + plan.steps().indexOf(step) + "].within" : "patience";
    return Waits.ofPeer(
        setting, plan.limit(step, patience), "orders time out before a step can be done");
  }

  /** Returns the longest timeout of any step; {@code within} can exceed the default. */
  protected static Duration longestStep(Plan plan, Duration patience, Semantics semantics) {
    return semantics.isAtLeast(Semantics.V2)
        ? plan.steps().stream()
            .map(step -> plan.limit(step, patience))
            .reduce(patience, BinaryOperator.maxBy(Comparator.<Duration>naturalOrder()))
        : patience;
  }

  /**
   * Returns how long one order with failing compensations can delay the other orders. Such an order
   * is set aside only after all its attempts, and while no retry succeeds, a server makes only one
   * retry per maximum backoff, shared among all its orders.
   */
  protected final Duration failingToUndo(Plan plan, int attempts, Semantics semantics) {
    long failing = plan.steps().stream().filter(step -> step.sticks().isPresent()).count();
    return semantics.isAtLeast(Semantics.V2)
        ? retry.max().multipliedBy(failing * attempts)
        : Duration.ZERO;
  }

  /** Returns the fault-free time to execute and compensate all steps in sequence. */
  protected static Duration stepByStep(Plan plan) {
    Duration step = LATENCY.multipliedBy(2).plus(Duration.ofMillis(20));
    return step.multipliedBy(2L * plan.steps().size());
  }

  /**
   * Extends a recovery phase by the step durations of two orders: one in flight and the next.
   * Requests for steps in progress use up retries, so each step may also wait for the maximum
   * backoff.
   */
  protected final Recovery withDurations(Recovery usual, Plan plan) {
    List<Duration> longest =
        plan.steps().stream()
            .flatMap(step -> step.duration().stream())
            .map(Distribution::longest)
            .toList();
    Duration work = longest.stream().reduce(Duration.ZERO, Duration::plus).multipliedBy(2);
    Duration retries = retry.max().multipliedBy(longest.size());
    return new Recovery(
        usual.latency(),
        usual.sync(),
        usual.bound().plus(work),
        usual.catchUp().plus(retries),
        usual.turn().plus(retries),
        usual.core(),
        usual.settling(),
        usual.rest().plus(work));
  }

  /** Returns a warning for each step whose median duration reaches its timeout. */
  protected static List<Misfit> slowSteps(Plan plan, Duration patience) {
    List<Misfit> misfits = new ArrayList<>();
    for (Step step : plan.steps()) {
      Duration limit = plan.limit(step, patience);
      Duration median = step.duration().map(ShopDeployment::median).orElse(Duration.ZERO);
      if (step.duration().isPresent()
          && !plan.isBehindPivot(step)
          && median.compareTo(limit) >= 0) {
        misfits.add(
            new Misfit(
                "steps[" + plan.steps().indexOf(step) + "].duration",
                "most orders time out, since '"
                    + step.name()
                    + "' is given up after "
                    + Durations.format(limit)
                    + "; raise "
                    + (step.within().isPresent() && !plan.isPivot(step)
                        ? "its within"
                        : "patience"),
                /* refused= */ false));
      }
    }
    return misfits;
  }

  static Duration median(Distribution times) {
    return Duration.ofNanos(times.sample(Long.MIN_VALUE)); // half of all 64-bit numbers are below
  }

  /** Returns a recovery phase that needs all servers, with bounds for progress and quiescence. */
  protected final Recovery recovery(Duration bound, Duration rest) {
    return recovery(bound, rest, Duration.ZERO);
  }

  /**
   * Returns a recovery phase that needs all servers, and in which each order may delay all others
   * by {@code perOrder}. This applies to orders left from the fault phase and to those that probe
   * for recovery.
   */
  protected final Recovery recovery(Duration bound, Duration rest, Duration perOrder) {
    Recovery recovery =
        new Recovery(
            new Distribution.Constant(LATENCY),
            DiskSettings.DEFAULT.sync(),
            bound,
            perOrder,
            perOrder,
            1 + places.servers().size(),
            Optional.empty());
    return recovery.restingWithin(rest);
  }
}
