package dev.faultline.campaign.swarm;

import dev.faultline.check.Invariant;
import dev.faultline.random.Luck;
import dev.faultline.scenario.Check;
import dev.faultline.scenario.Expectation;
import dev.faultline.scenario.FuzzSection;
import dev.faultline.scenario.FuzzSection.Kept;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.fault.FaultKind;
import dev.faultline.simulation.Deployment;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/**
 * Draws for each seed another scenario about the same system: its size and settings, the network,
 * the disks, the clocks, what clients do, and which faults there are at all. The section {@code
 * fuzz} of a scenario says what may be drawn; what it leaves open is drawn from what is usual for
 * the protocol. Faults stay within what the protocol tolerates, so that a violation is a bug.
 *
 * <p>It holds no state: threads may share it.
 */
public final class Swarm {
  private final Protocols protocols;
  private final boolean beyondBudget;

  /** Scenarios name these protocols. */
  public Swarm(Protocols protocols) {
    this(protocols, false);
  }

  private Swarm(Protocols protocols, boolean beyondBudget) {
    this.protocols = protocols;
    this.beyondBudget = beyondBudget;
  }

  /**
   * The same, with faults that stop more servers for good than the protocol tolerates. Service may
   * then end, so progress after the faults is not judged; every promise about safety still is.
   */
  public Swarm beyondBudget() {
    return new Swarm(protocols, true);
  }

  /**
   * Why kinds of fault which the section {@code fuzz} names are never drawn, a sentence for each
   * such kind.
   */
  public List<String> neverDrawn(Scenario base) {
    List<String> named = base.fuzz().flatMap(FuzzSection::faults).orElse(List.of());
    Deployment<?> system = protocols.deploy(base.system());
    boolean upgradable = base.system().upgrade().isPresent();
    return Arrays.stream(FaultKind.values())
        .filter(
            kind -> named.contains(kind.word()) && !kind.traits().isPossible(system, upgradable))
        .map(kind ->
            "no " + kind.word() + " is drawn: " + kind.traits().whyNever(base.system().protocol()))
        .toList();
  }

  /**
   * What a campaign runs for a seed: the scenario {@linkplain AsWritten as it is written}, or one
   * that is {@linkplain #draw drawn}.
   */
  public Scenario scenario(Scenario base, long seed) {
    Scenario scenario =
        AsWritten.includes(base, seed) ? AsWritten.of(base, seed, beyondBudget) : draw(base, seed);
    return base.expect() instanceof Expectation.Broken expected && expected.check().isPresent()
        ? withoutCauses(scenario, expected)
        : scenario;
  }

  /** A rule that sees the cause would end each run before the expected rule is broken. */
  private Scenario withoutCauses(Scenario scenario, Expectation.Broken expected) {
    List<Invariant> judged = scenario.prepare(protocols).invariants();
    if (judged.stream().noneMatch(expected::isForestalledBy)) {
      return scenario;
    }
    // A rule that is named must have something to judge.
    List<Check> others =
        judged.stream()
            .filter(rule -> !expected.isForestalledBy(rule))
            .filter(rule -> !rule.mayBeIdle() || expected.covers(rule.name()))
            .<Check>map(rule -> new Check.Rule(rule.name()))
            .toList();
    List<Check> checks =
        scenario.checks().stream()
            .flatMap(check -> check instanceof Check.Rules ? others.stream() : Stream.of(check))
            .distinct()
            .toList();
    return scenario.edited(draft -> draft.checks = checks);
  }

  /**
   * The scenario of a seed: concrete, without a section {@code fuzz}, and the same for the same
   * arguments.
   *
   * @param base says what may be drawn, and what stays as it is
   */
  public Scenario draw(Scenario base, long seed) {
    Keeping keeping = Keeping.of(base);
    Scenario drawn = draw(keeping, seed);
    // What is drawn has to be readable as a file. The base's own system and network go together.
    return drawn.isMisfit(protocols)
        ? draw(keeping.and(Kept.SYSTEM).and(Kept.NETWORK), seed)
        : drawn;
  }

  private Scenario draw(Keeping keeping, long seed) {
    return new Drawing(protocols, beyondBudget, keeping, Luck.of("swarm", seed)).scenario(seed);
  }
}
