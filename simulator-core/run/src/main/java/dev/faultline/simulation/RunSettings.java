package dev.faultline.simulation;

import dev.faultline.clock.ClockSettings;
import dev.faultline.disk.DiskSettings;
import dev.faultline.fault.Effect;
import dev.faultline.fault.FaultAction;
import dev.faultline.fault.FaultRule;
import dev.faultline.network.Domains;
import dev.faultline.network.NetworkSettings;
import dev.faultline.network.Placement;
import dev.faultline.random.Distribution;
import dev.faultline.random.RandomnessOverrides;
import dev.faultline.service.Service;
import dev.faultline.values.NodeId;
import dev.faultline.values.Sections;
import dev.faultline.values.Share;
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
 * All inputs of a run other than the system and its configuration. Start from {@link #calm} and use
 * the {@code with} methods.
 *
 * @param seed the seed of every random decision
 * @param chance how random decisions deviate from those of the plain seed
 * @param duration length of the fault phase
 * @param nodes the servers that are members of the system from the start, in order
 * @param spares servers that run from the start but are not members until an admin command adds
 *     them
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
 * @param recovery which faults are healed before progress is checked
 * @param bounds the event limits at which the run is aborted
 * @param warmUp latency, availability and the load of servers are measured from then on
 * @param history what is kept of the operations
 * @param extensions the optional sections of the scenario, such as {@code slo}
 */
@API(status = API.Status.STABLE)
public record RunSettings(
    long seed,
    RandomnessOverrides chance,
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
    HealingPolicy recovery,
    Bounds bounds,
    Duration warmUp,
    Retention history,
    Sections extensions) {
  public RunSettings {
    nodes = List.copyOf(nodes);
    spares = List.copyOf(spares);
    actions = List.copyOf(actions);
    rules = List.copyOf(rules);
    operations = List.copyOf(operations);
  }

  /** Returns settings without faults or clients, with default disks and accurate clocks. */
  public static RunSettings calm(long seed, Duration duration, List<NodeId> nodes) {
    return new RunSettings(
        seed,
        RandomnessOverrides.PLAIN,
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
        HealingPolicy.ALL,
        Bounds.DEFAULT,
        Duration.ZERO,
        Retention.FULL,
        Sections.NONE);
  }

  /** Returns all servers: the members and then the spares. */
  public List<NodeId> servers() {
    return Stream.concat(nodes.stream(), spares.stream()).toList();
  }

  /** Returns the effects of all explicit and repeating faults. */
  @API(status = API.Status.INTERNAL)
  public Stream<Effect> effects() {
    return Stream.concat(
        actions.stream().map(FaultAction::effect), rules.stream().map(FaultRule::effect));
  }

  /** Returns the {@link #effects} of one type. */
  @API(status = API.Status.INTERNAL)
  public <E extends Effect> Stream<E> effects(Class<E> type) {
    return effects().filter(type::isInstance).map(type::cast);
  }

  /** Returns whether the workload's mix has a kind of operation. */
  @API(status = API.Status.INTERNAL)
  public boolean generates(String kind) {
    return workload()
        .filter(load -> !load.mix().getOrDefault(kind, Share.NONE).isNone())
        .isPresent();
  }

  /** Returns whether the run has operations of a kind, listed or generated. */
  @API(status = API.Status.INTERNAL)
  public boolean performs(Service service, String kind) {
    Class<?> type = service.kind(kind).type();
    // A replay draws again the operations that were only counted.
    return operations().stream().anyMatch(planned -> type.isInstance(planned.operation()))
        || ((operations().isEmpty() || replayed()) && generates(kind));
  }

  /** Returns the region, zone and rack of each server and client. */
  public Placement placement() {
    Domains domains = network.geography().domains();
    return domains.isEmpty() ? Placement.NONE : new Placement(domains, servers(), clients());
  }

  /** Returns the ids of the workload's clients. */
  public List<NodeId> clients() {
    int clients = workload.map(WorkloadSettings::clients).orElse(0);
    return IntStream.rangeClosed(1, clients).mapToObj(i -> NodeId.of("c" + i)).toList();
  }

  /** Returns a copy with these network settings. */
  public RunSettings with(NetworkSettings other) {
    return edited(draft -> draft.network = other);
  }

  /** Returns a copy with these disk settings. */
  public RunSettings with(DiskSettings other) {
    return edited(draft -> draft.disk = other);
  }

  /** Returns a copy with these clock settings. */
  public RunSettings with(ClockSettings other) {
    return edited(draft -> draft.clock = other);
  }

  /** Returns a copy with this workload. */
  public RunSettings with(WorkloadSettings other) {
    return edited(draft -> draft.workload = Optional.of(other));
  }

  /** Returns a copy with these event limits. */
  public RunSettings with(Bounds other) {
    return edited(draft -> draft.bounds = other);
  }

  /** Returns a copy with this history retention. */
  public RunSettings with(Retention other) {
    return edited(draft -> draft.history = other);
  }

  /** Returns a copy that starts measuring after this warm-up. */
  public RunSettings withWarmUp(Duration other) {
    return edited(draft -> draft.warmUp = other);
  }

  /** Returns a copy with these explicit and repeating faults. */
  public RunSettings withFaults(List<FaultAction> explicit, List<FaultRule> repeated) {
    return edited(draft -> {
      draft.actions = explicit;
      draft.rules = repeated;
    });
  }

  /** Returns a copy that replays recorded faults and operations instead of generating them. */
  public RunSettings replaying(
      List<FaultAction> recordedActions, List<PlannedOperation> recordedOperations) {
    return edited(draft -> {
      draft.actions = recordedActions;
      draft.rules = List.of();
      draft.operations = recordedOperations;
      draft.replayed = true;
    });
  }

  /** Returns a copy that generates its operations, even if this one is a recording. */
  RunSettings generatingLoad() {
    return edited(draft -> {
      draft.operations = List.of();
      draft.replayed = false;
    });
  }

  /** Returns a copy with these overrides of the seed's random draws. */
  public RunSettings with(RandomnessOverrides other) {
    return edited(draft -> draft.chance = other);
  }

  /** Returns a copy that heals these faults before the recovery phase. */
  public RunSettings with(HealingPolicy other) {
    return edited(draft -> draft.recovery = other);
  }

  /** Returns a copy with these spare servers. */
  public RunSettings withSpares(List<NodeId> other) {
    return edited(draft -> draft.spares = other);
  }

  /** Returns a copy whose servers run this system after an upgrade. */
  public RunSettings withUpgrade(Deployment<?> other) {
    return edited(draft -> draft.upgrade = Optional.of(other));
  }

  /** Returns a copy that has nothing to upgrade to. */
  @API(status = API.Status.INTERNAL)
  public RunSettings withoutUpgrade() {
    return edited(draft -> draft.upgrade = Optional.empty());
  }

  /** Returns a copy whose servers take this long to serve one message. */
  public RunSettings withService(Distribution other) {
    return edited(draft -> draft.service = Optional.of(other));
  }

  /** Returns a copy that runs these operations instead of generated ones. */
  public RunSettings withOperations(List<PlannedOperation> other) {
    return edited(draft -> draft.operations = other);
  }

  /** Returns a copy with these extensions. */
  @API(status = API.Status.INTERNAL)
  public RunSettings with(Sections other) {
    return edited(draft -> draft.extensions = other);
  }

  private RunSettings edited(Consumer<Draft> edit) {
    Draft draft = new Draft();
    edit.accept(draft);
    return new RunSettings(
        seed,
        draft.chance,
        duration,
        nodes,
        draft.spares,
        draft.upgrade,
        draft.network,
        draft.disk,
        draft.clock,
        draft.service,
        draft.actions,
        draft.rules,
        draft.workload,
        draft.operations,
        draft.replayed,
        draft.recovery,
        draft.bounds,
        draft.warmUp,
        draft.history,
        draft.extensions);
  }

  /** A mutable copy of the settings, in which a {@code with} method replaces one field. */
  private final class Draft {
    private RandomnessOverrides chance = chance();
    private List<NodeId> spares = spares();
    private Optional<Deployment<?>> upgrade = upgrade();
    private NetworkSettings network = network();
    private DiskSettings disk = disk();
    private ClockSettings clock = clock();
    private Optional<Distribution> service = service();
    private List<FaultAction> actions = actions();
    private List<FaultRule> rules = rules();
    private Optional<WorkloadSettings> workload = workload();
    private List<PlannedOperation> operations = operations();
    private boolean replayed = replayed();
    private HealingPolicy recovery = recovery();
    private Bounds bounds = bounds();
    private Duration warmUp = warmUp();
    private Retention history = history();
    private Sections extensions = extensions();
  }

  /**
   * The event limits at which a run is aborted as undecided.
   *
   * @param events in the whole run
   * @param eventsPerInstant at one moment of virtual time
   */
  public record Bounds(long events, long eventsPerInstant) {
    public static final Bounds DEFAULT = new Bounds(500_000_000L, 1_000_000L);
  }
}
