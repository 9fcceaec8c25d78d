package dev.faultline.family.maelstrom;

import dev.faultline.campaign.swarm.DefaultFuzzRanges;
import dev.faultline.campaign.swarm.ExplicitFuzzSettings;
import dev.faultline.campaign.swarm.PinnedScenarioSections;
import dev.faultline.campaign.swarm.UnpinnedSectionGenerator;
import dev.faultline.campaign.swarm.ValueRangeSampler;
import dev.faultline.maelstrom.system.MaelstromConfig;
import dev.faultline.maelstrom.system.MaelstromDeployment;
import dev.faultline.maelstrom.workload.MaelstromWorkload;
import dev.faultline.maelstrom.workload.OperationStatsCheck;
import dev.faultline.random.Distribution;
import dev.faultline.random.SeededRandom;
import dev.faultline.scenario.Check;
import dev.faultline.scenario.FuzzSection;
import dev.faultline.scenario.FuzzSection.Kept;
import dev.faultline.scenario.NetworkSection;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.ScenarioDraft;
import dev.faultline.scenario.SystemSection;
import dev.faultline.scenario.ValueRange;
import dev.faultline.values.Capacity;
import dev.faultline.values.DurationRange;
import dev.faultline.values.Rate;
import dev.faultline.values.Share;
import dev.faultline.workload.Pacing;
import dev.faultline.workload.WorkloadSettings;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Generates the scenario of one seed: a short run, mostly with a few hundred operations. A node's
 * timeouts are unknown, so lengths of runs and faults are spread over orders of magnitude.
 */
record MaelstromScenarioGenerator(
    Protocols protocols, boolean beyondBudget, PinnedScenarioSections pinned, SeededRandom random) {

  /** Outlasts a few retries or elections, with timeouts of seconds. */
  static final Duration MAX_DURATION = Duration.ofSeconds(25);

  /** Gives the ranges of settings that {@code fuzz} mentions without stating all their values. */
  private static final DefaultFuzzRanges ENVIRONMENT = new DefaultFuzzRanges(1e8);

  /** At a stated rate, a run is shortened to about this many operations, if it is long enough. */
  private static final double MAX_OPERATIONS = 500;

  /** The mean time by which preemption slows a thread at each point at which it can happen. */
  private static final double SLOWDOWN_NANOS = 100_000;

  /** Above this product of nodes and requests per second, that slowdown could cause a backlog. */
  private static final double LIGHT_LOAD = 500;

  /** A correct node may fail all operations of some kind in a short run with dense faults. */
  private static final Check STATS = new Check.Rule(OperationStatsCheck.NAME);

  /** A gate on an average needs a run of the full length, which costs as much as several others. */
  static int seedsPerGatedSeed(PinnedScenarioSections pinned) {
    return pinned.base().thresholds().stream().allMatch(Gates::holdsForEachOperation) ? 2 : 10;
  }

  static boolean drawsPreemption(PinnedScenarioSections pinned) {
    return !pinned.includes(Kept.SYSTEM)
        && !pinned.base().system().stated().orElse(List.of()).contains("preemption");
  }

  Scenario scenario(long seed) {
    boolean judgesGates =
        pinned.keepsGates() && random.at("judgesGates").chance(1.0 / seedsPerGatedSeed(pinned));
    return pinned
        .asWritten(seed, beyondBudget)
        .edited(judgesGates ? this::fillForGates : this::fill);
  }

  /**
   * The user claims a gate only for the stated latency and load, and an average only for a run of
   * the stated length and faults.
   */
  private void fillForGates(ScenarioDraft draft) {
    if (pinned.base().thresholds().stream().allMatch(Gates::holdsForEachOperation)) {
      new UnpinnedSectionGenerator(pinned, random, draft)
          .duration(() -> duration(statedRate().or(this::writtenRate)));
      draft.faults =
          new MaelstromFaultGenerator(protocols, pinned, draft).withoutDelays(random.at("faults"));
    }
  }

  private void fill(ScenarioDraft draft) {
    removeChecks(draft, check -> check instanceof Check.Limit || check.equals(STATS));
    Optional<Rate> stated = pinned.includes(Kept.WORKLOAD) ? writtenRate() : statedRate();
    UnpinnedSectionGenerator sections = new UnpinnedSectionGenerator(pinned, random, draft);
    sections.duration(() -> duration(stated));
    Rate rate = stated.orElseGet(() -> drawRate(draft.duration));
    sections.system(protocols, () -> withPreemption(draft.system, rate));
    sections.workload(
        () -> draft.workload.map(written -> workload(written, draft.system.nodes().size())));
    if (!pinned.includes(Kept.WORKLOAD)) {
      int burst = random.at("burst").pick(List.of(1, 2, 4, 8));
      draft.extensions =
          draft.extensions.with(new Pacing(rate, Optional.of(burst).filter(size -> size > 1)));
    }
    sections.environment(
        ENVIRONMENT, (keys, drawn) -> keys.copy(drawn, network(draft)), drawn -> draft.disk);
    draft.faults =
        new MaelstromFaultGenerator(protocols, pinned, draft)
            .all(beyondBudget, random.at("faults"));
  }

  private NetworkSection network(ScenarioDraft draft) {
    Distribution unstated = new Distribution.Constant(MaelstromDeployment.MIN_LATENCY);
    return draft.network.latency().equals(unstated)
        ? ExplicitFuzzSettings.with(draft.network, "latency", latency(draft.system.nodes().size()))
        : draft.network;
  }

  private static void removeChecks(ScenarioDraft draft, Predicate<Check> isUnfit) {
    List<Check> others = draft.checks.stream().filter(isUnfit.negate()).toList();
    draft.checks = others.isEmpty() ? List.of(new Check.Rules(draft.system.protocol())) : others;
  }

  private Optional<Rate> statedRate() {
    return pinned.fuzz().rate().map(rates -> ValueRangeSampler.draw(rates, random.at("rate")));
  }

  private Optional<Rate> writtenRate() {
    Scenario base = pinned.base();
    return base.workload()
        .flatMap(WorkloadSettings::rate)
        .or(() -> base.extensions().get(Pacing.class).map(Pacing::rate));
  }

  /** Few operations leave a lost update unrepaired by later ones; many make races likely. */
  private Rate drawRate(Duration duration) {
    // Some bugs need a full batch or buffer, or a counter that wraps.
    double operations =
        random.at("isHeavy").chance(1.0 / 12)
            ? random.at("operations").logUniform(300, 1_500)
            : random.at("operations").logUniform(needsAgreement() ? 80 : 20, 300);
    return new Rate(ValueRangeSampler.rounded(operations * 1e9 / duration.toNanos()));
  }

  /** Returns whether nodes may have to elect a leader, which takes seconds in Maelstrom's guide. */
  private boolean needsAgreement() {
    return service().filter(workload -> !workload.guarantees().isEmpty()).isPresent();
  }

  private Optional<MaelstromWorkload> service() {
    return protocols.service(pinned.base()).map(MaelstromWorkload.class::cast);
  }

  private Duration duration(Optional<Rate> rate) {
    Optional<ValueRange<Duration>> stated = pinned.fuzz().duration();
    if (stated.isPresent()) {
      return ValueRangeSampler.draw(stated.get(), random.at("duration"));
    }
    double seconds =
        random
            .at("duration")
            .logUniform(needsAgreement() ? 6 : 2, (double) MAX_DURATION.toSeconds());
    // Some bugs need a partition that outlasts all retries.
    double operations = MAX_OPERATIONS * (random.at("isLong").chance(0.3) ? 4 : 1);
    double affordable = rate.map(each -> operations / each.perSecond()).orElse(seconds);
    double shortest = Math.max(1, seconds / 3);
    Duration drawn = ValueRangeSampler.duration(1e9 * Math.clamp(affordable, shortest, seconds));
    return Collections.min(List.of(drawn, pinned.base().duration()));
  }

  private SystemSection withPreemption(SystemSection system, Rate rate) {
    double chance = random.at("preemption").pick(List.of(0.0, 0.01, 0.1, 0.3, 0.5));
    if (chance == 0 || !drawsPreemption(pinned)) {
      return system;
    }
    MaelstromConfig config = (MaelstromConfig) system.config();
    double slowdown =
        SLOWDOWN_NANOS * Math.min(1, LIGHT_LOAD / (rate.perSecond() * system.nodes().size()));
    Duration delay =
        config.preemptionDelay().isPositive()
            ? config.preemptionDelay()
            : ValueRangeSampler.duration(2 * slowdown / chance);
    return system.withConfig(config.withPreemption(new Share(chance), delay));
  }

  /** Two clients on one node let its handlers overlap, and few keys make operations conflict. */
  private WorkloadSettings workload(WorkloadSettings written, int nodes) {
    FuzzSection fuzz = pinned.fuzz();
    int clients =
        pinned.clients() || !pinned.base().network().links().isEmpty()
            ? written.clients()
            : stated(
                fuzz.clients(), "clients", nodes * random.at("clients").pick(List.of(2, 2, 4)));
    boolean hasKeys = service().flatMap(MaelstromWorkload::defaultKeys).isPresent();
    int usualKeys = written.keys().count();
    int keys =
        stated(
            fuzz.keys(),
            "keys",
            hasKeys
                ? Math.min(usualKeys, random.at("keys").pick(List.of(1, 2, 3, usualKeys)))
                : usualKeys);
    return new WorkloadSettings(
        written.service(),
        clients,
        Optional.empty(),
        new WorkloadSettings.Keys(keys, written.keys().distribution()),
        fuzz.mix().isPresent()
            ? ValueRangeSampler.draw(fuzz.mix().get(), random.at("mix"))
            : written.mix(),
        stated(fuzz.timeout(), "timeout", written.timeout()),
        Capacity.ONE,
        Optional.empty(),
        Optional.empty(),
        written.work());
  }

  private <T> T stated(Optional<ValueRange<T>> values, String name, T otherwise) {
    return values.map(each -> ValueRangeSampler.draw(each, random.at(name))).orElse(otherwise);
  }

  /** Draws one of Maelstrom's distributions. A message may have to cross all nodes in turn. */
  private Distribution latency(int nodes) {
    SeededRandom own = random.at("latency");
    Duration least = MaelstromDeployment.MIN_LATENCY;
    Duration mean =
        ValueRangeSampler.duration(own.at("mean").logUniform(1e6, 1e8 * Math.min(1, 5.0 / nodes)));
    return switch (own.at("shape").between(0, 6)) {
      case 0 -> new Distribution.Constant(least);
      case 1 -> new Distribution.Constant(mean);
      case 2, 3 -> new Distribution.Uniform(new DurationRange(least, mean.multipliedBy(2)));
      default -> new Distribution.Exponential(mean);
    };
  }
}
