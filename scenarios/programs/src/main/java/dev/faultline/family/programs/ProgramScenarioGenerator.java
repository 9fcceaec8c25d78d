package dev.faultline.family.programs;

import dev.faultline.campaign.swarm.DefaultFuzzRanges;
import dev.faultline.campaign.swarm.ExplicitFuzzSettings;
import dev.faultline.campaign.swarm.FaultGenerator;
import dev.faultline.campaign.swarm.FaultParameterGenerator;
import dev.faultline.campaign.swarm.PinnedScenarioSections;
import dev.faultline.campaign.swarm.ScenarioGenerator;
import dev.faultline.campaign.swarm.SimulatedEnvironmentGenerator;
import dev.faultline.campaign.swarm.UnpinnedSectionGenerator;
import dev.faultline.campaign.swarm.ValueRangeSampler;
import dev.faultline.campaign.swarm.WorkloadGenerator;
import dev.faultline.disk.DiskSettings;
import dev.faultline.family.programs.ReachedCode.Site;
import dev.faultline.fault.FaultKind;
import dev.faultline.program.config.ProgramConfig;
import dev.faultline.random.Distribution;
import dev.faultline.random.SeededRandom;
import dev.faultline.scenario.Fault;
import dev.faultline.scenario.FuzzSection;
import dev.faultline.scenario.FuzzSection.Kept;
import dev.faultline.scenario.NetworkSection;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.ScenarioDraft;
import dev.faultline.scenario.ValueRange;
import dev.faultline.scenario.budget.FaultIntervalFinder;
import dev.faultline.scenario.fault.FaultGenerationContext;
import dev.faultline.simulation.Deployment;
import dev.faultline.values.Rate;
import dev.faultline.values.Share;
import dev.faultline.workload.WorkloadSettings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Generates the scenario of one seed for the user's programs. Only the user knows how they are
 * started, which operations they support and what they guarantee, so the servers, the operations
 * and the checks stay. Most runs are short and lightly loaded, because each takes seconds.
 */
record ProgramScenarioGenerator(
    Protocols protocols,
    boolean beyondBudget,
    PinnedScenarioSections pinned,
    ProgramConfig settings,
    ReachedCode reached,
    SeededRandom random) {

  /** The length of a run after the programs have started. */
  private static final ValueRange<Duration> DURATION =
      new ValueRange.Between<>(Duration.ofSeconds(12), Duration.ofSeconds(30));

  /** Has room for several outages, one graceful shutdown of 20 s, or two of 10 s. */
  private static final ValueRange<Duration> DEDICATED_DURATION =
      new ValueRange.Between<>(Duration.ofSeconds(28), Duration.ofSeconds(30));

  /** A long run outlasts timeouts of tens of seconds. It has no more operations than another. */
  private static final int LONG_RUN_FACTOR = 3;

  /**
   * The share of the seeds that add to the scenario of an earlier one, if that reached rare code.
   */
  private static final double FOLLOW_UP_SHARE = 0.25;

  /** A scenario with more faults gets no further ones. */
  private static final int MAX_FAULTS = 14;

  /** The random bits for the 94th percentile of a distribution. */
  private static final long HIGH_QUANTILE = 0xF000_0000_0000_0000L;

  /** Gives the latencies of a data center, which no usual timeout notices. */
  private static final DefaultFuzzRanges ENVIRONMENT = new DefaultFuzzRanges(1e7);

  /** Real programs have timeouts of seconds. */
  private static final DefaultFuzzRanges FAULTS = new DefaultFuzzRanges(1e9);

  /** A preemption delay below this is too short to matter at the usual latencies and rates. */
  private static final Duration SHORT_DELAY = Duration.ofMillis(1);

  /** The time for a message or a sync, such that a whole request can overtake a delayed thread. */
  private static final Distribution FAST = new Distribution.Exponential(Duration.ofNanos(10_000));

  Scenario scenario(long seed) {
    if (purpose(seed) != SeedPurpose.MIXED) {
      return fresh(seed);
    }
    boolean follows = !pinned.includes(Kept.FAULTS) && random.at("follows").chance(FOLLOW_UP_SHARE);
    return (follows ? followUp(seed) : Optional.<Scenario>empty()).orElseGet(() -> fresh(seed));
  }

  private SeedPurpose purpose(long seed) {
    return beyondBudget ? SeedPurpose.MIXED : SeedPurpose.of(seed, pinned, settings);
  }

  /** Adds faults to a scenario that has reached rare code, and aims them at that code. */
  private Optional<Scenario> followUp(long seed) {
    SiteEnumerator sites = new SiteEnumerator(reached, seed);
    SeededRandom own = random.at("followUp");
    Optional<Site> site =
        sites.next(reached.rareSites(own.at("sites"))).filter(any -> own.at("atSite").chance(0.7));
    return site.flatMap(Site::hits)
        .or(() -> reached.rareFeature(own.at("feature")))
        .filter(hits -> hits.scenario().faults().size() <= MAX_FAULTS)
        .filter(hits -> purpose(hits.scenario().seed()) != SeedPurpose.SHUTDOWNS)
        .map(hits ->
            hits.scenario()
                .edited(draft -> {
                  ProgramEpisodeGenerator episodes = episodes(draft, sites);
                  draft.seed = seed;
                  draft.faults =
                      site.isPresent()
                          ? episodes.drawAt(site.get(), own)
                          : episodes.drawAfter(hits.time(), own);
                }));
  }

  private Scenario fresh(long seed) {
    Scenario drawn = pinned.asWritten(seed, beyondBudget).edited(this::fill);
    return drawn.edited(
        draft -> draft.network = drawn.network().asRequiredBy(protocols.deploy(drawn.system())));
  }

  private void fill(ScenarioDraft draft) {
    FuzzSection fuzz = pinned.fuzz();
    UnpinnedSectionGenerator sections = new UnpinnedSectionGenerator(pinned, random, draft);
    ValueRange<Duration> usual =
        purpose(draft.seed) == SeedPurpose.MIXED ? DURATION : DEDICATED_DURATION;
    sections.duration(() ->
        ValueRangeSampler.draw(fuzz.duration().orElse(usual), random.at("duration"))
            .multipliedBy(isLong() ? LONG_RUN_FACTOR : 1)
            .plus(fuzz.duration().isPresent() ? Duration.ZERO : settings.startsWithin()));
    sections.system(protocols, () -> draft.system.withConfig(vary(fuzz)));
    sections.workload(() -> draft.workload.map(written -> workload(written, fuzz, draft)));
    sections.environment(
        ENVIRONMENT, (stated, drawn) -> network(draft, stated, drawn), drawn -> disk(draft, drawn));
    draft.faults = pinned.keptFaults();
    draft.faults = faults(draft, fuzz);
  }

  private boolean isLong() {
    return pinned.fuzz().duration().isEmpty()
        && !pinned.duration()
        && !pinned.includes(Kept.WORKLOAD)
        && random.at("isLong").chance(0.15);
  }

  /** Frequent delays cost many events, which pays only if the network can be made fast enough. */
  private Record vary(FuzzSection fuzz) {
    List<String> kept = new ArrayList<>(pinned.base().system().stated().orElse(List.of()));
    Record varied = settings.vary(kept, random.at("races"));
    boolean isLatencyFree =
        !pinned.includes(Kept.NETWORK)
            && fuzz.latency().isEmpty()
            && pinned.base().network().latency().equals(NetworkSection.CALM.latency());
    if (isLatencyFree || !seeksRaces(varied)) {
      return varied;
    }
    kept.add("preemptionDelay");
    return settings.vary(kept, random.at("races"));
  }

  /**
   * Returns whether this seed looks for races between threads. Code takes no time, so two requests
   * race only if one arrives while the thread of the other is delayed.
   */
  private boolean seeksRaces(Record config) {
    Duration delay = ((ProgramConfig) config).preemptionDelay();
    return settings.preemptionDelay().isZero()
        && delay.isPositive()
        && delay.compareTo(SHORT_DELAY) < 0;
  }

  private WorkloadSettings workload(
      WorkloadSettings written, FuzzSection fuzz, ScenarioDraft draft) {
    WorkloadSettings light =
        new ProgramWorkloadGenerator(
                written,
                isLong() ? LONG_RUN_FACTOR : 1,
                seeksRaces(draft.system.config()),
                purpose(draft.seed) == SeedPurpose.FIRST_USE_OUTAGES,
                random)
            .draw();
    WorkloadSettings drawn =
        new WorkloadGenerator(fuzz, FAULTS)
            .draw(
                protocols.serviceOf(draft.system, written),
                pinned.base(),
                draft.duration,
                random.at("workload"));
    WorkloadSettings mixed = ExplicitFuzzSettings.of(fuzz, Kept.WORKLOAD).copy(drawn, light);
    return pinned.clients() || !pinned.base().network().links().isEmpty()
        ? mixed.withClients(written.clients())
        : mixed;
  }

  private NetworkSection network(
      ScenarioDraft draft, ExplicitFuzzSettings stated, NetworkSection drawn) {
    boolean isDefault = draft.network.latency().equals(NetworkSection.CALM.latency());
    NetworkSection mixed = (isDefault ? stated.and("latency") : stated).copy(drawn, draft.network);
    return isDefault && pinned.fuzz().latency().isEmpty() && seeksRaces(draft.system.config())
        ? ExplicitFuzzSettings.with(mixed, "latency", FAST)
        : mixed;
  }

  private DiskSettings disk(ScenarioDraft draft, DiskSettings drawn) {
    DiskSettings written = draft.disk;
    Distribution sync = seeksRaces(draft.system.config()) ? FAST : drawn.sync();
    // Only a write that crosses a sector boundary can tear, and few small records do.
    boolean tears =
        written.damage().equals(DiskSettings.DEFAULT.damage()) && random.at("tears").chance(0.75);
    return new DiskSettings(
        written.sync().equals(DiskSettings.DEFAULT.sync()) ? sync : written.sync(),
        tears ? new Share(1) : written.damage(),
        written.holes(),
        written.checksums());
  }

  private ProgramEpisodeGenerator episodes(ScenarioDraft draft, SiteEnumerator sites) {
    FuzzSection fuzz = pinned.fuzz();
    Deployment<?> deployment = protocols.deploy(draft.system);
    List<FaultKind> kinds =
        ScenarioGenerator.possibleKinds(fuzz, deployment, draft.system.upgrade().isPresent())
            .stream()
            .filter(kind ->
                fuzz.faults().isPresent() || ProgramFaultGenerator.DEFAULT_KINDS.contains(kind))
            .toList();
    ProgramFaultGenerator general =
        new ProgramFaultGenerator(
            new FaultParameterGenerator(
                ScenarioGenerator.scene(draft, deployment),
                new SimulatedEnvironmentGenerator(fuzz, FAULTS),
                FAULTS,
                false),
            (ProgramConfig) draft.system.config(),
            settings.facts().containsKey(ProgramConfig.LEADER));
    long deliveryMillis = 2 * draft.network.latency().sample(HIGH_QUANTILE) / 1_000_000 + 1;
    double perSecond =
        draft
            .workload
            .flatMap(WorkloadSettings::rate)
            .map(Rate::perSecond)
            .orElse(ProgramWorkloadGenerator.MAX_RATE);
    CallSiteFaultGenerator atSites =
        new CallSiteFaultGenerator(
            Duration.ofMillis(deliveryMillis), Duration.ofMillis((long) (1_000 / perSecond) + 1));
    EpisodeScheduler times = times(draft, general.parameters().scene());
    return new ProgramEpisodeGenerator(
        new FaultPlan(general, atSites, sites, times, kinds, new ArrayList<>(draft.faults)));
  }

  private EpisodeScheduler times(ScenarioDraft draft, FaultGenerationContext scene) {
    boolean isLimited = new DowntimeFaultFilter(settings, scene).isLimited();
    return new EpisodeScheduler(
        EpisodeScheduler.wholeOf(draft.duration, settings.startsWithin()),
        isLimited,
        isLimited && pinned.includes(Kept.FAULTS)
            ? FaultIntervalFinder.find(pinned.base(), protocols, DowntimeFaultFilter::isOutage)
            : List.of(),
        draft.workload.map(WorkloadSettings::timeout).orElse(Duration.ZERO));
  }

  private List<Fault> faults(ScenarioDraft draft, FuzzSection fuzz) {
    FaultGenerationContext scene = ScenarioGenerator.scene(draft, protocols.deploy(draft.system));
    SimulatedEnvironmentGenerator world = new SimulatedEnvironmentGenerator(fuzz, FAULTS);
    ProgramEpisodeGenerator episodes = episodes(draft, new SiteEnumerator(reached, draft.seed));
    List<Fault> dedicated = episodes.drawOnly(purpose(draft.seed), random.at("dedicated"));
    if (!dedicated.isEmpty()) {
      return dedicated;
    }
    List<Fault> faults = new ArrayList<>(episodes.draw(random.at("faults")));
    if (fuzz.faults().isEmpty()) {
      FaultPeriod whole = EpisodeScheduler.wholeOf(draft.duration, settings.startsWithin());
      DatagramFaultGenerator.draw(scene, whole, random.at("datagrams")).ifPresent(faults::add);
    }
    if (beyondBudget) {
      DowntimeFaultFilter downtime = new DowntimeFaultFilter(settings, scene);
      new FaultGenerator(scene, Optional.empty(), world, FAULTS)
          .permanentCrashes(random.at("stops"))
          .forEach(crash -> downtime.avoidProtected(crash, random).ifPresent(faults::add));
    }
    return faults;
  }
}
