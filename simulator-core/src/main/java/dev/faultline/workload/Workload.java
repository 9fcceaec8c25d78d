package dev.faultline.workload;

import dev.faultline.engine.Engine;
import dev.faultline.history.History;
import dev.faultline.node.Machine;
import dev.faultline.random.Choices;
import dev.faultline.service.Service;
import dev.faultline.trace.Recorder;
import dev.faultline.values.NodeId;
import dev.faultline.values.Rate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Makes clients perform their operations, and keeps the history. */
public final class Workload {
  private final Service service;
  private final List<ClientDriver> drivers = new ArrayList<>();

  /** Looked up, never iterated. */
  private final Map<NodeId, ClientDriver> driverOf = new HashMap<>();

  private final WorkloadSettings settings;
  private final Choices choices;
  private final Menu menu;
  private final Ledger ledger;

  /** Those that were asked to probe last. */
  private List<ClientDriver> probing = drivers;

  /**
   * @param machines the machines of the clients, in order
   * @param operations explicit operations instead of generated ones
   * @param end when the fault phase ends, virtual nanoseconds: nothing is due later
   * @throws IllegalArgumentException when an explicit operation names a client that does not exist
   */
  public Workload(
      Engine engine,
      Recorder recorder,
      Choices choices,
      Service service,
      WorkloadSettings settings,
      List<Machine<?>> machines,
      Optional<List<PlannedOperation>> operations,
      long end) {
    this(
        engine,
        recorder,
        choices,
        service,
        settings,
        machines,
        operations,
        new Ledger(end, Optional.empty()));
  }

  /** The same with a ledger that may count operations rather than keep them. */
  public Workload(
      Engine engine,
      Recorder recorder,
      Choices choices,
      Service service,
      WorkloadSettings settings,
      List<Machine<?>> machines,
      Optional<List<PlannedOperation>> operations,
      Ledger ledger) {
    this.service = service;
    this.settings = settings;
    this.choices = choices;
    this.menu = new Menu(settings, service);
    this.ledger = ledger;
    Map<NodeId, List<PlannedOperation>> listed = byClient(operations.orElse(List.of()), machines);
    for (int i = 0; i < machines.size(); i++) {
      NodeId client = machines.get(i).id();
      OperationSource source =
          operations.isPresent()
              ? new ListedOperations(listed.getOrDefault(client, List.of()))
              : new GeneratedOperations(client, i, settings, menu, choices, 0);
      drivers.add(
          new ClientDriver(
              engine,
              recorder,
              ledger,
              machines.get(i),
              i,
              settings,
              source,
              attempt -> probe(client.name(), attempt)));
      driverOf.put(client, drivers.getLast());
    }
  }

  /** Each client's in order of time; looked up, never iterated. */
  private static Map<NodeId, List<PlannedOperation>> byClient(
      List<PlannedOperation> operations, List<Machine<?>> machines) {
    Set<NodeId> known = machines.stream().map(Machine::id).collect(Collectors.toSet());
    for (PlannedOperation operation : operations) {
      if (!known.contains(operation.client())) {
        throw new IllegalArgumentException("there is no client " + operation.client());
      }
    }
    return operations.stream()
        .sorted(Comparator.comparing(PlannedOperation::at))
        .collect(Collectors.groupingBy(PlannedOperation::client));
  }

  /** Schedules the first operation of every client. */
  public void begin() {
    drivers.forEach(ClientDriver::begin);
  }

  /** A node has crashed. If it is a client, its open and queued operations end with it. */
  public void crashed(NodeId node) {
    ClientDriver driver = driverOf.get(node);
    if (driver != null) {
      driver.crashed();
    }
  }

  /**
   * The fault phase is over, and a recovery follows.
   *
   * @param saturated whether an open loop left a server no idle time
   */
  public void endFaultPhase(boolean saturated) {
    ledger.endFaultPhase(
        drivers.stream().flatMapToLong(ClientDriver::openSince).toArray(), saturated);
  }

  /**
   * The faults are over, and the load of some clients goes on until {@link #endLoad}. It is drawn
   * from the settings alone, so it is the same after a recorded list as after what drew that list.
   */
  public void goOn(Set<NodeId> clients) {
    WorkloadSettings load = endless();
    for (int i = 0; i < drivers.size(); i++) {
      ClientDriver driver = drivers.get(i);
      if (clients.contains(driver.client())) {
        driver.goOn(
            new GeneratedOperations(driver.client(), i, load, menu, choices, ledger.until()));
      }
    }
  }

  /** The clients that are up; to be looked up, never iterated. */
  public Set<NodeId> clientsUp() {
    return drivers.stream()
        .filter(ClientDriver::isUp)
        .map(ClientDriver::client)
        .collect(Collectors.toSet());
  }

  /** Nothing more falls due; what waits still has its turn. */
  public void endLoad() {
    drivers.forEach(ClientDriver::endLoad);
  }

  /** Arrivals that come to an end are followed by as many a second as there were on average. */
  private WorkloadSettings endless() {
    boolean ends =
        switch (settings.arrivals().orElse(null)) {
          case Arrivals.Times times -> true;
          case Arrivals.Curve curve -> curve.points().getLast().perSecond() == 0;
          case null, default -> false;
        };
    if (!ends) {
      return settings;
    }
    double perNano = Math.min(1, Math.max(1.0, (double) ledger.due()) / ledger.until());
    return settings.withArrivals(Optional.of(new Rate(perNano * 1e9)), new Arrivals.Poisson());
  }

  /**
   * The faults are over: every client drops what it has not started, lets what is open end, and
   * then performs one write to show that the system works; another one if that does not succeed.
   *
   * @param patienceNanos how long such a write is kept up
   */
  public void probe(long patienceNanos) {
    probe(patienceNanos, 0, drivers.size());
  }

  /**
   * The same for some of the clients; progress is awaited of these from now on.
   *
   * @param first the place of the first among all, from 0
   * @param most how many
   */
  public void probe(long patienceNanos, int first, int most) {
    probing = List.copyOf(drivers.subList(first, Math.min(first + most, drivers.size())));
    probing.forEach(driver -> driver.probe(patienceNanos));
  }

  /** All clients write to one key, so that servers that get into each other's way are found out. */
  private Record probe(String client, long attempt) {
    String key = service.usesUpKeys() ? "probe-" + attempt : "k1";
    String value = client + "-probe-" + attempt;
    return service.kinds().stream()
        .filter(kind -> !kind.readsOnly())
        .findFirst()
        .map(kind -> service.draw(kind.name(), key, value, "none"))
        .orElseThrow(() -> new IllegalStateException(service.name() + " has nothing to write"));
  }

  /** The clients that are up and whose probe has not succeeded yet. */
  public List<NodeId> withoutProgress() {
    return probing.stream().filter(ClientDriver::isStuck).map(ClientDriver::client).toList();
  }

  /** Is any client up whose probe has not succeeded yet? Asked after every event. */
  public boolean awaitsProgress() {
    for (int i = 0; i < probing.size(); i++) {
      if (probing.get(i).isStuck()) {
        return true;
      }
    }
    return false;
  }

  /** Has any client shown that the system works? */
  public boolean hasProgressed() {
    return drivers.stream().anyMatch(ClientDriver::hasProgressed);
  }

  /** Nobody begins anything any more. */
  public void rest() {
    drivers.forEach(ClientDriver::rest);
  }

  /** Ends what is open: its outcome is unknown. */
  public void end() {
    drivers.forEach(ClientDriver::end);
  }

  /** How many operations there were so far. */
  public Ledger ledger() {
    return ledger;
  }

  /** Every operation so far; none where they are counted. */
  public History history() {
    return ledger.history();
  }

  /** The operations as they were due, those of the recovery left out: a replay's list. */
  public List<PlannedOperation> recording() {
    return ledger.recording();
  }
}
