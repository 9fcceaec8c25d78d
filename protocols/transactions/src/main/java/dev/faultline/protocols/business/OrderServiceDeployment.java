package dev.faultline.protocols.business;

import dev.faultline.disk.DiskSettings;
import dev.faultline.protocols.client.Waits;
import dev.faultline.random.Distribution;
import dev.faultline.simulation.ClockAssumption;
import dev.faultline.simulation.Deployment;
import dev.faultline.simulation.FaultBudget;
import dev.faultline.simulation.Recovery;
import dev.faultline.simulation.Timeout;
import dev.faultline.values.DurationRange;
import dev.faultline.values.NodeId;
import dev.faultline.values.NodeNames;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;

/**
 * The base deployment of the service {@code orders}: the first server coordinates, and the others
 * run the services.
 *
 * @param <M> the protocol's messages
 */
public abstract class OrderServiceDeployment<M> implements Deployment<M> {
  private static final Duration LATENCY = Duration.ofMillis(1);

  private final String name;
  private final NodeId first;
  private final ServicePlacement places;
  private final Duration clientRetry;
  private final DurationRange retry;

  /**
   * @param name the group name of the central server
   * @param servers at least two
   * @param clientRetry the timeout of clients
   * @param retry the backoff of servers
   */
  protected OrderServiceDeployment(
      String name,
      List<NodeId> servers,
      List<String> services,
      Duration clientRetry,
      DurationRange retry) {
    this.name = name;
    this.first = servers.getFirst();
    this.places = new ServicePlacement(services, servers.subList(1, servers.size()));
    this.clientRetry = clientRetry;
    this.retry = retry;
  }

  /** Returns the central server, which runs no service. */
  protected final NodeId first() {
    return first;
  }

  protected final ServicePlacement places() {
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

  /** Returns the fault-free time to execute and compensate all steps in sequence. */
  protected static Duration stepByStep(Plan plan) {
    Duration step = LATENCY.multipliedBy(2).plus(Duration.ofMillis(20));
    return step.multipliedBy(2L * plan.steps().size());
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
