package dev.faultline.campaign.swarm;

import dev.faultline.campaign.HangException;
import dev.faultline.fault.Effect;
import dev.faultline.fault.FaultAction;
import dev.faultline.fault.FaultRule;
import dev.faultline.fault.Target;
import dev.faultline.random.SeededRandom;
import dev.faultline.scenario.Fault;
import dev.faultline.scenario.FuzzSection;
import dev.faultline.scenario.FuzzSection.Kept;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.SystemSection;
import dev.faultline.scenario.Vocabulary;
import dev.faultline.scenario.budget.Budgets;
import dev.faultline.scenario.file.ScenarioValidator;
import dev.faultline.simulation.Deployment;
import dev.faultline.simulation.RandomizableConfig;
import dev.faultline.values.DurationRange;
import dev.faultline.values.RecordShape;
import java.time.Duration;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Generates the seeds whose faults are aimed at what a profiling run has shown. Consecutive seeds
 * form a block, which shares one configured system and its profile. A profile depends only on the
 * base scenario and the block, so every thread and shard can compute it.
 */
final class TargetedSeeds {
  private static final int BLOCK_SIZE = 10;

  /** The other seeds explore more sizes and settings, and harsher networks. */
  private static final double SHARE = 0.75;

  /** The share of the targeted seeds that rotate quorums, if the system has any. */
  private static final double ROTATION_SHARE = 1.0 / 3;

  /** The share of the blocks whose system is as the scenario states it. */
  private static final double AS_WRITTEN = 0.25;

  /** The block of the first seeds, whose system is as the scenario states it if any is. */
  private static final long WRITTEN_BLOCK = 0;

  /** Few protocols do all of their work with fewer servers. */
  private static final int MIN_SERVERS = 3;

  private static final int CANDIDATES = 4;
  private static final int MAX_CACHED_BLOCKS = 1_024;

  private final Protocols protocols;
  private final ScenarioValidator validator;
  private final boolean beyondBudget;
  private final ProbeRunner probes;
  private final BiFunction<PinnedScenarioSections, Long, Optional<Scenario>> untargeted;
  private final Map<Key, Slot> blocks = new LinkedHashMap<>();

  private record Key(PinnedScenarioSections pinned, long block) {}

  /**
   * The validated system of a block, and its profile.
   *
   * @param drawsValidSections whether the other sections of its seeds are valid by construction
   * @param hasQuorums whether it stays available without some of its servers
   */
  private record Profiled(
      SystemSection system,
      SystemProfile profile,
      boolean drawsValidSections,
      boolean hasQuorums) {}

  /** Lets one thread profile a block while the others wait. */
  private final class Slot {
    private boolean isDone;
    private Optional<Profiled> block = Optional.empty();

    /** A hanging run is not repeated, because its thread cannot be stopped. */
    private @Nullable HangException hang;

    synchronized Optional<Profiled> get(Key key) {
      if (hang != null) {
        throw hang;
      }
      try {
        block = isDone ? block : profile(key);
      } catch (HangException hung) {
        hang = hung;
        throw hung;
      }
      isDone = true;
      return block;
    }
  }

  TargetedSeeds(
      Protocols protocols,
      boolean beyondBudget,
      ProbeRunner probes,
      BiFunction<PinnedScenarioSections, Long, Optional<Scenario>> untargeted) {
    this.protocols = protocols;
    this.validator = new ScenarioValidator(protocols);
    this.beyondBudget = beyondBudget;
    this.probes = probes;
    this.untargeted = untargeted;
  }

  /** Returns whether some seeds are targeted. Gates would not survive their many faults. */
  private static boolean applies(PinnedScenarioSections pinned) {
    return pinned.generator().isEmpty()
        && !pinned.keepsGates()
        && !pinned.fuzz().faults().equals(Optional.of(List.of()));
  }

  /** Returns the scenario of a seed; empty if the seed is not targeted, or the result invalid. */
  Optional<Scenario> validScenario(PinnedScenarioSections pinned, long seed) {
    Optional<String> flaw = pinned.base().system().flaw();
    return ifTargeted(pinned, seed, blockOf(seed))
        .flatMap(block -> {
          PinnedScenarioSections kept =
              pinned.withSystem(block.system().withFlaw(flaw)).and(Kept.SYSTEM);
          // Kept faults would leave a minimal quorum too few servers.
          boolean rotatesQuorums =
              block.hasQuorums()
                  && !pinned.includes(Kept.FAULTS)
                  && SeededRandom.of("targeted", seed).at("rotates").chance(ROTATION_SHARE);
          return Optional.of(generate(kept, new Targeting(block.profile(), rotatesQuorums), seed))
              .filter(
                  block.drawsValidSections() ? validator::acceptsCombination : validator::accepts);
        });
  }

  /** Returns the profile that aims a seed; empty if the seed is not targeted. */
  Optional<SystemProfile> profile(PinnedScenarioSections pinned, long seed) {
    return ifTargeted(pinned, seed, blockOf(seed)).map(Profiled::profile);
  }

  /**
   * Returns the profile of the system as written, if the seed is targeted and keeps that system.
   */
  Optional<SystemProfile> ofWrittenSystem(PinnedScenarioSections pinned, long seed) {
    return pinned.isVaried(Kept.SYSTEM)
        ? Optional.empty()
        : ifTargeted(pinned, seed, WRITTEN_BLOCK)
            .filter(block -> block.system().equals(flawless(pinned)))
            .map(Profiled::profile);
  }

  private Optional<Profiled> ifTargeted(PinnedScenarioSections pinned, long seed, long block) {
    return applies(pinned) && SeededRandom.of("targeted", seed).at("present").chance(SHARE)
        ? block(pinned, block)
        : Optional.empty();
  }

  Scenario generate(PinnedScenarioSections pinned, Targeting targeting, long seed) {
    SeededRandom random = SeededRandom.of("targeted", seed);
    return new ScenarioGenerator(protocols, beyondBudget, pinned, random, Optional.of(targeting))
        .scenario(seed);
  }

  /** Aims a scenario's generated faults at a random server if its block shows no leader. */
  Scenario withoutAbsentLeader(Scenario drawn, PinnedScenarioSections pinned) {
    Predicate<Fault> waitsForLeader =
        fault ->
            fault.effect().isAimedAt(new Target.Leader())
                && pinned.base().faults().stream().noneMatch(own -> own.id().equals(fault.id()));
    if (!applies(pinned)
        || drawn.faults().stream().noneMatch(waitsForLeader)
        || block(pinned, blockOf(drawn.seed()))
            .map(block -> block.profile().hasLeader())
            .orElse(true)) {
      return drawn;
    }
    List<Fault> faults =
        drawn.faults().stream()
            .map(fault -> waitsForLeader.test(fault) ? atRandomServer(fault) : fault)
            .toList();
    return drawn.edited(draft -> draft.faults = faults);
  }

  private static Fault atRandomServer(Fault fault) {
    Effect effect = fault.effect().aimedAt(new Target.RandomNodes(1));
    return switch (fault) {
      case Fault.Once(FaultAction once) ->
          new Fault.Once(new FaultAction(once.id(), once.start(), once.duration(), effect));
      case Fault.Repeated(FaultRule rule) ->
          new Fault.Repeated(new FaultRule(rule.id(), rule.schedule(), rule.duration(), effect));
    };
  }

  private static long blockOf(long seed) {
    return Math.floorDiv(seed - 1, BLOCK_SIZE);
  }

  private static SystemSection flawless(PinnedScenarioSections pinned) {
    return pinned.base().system().withFlaw(Optional.empty());
  }

  private Optional<Profiled> block(PinnedScenarioSections pinned, long block) {
    Key key = new Key(pinned.withSystem(flawless(pinned)), block);
    return slot(key).get(key);
  }

  private synchronized Slot slot(Key key) {
    Slot slot = blocks.computeIfAbsent(key, first -> new Slot());
    if (blocks.size() > MAX_CACHED_BLOCKS) {
      blocks.remove(blocks.keySet().iterator().next());
    }
    return slot;
  }

  private Optional<Profiled> profile(Key key) {
    return drawSystem(key)
        .map(drawn -> {
          Deployment<?> deployment = protocols.deploy(drawn.system());
          SystemSection system =
              key.pinned().includes(Kept.SYSTEM)
                  ? drawn.system()
                  : new TimingAssumptionLimiter(Budgets.of(deployment)).system(drawn.system());
          SystemProfiler profiler =
              new SystemProfiler(
                  drawn.edited(draft -> draft.system = system),
                  ScenarioGenerator.possibleKinds(key.pinned().fuzz(), deployment, false),
                  protocols);
          SystemProfile profile = probes.run(profiler::profile);
          return new Profiled(
              system,
              profile,
              key.pinned().drawsValidSections(protocols) && canNameMessages(deployment, profile),
              !(system.config() instanceof RandomizableConfig)
                  && QuorumRotationGenerator.excludedCount(system.nodes(), deployment.budget())
                      > 0);
        });
  }

  /** A system may send messages that reflection does not find, and that no fault can name. */
  private static boolean canNameMessages(Deployment<?> deployment, SystemProfile profile) {
    List<String> known = Vocabulary.acceptedBy(deployment).messages();
    return known.isEmpty()
        || profile.messages().stream().allMatch(type -> known.contains(type.event()));
  }

  /**
   * Draws a scenario for the system of a block. A campaign has few blocks, so of several systems it
   * prefers one with enough servers, a spare and many settings changed, unless {@code fuzz} states
   * those.
   */
  private Optional<Scenario> drawSystem(Key key) {
    long first = key.block() * BLOCK_SIZE + 1;
    SystemSection written = key.pinned().base().system();
    boolean isAsWritten =
        key.block() == WRITTEN_BLOCK
            || SeededRandom.of("profiled system", first).chance(AS_WRITTEN);
    // A configuration that draws itself knows better which settings suit a campaign.
    if (isAsWritten && !(written.config() instanceof RandomizableConfig)) {
      return untargeted.apply(key.pinned().andUnlessVaried(Kept.SYSTEM), first);
    }
    FuzzSection fuzz = key.pinned().fuzz();
    int enough = fuzz.nodes().isPresent() ? 0 : Math.min(MIN_SERVERS, written.firstTier().size());
    return IntStream.range(0, CANDIDATES)
        .mapToObj(candidate -> untargeted.apply(key.pinned(), first + candidate))
        .flatMap(Optional::stream)
        .max(
            Comparator.comparing((Scenario drawn) -> drawn.system().firstTier().size() >= enough)
                .thenComparingLong(drawn ->
                    fuzz.config().isPresent()
                        ? 0
                        : changedSettings(written.config(), drawn.system().config())
                            + Math.min(1, drawn.system().spares().size())));
  }

  /** Counts the settings that differ, other than times, which are scaled together. */
  private static long changedSettings(Record written, Record drawn) {
    RecordShape shape = RecordShape.of(written.getClass());
    return IntStream.range(0, shape.size())
        .filter(i -> !Objects.equals(shape.read(written, i), shape.read(drawn, i)))
        .mapToObj(i -> shape.read(written, i))
        .filter(value -> !(value instanceof Duration || value instanceof DurationRange))
        .count();
  }
}
