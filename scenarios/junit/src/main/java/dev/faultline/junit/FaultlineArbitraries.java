package dev.faultline.junit;

import dev.faultline.campaign.shrink.ShrinkRestrictionsPlugin;
import dev.faultline.campaign.swarm.Swarm;
import dev.faultline.scenario.Fault;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.ScheduleSupport;
import dev.faultline.scenario.budget.Budgets;
import dev.faultline.simulation.ByzantineFaultSupport;
import dev.faultline.simulation.Deployment;
import dev.faultline.simulation.Protocol;
import dev.faultline.simulation.capability.StoppableServers;
import dev.faultline.values.NodeId;
import dev.faultline.values.Rate;
import dev.faultline.workload.WorkloadSettings;
import dev.faultline.workload.WorkloadSettings.Popularity;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import org.apiguardian.api.API;

/**
 * Scenarios, fault schedules and workloads for properties with jqwik. A failing example shrinks
 * part by part: fewer and shorter faults, fewer clients, a shorter run.
 *
 * <pre>{@code
 * private final Simulations chain = Simulations.of(new ChainProtocol());
 *
 * @Provide
 * Arbitrary<Scenario> scenarios() {
 *   return FaultlineArbitraries.of(new ChainProtocol()).scenarios();
 * }
 *
 * @Property
 * void survivesWhateverItTolerates(@ForAll("scenarios") Scenario scenario) {
 *   chain.check(scenario);
 * }
 * }</pre>
 */
@API(status = API.Status.STABLE)
public final class FaultlineArbitraries {
  private static final int MAX_FAULTS = 8;
  private static final int MAX_CLIENTS = 5;
  private static final int MAX_KEYS = 5;
  private static final int SHORTEST_MILLIS = 100;
  private static final int LONGEST_TIMEOUT_MILLIS = 2_000;
  private static final int MAX_RATE = 200;

  private final ScenarioUnderTest subject;
  private final Scenario base;

  private FaultlineArbitraries(ScenarioUnderTest subject) {
    this.subject = subject;
    this.base = subject.load(List.of()).withoutExploreSection();
    ScheduleSupport.refuseToVary(base, "FaultlineArbitraries");
  }

  /** Generates scenarios for a protocol with its defaults, three servers and at most 5 s. */
  public static FaultlineArbitraries of(Protocol<?> protocol) {
    return new FaultlineArbitraries(ScenarioUnderTest.of(protocol));
  }

  /** Generates variations of a scenario. The protocol need not be registered as a service. */
  public static FaultlineArbitraries of(Protocol<?> protocol, Path scenario) {
    return new FaultlineArbitraries(ScenarioUnderTest.of(protocol, scenario));
  }

  /** Generates variations of a scenario whose protocol is on the class path. */
  public static FaultlineArbitraries of(Path scenario) {
    ClassLoader classes = FaultlineArbitraries.class.getClassLoader();
    return new FaultlineArbitraries(ScenarioUnderTest.of(classes, scenario));
  }

  /**
   * Generates the scenario with a random seed, a duration up to its own, and faults and clients
   * from {@link #faultSchedules} and {@link #workloads}.
   */
  public Arbitrary<Scenario> scenarios() {
    Arbitrary<Duration> lengths = millis(SHORTEST_MILLIS, base.duration().toMillis());
    return lengths.flatMap(this::withDuration);
  }

  private Arbitrary<Scenario> withDuration(Duration length) {
    return Combinators.combine(Arbitraries.longs(), clients(), faultSchedules(length))
        .as((seed, workload, faults) ->
            base.edited(draft -> {
              draft.seed = seed;
              draft.duration = length;
              draft.workload = workload;
              draft.faults = faults;
            }));
  }

  /**
   * Generates workloads, unless the scenario has none, lists operations for its own clients, or has
   * a system that is sized for its own load.
   */
  private Arbitrary<Optional<WorkloadSettings>> clients() {
    boolean isSized =
        ShrinkRestrictionsPlugin.of(base, subject.protocols())
            .filter(ShrinkRestrictionsPlugin::keepsLoad)
            .isPresent();
    return base.workload().isPresent() && base.operations().isEmpty() && !isSized
        ? workloads().map(Optional::of)
        : Arbitraries.just(base.workload());
  }

  /**
   * Generates the scenarios that a campaign draws, which also vary size, network and configuration.
   * jqwik shrinks only their seed, not their contents.
   */
  public Arbitrary<Scenario> drawn() {
    Swarm swarm = new Swarm(subject.protocols());
    return Arbitraries.longs().map(seed -> swarm.draw(base, seed));
  }

  /**
   * Generates explicit faults within the fault phase that the protocol tolerates: crashes, pauses,
   * slow servers, partitions, clogs, and lost, delayed or duplicated messages, unless it assumes
   * their absence; clock drift, disk damage and traitors if it declares them tolerated.
   */
  public Arbitrary<List<Fault>> faultSchedules() {
    return faultSchedules(base.duration());
  }

  private Arbitrary<List<Fault>> faultSchedules(Duration length) {
    Deployment<?> system = base.prepare(subject.protocols()).deployment();
    List<NodeId> servers = base.system().nodes();
    List<NodeId> stoppable =
        system
            .capability(StoppableServers.class)
            .map(StoppableServers::stoppableServers)
            .orElse(servers);
    FaultArbitraries generator =
        new FaultArbitraries(servers, stoppable, Budgets.of(system), length);
    Arbitrary<List<Fault>> others =
        generator.faults().list().uniqueElements(Fault::id).ofMaxSize(MAX_FAULTS);
    return ByzantineFaultSupport.of(system)
        .filter(support -> support.tolerated() > 0)
        .map(support ->
            Combinators.combine(generator.traitors(support), others)
                .as((first, rest) -> Stream.concat(first.stream(), rest.stream()).toList()))
        .orElse(others);
  }

  /**
   * Generates workloads for the scenario's service, varying the clients, rate and keys.
   *
   * @throws IllegalStateException when the scenario has no clients
   */
  public Arbitrary<WorkloadSettings> workloads() {
    String service =
        base.workload()
            .map(WorkloadSettings::service)
            .orElseThrow(() -> new IllegalStateException(base.name() + " has no clients"));
    return Combinators.combine(
            Arbitraries.integers().between(1, MAX_CLIENTS),
            Arbitraries.integers().between(1, MAX_RATE).optional(),
            Arbitraries.integers().between(1, MAX_KEYS),
            Arbitraries.of(Popularity.UNIFORM, Popularity.ZIPF),
            millis(SHORTEST_MILLIS, LONGEST_TIMEOUT_MILLIS))
        .as((clients, rate, keys, popularity, timeout) ->
            new WorkloadSettings(
                service,
                clients,
                rate.map(perSecond -> new Rate(perSecond)),
                new WorkloadSettings.Keys(keys, popularity),
                subject.protocols().service(service).defaultMix(),
                timeout));
  }

  static Arbitrary<Duration> millis(long least, long most) {
    return Arbitraries.longs().between(Math.min(least, most), most).map(Duration::ofMillis);
  }
}
