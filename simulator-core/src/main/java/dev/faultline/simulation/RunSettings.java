package dev.faultline.simulation;

import dev.faultline.clock.ClockSettings;
import dev.faultline.disk.DiskSettings;
import dev.faultline.fault.FaultAction;
import dev.faultline.fault.FaultRule;
import dev.faultline.network.Domains;
import dev.faultline.network.NetworkSettings;
import dev.faultline.network.Placement;
import dev.faultline.random.Chance;
import dev.faultline.random.Distribution;
import dev.faultline.values.NodeId;
import dev.faultline.values.Semantics;
import dev.faultline.workload.PlannedOperation;
import dev.faultline.workload.WorkloadSettings;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apiguardian.api.API;

/**
 * Everything that decides a run, but for the system and its configuration.
 *
 * @param seed the seed of every random decision
 * @param chance how random decisions are answered, other than by the seed alone
 * @param duration length of the fault phase
 * @param nodes the servers that are members of the system from the start, in order
 * @param spares servers that are up from the start and members of nothing until an order adds them
 * @param upgrade the system as upgraded servers run it; empty when there is nothing to upgrade to
 * @param network links between all nodes
 * @param disk disks of all servers
 * @param clock clocks of all nodes
 * @param service how long a server takes to serve one message; empty for no time
 * @param actions explicit faults
 * @param rules faults that repeat
 * @param workload what clients do; empty for a run without generated clients
 * @param operations explicit operations; they replace the generated ones when there are any or
 *     {@code replayed} says so
 * @param replayed the actions and operations are a recording: rules and the workload's generator
 *     stay off
 * @param recovery what ends with the fault phase, before progress is judged
 * @param bounds where a run gives up
 * @param warmUp latency, availability and the load of servers are measured from then on
 * @param history what is kept of the operations
 * @param semantics the version of simulated behaviour
 */
@API(status = API.Status.STABLE)
public record RunSettings(
    long seed,
    Chance chance,
    Duration duration,
    List<NodeId> nodes,
    List<NodeId> spares,
    Optional<Deployment<?>> upgrade,
    NetworkSettings network,
    DiskSettings disk,
    ClockSettings clock,
    Optional<Distribution> service,
    List<FaultAction> actions,
    List<FaultRule> rules,
    Optional<WorkloadSettings> workload,
    List<PlannedOperation> operations,
    boolean replayed,
    Healing recovery,
    Bounds bounds,
    Duration warmUp,
    Retention history,
    Semantics semantics) {
  public RunSettings {
    nodes = List.copyOf(nodes);
    spares = List.copyOf(spares);
    actions = List.copyOf(actions);
    rules = List.copyOf(rules);
    operations = List.copyOf(operations);
  }

  /** For a run with the current semantics. */
  public RunSettings(
      long seed,
      Chance chance,
      Duration duration,
      List<NodeId> nodes,
      List<NodeId> spares,
      Optional<Deployment<?>> upgrade,
      NetworkSettings network,
      DiskSettings disk,
      ClockSettings clock,
      Optional<Distribution> service,
      List<FaultAction> actions,
      List<FaultRule> rules,
      Optional<WorkloadSettings> workload,
      List<PlannedOperation> operations,
      boolean replayed,
      Healing recovery,
      Bounds bounds,
      Duration warmUp,
      Retention history) {
    this(
        seed,
        chance,
        duration,
        nodes,
        spares,
        upgrade,
        network,
        disk,
        clock,
        service,
        actions,
        rules,
        workload,
        operations,
        replayed,
        recovery,
        bounds,
        warmUp,
        history,
        Semantics.CURRENT);
  }

  /** For a run that is measured from its start and keeps its history. */
  public RunSettings(
      long seed,
      Chance chance,
      Duration duration,
      List<NodeId> nodes,
      List<NodeId> spares,
      Optional<Deployment<?>> upgrade,
      NetworkSettings network,
      DiskSettings disk,
      ClockSettings clock,
      Optional<Distribution> service,
      List<FaultAction> actions,
      List<FaultRule> rules,
      Optional<WorkloadSettings> workload,
      List<PlannedOperation> operations,
      boolean replayed,
      Healing recovery,
      Bounds bounds) {
    this(
        seed,
        chance,
        duration,
        nodes,
        spares,
        upgrade,
        network,
        disk,
        clock,
        service,
        actions,
        rules,
        workload,
        operations,
        replayed,
        recovery,
        bounds,
        Duration.ZERO,
        Retention.FULL);
  }

  /** A world without faults and clients, with default disks and true clocks. */
  public static RunSettings calm(long seed, Duration duration, List<NodeId> nodes) {
    return new RunSettings(
        seed,
        Chance.PLAIN,
        duration,
        nodes,
        List.of(),
        Optional.empty(),
        NetworkSettings.CALM,
        DiskSettings.DEFAULT,
        ClockSettings.TRUE,
        Optional.empty(),
        List.of(),
        List.of(),
        Optional.empty(),
        List.of(),
        false,
        Healing.ALL,
        Bounds.DEFAULT);
  }

  /** All servers: members and spares, in order. */
  public List<NodeId> servers() {
    return Stream.concat(nodes.stream(), spares.stream()).toList();
  }

  /** Where servers and clients stand. */
  public Placement placement() {
    Domains domains = network.geography().domains();
    if (domains.isEmpty()) {
      return Placement.NONE;
    }
    return new Placement(domains, servers(), clients());
  }

  /** Those of the workload. */
  public List<NodeId> clients() {
    int clients = workload.map(WorkloadSettings::clients).orElse(0);
    return IntStream.rangeClosed(1, clients).mapToObj(i -> NodeId.of("c" + i)).toList();
  }

  /** The same with another network. */
  public RunSettings with(NetworkSettings other) {
    return edited(draft -> draft.network = other);
  }

  /** The same with other disks. */
  public RunSettings with(DiskSettings other) {
    return edited(draft -> draft.disk = other);
  }

  /** The same with other clocks. */
  public RunSettings with(ClockSettings other) {
    return edited(draft -> draft.clock = other);
  }

  /** The same with clients. */
  public RunSettings with(WorkloadSettings other) {
    return edited(draft -> draft.workload = Optional.of(other));
  }

  /** The same with other bounds. */
  public RunSettings with(Bounds other) {
    return edited(draft -> draft.bounds = other);
  }

  /** The same, keeping so much of its operations. */
  public RunSettings with(Retention other) {
    return edited(draft -> draft.history = other);
  }

  /** The same under another version of simulated behaviour. */
  public RunSettings with(Semantics other) {
    return edited(draft -> draft.semantics = other);
  }

  /** The same, measured from a moment on. */
  public RunSettings withWarmUp(Duration other) {
    return edited(draft -> draft.warmUp = other);
  }

  /** The same with these faults. */
  public RunSettings withFaults(List<FaultAction> explicit, List<FaultRule> repeated) {
    return edited(draft -> {
      draft.actions = explicit;
      draft.rules = repeated;
    });
  }

  /** A replay of recorded faults and operations: nothing is drawn in their place. */
  public RunSettings replaying(
      List<FaultAction> recordedActions, List<PlannedOperation> recordedOperations) {
    return edited(draft -> {
      draft.actions = recordedActions;
      draft.rules = List.of();
      draft.operations = recordedOperations;
      draft.replayed = true;
    });
  }

  private RunSettings edited(Consumer<Draft> edit) {
    Draft draft = new Draft(this);
    edit.accept(draft);
    return new RunSettings(
        seed,
        chance,
        duration,
        nodes,
        spares,
        upgrade,
        draft.network,
        draft.disk,
        draft.clock,
        service,
        draft.actions,
        draft.rules,
        draft.workload,
        draft.operations,
        draft.replayed,
        recovery,
        draft.bounds,
        draft.warmUp,
        draft.history,
        draft.semantics);
  }

  /** Settings while some of them are being replaced. */
  private static final class Draft {
    private NetworkSettings network;
    private DiskSettings disk;
    private ClockSettings clock;
    private List<FaultAction> actions;
    private List<FaultRule> rules;
    private Optional<WorkloadSettings> workload;
    private List<PlannedOperation> operations;
    private boolean replayed;
    private Bounds bounds;
    private Duration warmUp;
    private Retention history;
    private Semantics semantics;

    Draft(RunSettings from) {
      network = from.network;
      disk = from.disk;
      clock = from.clock;
      actions = from.actions;
      rules = from.rules;
      workload = from.workload;
      operations = from.operations;
      replayed = from.replayed;
      bounds = from.bounds;
      warmUp = from.warmUp;
      history = from.history;
      semantics = from.semantics;
    }
  }

  /**
   * Where a run gives up and is undecided.
   *
   * @param events in the whole run
   * @param eventsPerInstant at one moment of virtual time
   */
  public record Bounds(long events, long eventsPerInstant) {
    public static final Bounds DEFAULT = new Bounds(500_000_000L, 1_000_000L);
  }
}
