package dev.faultline.family.maelstrom;

import dev.faultline.campaign.swarm.CampaignPlanDescriber;
import dev.faultline.campaign.swarm.PinnedScenarioSections;
import dev.faultline.campaign.swarm.ScenarioGeneratorPlugin;
import dev.faultline.fault.Effect;
import dev.faultline.fault.FaultKind;
import dev.faultline.maelstrom.system.MaelstromConfig;
import dev.faultline.maelstrom.system.MaelstromDeployment;
import dev.faultline.random.Distribution;
import dev.faultline.random.SeededRandom;
import dev.faultline.scenario.Fault;
import dev.faultline.scenario.FuzzSection;
import dev.faultline.scenario.FuzzSection.Kept;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.ValueRange;
import dev.faultline.values.Durations;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.stream.Stream;

/** Campaigns for Maelstrom nodes. */
public final class MaelstromCampaignPlugin implements ScenarioGeneratorPlugin {
  static final DefaultLimits LIMITS = new DefaultLimits(300, Duration.ofMinutes(1));

  @Override
  public boolean appliesTo(Scenario scenario, Protocols protocols) {
    return scenario.system().config() instanceof MaelstromConfig;
  }

  /** Keeps the environment that the user has described, unless {@code fuzz} has keys for it. */
  @Override
  public PinnedScenarioSections pin(PinnedScenarioSections listed) {
    Scenario base = listed.base();
    PinnedScenarioSections pinned = listed.andUnlessVaried(Kept.CLOCKS).and(Kept.DISK);
    if (!base.network()
        .latency()
        .equals(new Distribution.Constant(MaelstromDeployment.MIN_LATENCY))) {
      pinned = pinned.andUnlessVaried(Kept.NETWORK);
    }
    if (!base.operations().isEmpty()) {
      pinned = pinned.andUnlessVaried(Kept.WORKLOAD);
    }
    return base.workload().isEmpty() ? pinned.and(Kept.WORKLOAD) : pinned;
  }

  @Override
  public Scenario generate(
      Protocols protocols,
      boolean beyondBudget,
      PinnedScenarioSections pinned,
      SeededRandom random,
      long seed) {
    return new MaelstromScenarioGenerator(protocols, beyondBudget, pinned, random).scenario(seed);
  }

  /** Leaves out the nemesis: drawn partitions have its shapes, and need much shorter runs. */
  @Override
  public boolean reschedules(Fault stated) {
    return stated.effect().kind().injected() != FaultKind.PARTITION
        || stated.effect() instanceof Effect.Partition;
  }

  @Override
  public Optional<DefaultLimits> defaultLimits() {
    return Optional.of(LIMITS);
  }

  @Override
  public Optional<String> whyUnrelated(Scenario base, Scenario stored) {
    return new StoredFailureComparison(base, stored).difference();
  }

  @Override
  public boolean hasOtherProgram(Scenario base, Scenario stored) {
    return new StoredFailureComparison(base, stored).hasOtherProgram();
  }

  @Override
  public boolean keepsOperationMix() {
    return true;
  }

  @Override
  public Optional<String> variedSettings() {
    return Optional.of("preemption");
  }

  @Override
  public void describe(PinnedScenarioSections pinned, SequencedMap<String, String> plan) {
    // Nodes have no disk, and their clocks are exact unless the user says otherwise.
    plan.remove("kept");
    Optional<String> judged = Optional.ofNullable(plan.remove("judged"));
    plan.put(CampaignPlanDescriber.DRAWN, drawn(pinned));
    List<FaultKind> kinds = MaelstromFaultGenerator.kinds(pinned);
    plan.put("injected", injected(pinned, kinds));
    List<String> missing =
        Stream.of(FaultKind.PARTITION, FaultKind.KILL, FaultKind.PAUSE)
            .filter(kind -> !kinds.contains(kind))
            .filter(
                kind -> kind != FaultKind.PARTITION || !MaelstromFaultGenerator.hasOneNode(pinned))
            .map(FaultKind::word)
            .toList();
    if (!missing.isEmpty()) {
      plan.put(
          "left out",
          String.join(", ", missing)
              + "; ask for them with --nemesis, or with fuzz.faults in a scenario");
    }
    judged.ifPresent(checks -> plan.put("judged", checks));
    if (pinned.keepsGates()) {
      plan.put(
          "gates",
          "judged in one seed in "
              + MaelstromScenarioGenerator.seedsPerGatedSeed(pinned)
              + ", which has the scenario's own latency and load");
    }
  }

  private static String drawn(PinnedScenarioSections pinned) {
    FuzzSection fuzz = pinned.fuzz();
    List<String> parts = new ArrayList<>();
    if (!pinned.nodes() && fuzz.nodes().isPresent()) {
      parts.add("number of nodes");
    }
    if (!pinned.includes(Kept.WORKLOAD)) {
      if (!pinned.clients() && varies(fuzz.clients())) {
        parts.add("clients");
      }
      if (varies(fuzz.rate())) {
        parts.add("rate");
      }
    }
    if (!pinned.duration() && varies(fuzz.duration())) {
      Duration longest =
          Collections.min(
              List.of(pinned.base().duration(), MaelstromScenarioGenerator.MAX_DURATION));
      parts.add(
          "duration"
              + (fuzz.duration().isPresent() ? "" : " (at most " + Durations.words(longest) + ")"));
    }
    parts.add("what is injected");
    return String.join(", ", parts);
  }

  private static boolean varies(Optional<? extends ValueRange<?>> values) {
    return !(values.orElse(null) instanceof ValueRange.OneOf<?> listed
        && listed.values().size() == 1);
  }

  private static String injected(PinnedScenarioSections pinned, List<FaultKind> kinds) {
    List<String> parts = new ArrayList<>();
    parts.add(pinned.includes(Kept.NETWORK) ? "the stated latency" : "latency between servers");
    if (kinds.contains(FaultKind.DELAY) || kinds.contains(FaultKind.CLOG)) {
      parts.add("late messages");
    }
    kinds.stream()
        .filter(kind -> kind != FaultKind.DELAY && kind != FaultKind.CLOG)
        .forEach(kind -> parts.add(kind.word()));
    if (MaelstromScenarioGenerator.drawsPreemption(pinned)) {
      parts.add("thread preemption");
    }
    if (!pinned.includes(Kept.WORKLOAD)) {
      parts.add("bursts of requests");
    }
    return String.join(", ", parts);
  }
}
