package dev.faultline.workload;

import dev.faultline.engine.Engine;
import dev.faultline.history.History;
import dev.faultline.node.Machine;
import dev.faultline.random.Choices;
import dev.faultline.service.CustomOperation;
import dev.faultline.service.CustomService;
import dev.faultline.service.DefaultTimeout;
import dev.faultline.service.Service;
import dev.faultline.trace.Recorder;
import dev.faultline.values.NodeId;
import dev.faultline.values.Rate;
import dev.faultline.values.Share;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.LongUnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Makes clients perform their operations, and keeps the history. */
public final class Workload {

  private static final long SLOW_PROBE_PAUSE_NANOS = 100_000_000;

  private final Service service;
  private final List<ClientDriver> drivers = new ArrayList<>();

  /** The driver of each client; never iterated. */
  private final Map<NodeId, ClientDriver> driverOf = new HashMap<>();

  private final WorkloadSettings settings;
  private final Choices choices;
  private final OperationMix mix;
  private final Ledger ledger;
  private final Optional<Pacing> pacing;
  private final Probes probes = new Probes();

  /** The drivers of the clients whose probe writes are currently awaited. */
  private List<ClientDriver> probing = drivers;

  private boolean probesLikeLoad;
  private String probeKey = "k1";
  private int finalReaders;

  /** Creates a workload with a ledger that may count operations instead of keeping them. */
  public Workload(
      Engine engine,
      Recorder recorder,
      Choices choices,
      Service service,
      WorkloadSettings settings,
      List<Machine<?>> machines,
      Optional<List<PlannedOperation>> operations,
      Ledger ledger) {
    this(
        engine,
        recorder,
        choices,
        service,
        settings,
        machines,
        operations,
        ledger,
        Optional.empty());
  }

  /** Creates a workload whose closed loop, if it has one, is paced. */
  public Workload(
      Engine engine,
      Recorder recorder,
      Choices choices,
      Service service,
      WorkloadSettings settings,
      List<Machine<?>> machines,
      Optional<List<PlannedOperation>> operations,
      Ledger ledger,
      Optional<Pacing> pacing) {
    this.pacing = pacing.filter(any -> settings.isClosedLoop());
    this.service = service;
    this.settings = settings;
    this.choices = choices;
    this.mix = new OperationMix(settings, service);
    this.ledger = ledger;
    Map<NodeId, List<PlannedOperation>> listed = byClient(operations.orElse(List.of()), machines);
    LongUnaryOperator pacer = pacer(0);
    int timedRequests = service instanceof DefaultTimeout timed ? timed.timedRequests() : 1;
    for (int i = 0; i < machines.size(); i++) {
      NodeId client = machines.get(i).id();
      OperationSource source =
          operations.isPresent()
              ? new ExplicitOperationSource(listed.getOrDefault(client, List.of()))
              : new RandomOperationSource(client, i, settings, mix, choices, 0, pacer);
      drivers.add(
          new ClientDriver(
              engine,
              recorder,
              ledger,
              machines.get(i),
              i,
              settings,
              timedRequests,
              source,
              probes));
      driverOf.put(client, drivers.getLast());
    }
  }

  private LongUnaryOperator pacer(long start) {
    return pacing.isPresent()
        ? new Pacer(pacing.get(), choices, start)
        : LongUnaryOperator.identity();
  }

  /** Groups operations by client, each in time order; the map is never iterated. */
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

  /** Numbers the generated operations from above this count, and so their unique values. */
  public void skipNumbers(long count) {
    drivers.forEach(driver -> driver.skipNumbers(count));
  }

  /** Adds an explicit operation to a run that has begun. */
  public void plan(PlannedOperation operation) {
    driver(operation.client()).plan(operation);
  }

  /** Makes a client start an operation now, in place of {@link #begin}. It has no timeout. */
  public void invokeNow(NodeId client, Record operation) {
    driver(client).invokeNow(operation);
  }

  public boolean hasOpenOperation(NodeId node) {
    return driverOf.containsKey(node) && driver(node).hasOpenOperation();
  }

  /** Ends the open operation of a client with an unknown outcome. */
  public void abandon(NodeId client) {
    driver(client).abandon();
  }

  private ClientDriver driver(NodeId client) {
    return Objects.requireNonNull(driverOf.get(client), "not a client");
  }

  /** Handles a node's crash: if it is a client, its open and queued operations end. */
  public void crashed(NodeId node) {
    ClientDriver driver = driverOf.get(node);
    if (driver != null) {
      driver.crashed();
    }
  }

  /** Marks the start of recovery. */
  public void endFaultPhase(FaultPhaseEnd state) {
    ledger.endFaultPhase(
        drivers.stream().flatMapToLong(ClientDriver::openScheduledTimes).toArray(), state);
  }

  /**
   * Continues the load of these clients after the faults, until {@link #endLoad}. It is generated
   * from the settings alone, so a replay gets the same load as the original run.
   */
  public void goOn(Set<NodeId> clients) {
    WorkloadSettings load = unboundedLoad();
    mix.forgetUses();
    LongUnaryOperator pacer = pacer(ledger.until());
    for (int i = 0; i < drivers.size(); i++) {
      ClientDriver driver = drivers.get(i);
      if (clients.contains(driver.client())) {
        driver.continueWith(
            new RandomOperationSource(
                driver.client(), i, load, mix, choices, ledger.until(), pacer));
      }
    }
  }

  /** Returns the running clients as a set that must never be iterated. */
  public Set<NodeId> clientsUp() {
    return drivers.stream()
        .filter(ClientDriver::isUp)
        .map(ClientDriver::client)
        .collect(Collectors.toSet());
  }

  public long openOperations() {
    return drivers.stream().flatMapToLong(ClientDriver::openScheduledTimes).count();
  }

  /** Stops scheduling operations; queued ones still start. */
  public void endLoad() {
    drivers.forEach(ClientDriver::endLoad);
  }

  /** Returns the load after the faults: finite arrivals become Poisson ones at their mean rate. */
  private WorkloadSettings unboundedLoad() {
    boolean ends =
        switch (settings.arrivals().orElse(null)) {
          case Arrivals.Times times -> true;
          case Arrivals.Curve curve -> curve.points().getLast().perSecond() == 0;
          case null, default -> false;
        };
    if (!ends) {
      return settings;
    }
    double perNano = Math.min(1, Math.max(1.0, (double) ledger.scheduledCount()) / ledger.until());
    return settings.withArrivals(Optional.of(new Rate(perNano * 1e9)), new Arrivals.Poisson());
  }

  /**
   * Starts the probes of at most {@code most} clients from index {@code first}; only their progress
   * is awaited from now on. Each of these clients drops its queue, lets open operations end, and
   * then retries writes with this timeout until one succeeds.
   */
  public void probe(long timeoutNanos, int first, int most) {
    probing = List.copyOf(drivers.subList(first, Math.min(first + most, drivers.size())));
    if (probesLikeLoad) {
      long timeout = Math.min(timeoutNanos, settings.timeout().toNanos());
      probing.forEach(driver -> driver.probe(timeout, Math.min(SLOW_PROBE_PAUSE_NANOS, timeout)));
    } else {
      probing.forEach(driver -> driver.probe(timeoutNanos, ClientDriver.PAUSE_AFTER_FAILURE));
    }
  }

  /**
   * Makes probes use the workload's mix and timeout, for clients that may support no other
   * operations and never retry by themselves.
   */
  public void probeLikeLoad() {
    probesLikeLoad = true;
  }

  /** Gives probe writes their own key if they would replace a value that final reads must see. */
  public void preserveWrittenValues() {
    if (FinalReadPlan.mayReplaceValue(service, probes.create(NodeId.of("c1"), 1, 0))) {
      probeKey = "probe";
    }
  }

  /**
   * One write shows progress. Which custom operations write is unknown, so each in the mix must
   * succeed. All clients use one key, to expose livelock among servers.
   */
  private final class Probes implements ClientDriver.ProbeSource {
    @Override
    public int required() {
      return service instanceof CustomService ? (int) kinds().count() : 1;
    }

    @Override
    public Record create(NodeId client, long attempt, int succeeded) {
      String key = service.usesUpKeys() ? "probe-" + attempt : probeKey;
      String value = client + "-probe-" + attempt;
      return kinds()
          .skip(succeeded)
          .findFirst()
          .map(kind -> service.draw(kind.name(), key, value, "none"))
          .orElseThrow(() -> new IllegalStateException(service.name() + " has no write operation"));
    }

    private Stream<Service.Kind> kinds() {
      return service.kinds().stream()
          .filter(kind ->
              (probesLikeLoad || service instanceof CustomService)
                  ? !settings.mix().getOrDefault(kind.name(), Share.NONE).isNone()
                  : !kind.readsOnly())
          .sorted(Comparator.comparing(Service.Kind::readsOnly));
    }
  }

  /** Returns the name of the custom operation that the first client without progress retries. */
  public Optional<String> stalledCustomOperation() {
    return probing.stream()
        .filter(ClientDriver::awaitsProbe)
        .findFirst()
        .flatMap(ClientDriver::lastProbe)
        .filter(CustomOperation.class::isInstance)
        .map(service::kindOf);
  }

  /** Returns the clients that are up and whose probe has not succeeded yet. */
  public List<NodeId> withoutProgress() {
    return probing.stream().filter(ClientDriver::awaitsProbe).map(ClientDriver::client).toList();
  }

  /** Returns whether a running client's probe has yet to succeed; called after every event. */
  public boolean awaitsProgress() {
    for (int i = 0; i < probing.size(); i++) {
      if (probing.get(i).awaitsProbe()) {
        return true;
      }
    }
    return false;
  }

  /** Returns whether any client's probe has succeeded. */
  public boolean hasProgressed() {
    return drivers.stream().anyMatch(ClientDriver::hasProgressed);
  }

  /** Stops the load and drops all queued operations. */
  public void rest() {
    drivers.forEach(ClientDriver::stop);
  }

  /** Makes the running clients read the keys that were written. No operation may be open. */
  public void beginFinalReads() {
    List<ClientDriver> readers = drivers.stream().filter(ClientDriver::isUp).toList();
    List<List<Record>> plan = FinalReadPlan.of(service, history().operations(), readers.size());
    finalReaders = readers.size();
    for (int i = 0; i < readers.size(); i++) {
      readers.get(i).runInTurn(plan.get(i).iterator(), () -> finalReaders--);
    }
  }

  /** Like {@link #beginFinalReads}, with the operations that a function creates for each client. */
  public void beginFinalOperations(long now, Function<NodeId, FinalOperations> ofClient) {
    List<ClientDriver> running = drivers.stream().filter(ClientDriver::isUp).toList();
    finalReaders = running.size();
    for (ClientDriver driver : running) {
      driver.runFinal(ofClient.apply(driver.client()), now, Optional.empty(), () -> finalReaders--);
    }
  }

  public boolean awaitsFinalReads() {
    return finalReaders > 0;
  }

  /** Ends all open operations with an unknown outcome. */
  public void end() {
    drivers.forEach(ClientDriver::end);
  }

  public Ledger ledger() {
    return ledger;
  }

  /** Returns every operation so far; the history is empty if operations are only counted. */
  public History history() {
    return ledger.history();
  }

  /** Returns the operations scheduled in the fault phase, for replay. */
  public List<PlannedOperation> recording() {
    return ledger.recording();
  }
}
