package dev.faultline.family.programs;

import dev.faultline.campaign.shrink.ShrinkRestrictionsPlugin;
import dev.faultline.fault.FaultKind;
import dev.faultline.fault.FaultSpan;
import dev.faultline.program.config.DowntimeLimits;
import dev.faultline.program.config.DowntimeMeter;
import dev.faultline.program.config.ProgramConfig;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.simulation.ReplicaSet;
import dev.faultline.simulation.RunResult;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;

/** Each run of a program takes seconds, and TCP loses no single message. */
public final class ProgramShrinkRestrictions implements ShrinkRestrictionsPlugin {

  @Override
  public boolean appliesTo(Scenario scenario, Protocols protocols) {
    return scenario.system().config() instanceof ProgramConfig;
  }

  /** A pause of a protected node must not become a crash, although that is simpler. */
  @Override
  public Predicate<Scenario> permitted(Scenario failing, Protocols protocols) {
    List<NodeId> stopped = protectedTargets(failing, protocols);
    // Without a recovery phase, the shrunk scenario would be undecided once its bug is fixed.
    boolean needsRecovery = ((ProgramConfig) failing.system().config()).finalCheck().isPresent();
    return candidate ->
        (!needsRecovery || candidate.recovery() == failing.recovery())
            && stopped.containsAll(protectedTargets(candidate, protocols));
  }

  /**
   * A simpler trigger can move a fault into the start or onto another fault, where the program does
   * not promise to survive it.
   */
  @Override
  public Predicate<RunResult> permittedRuns(Scenario failing, RunResult original) {
    ProgramConfig config = (ProgramConfig) failing.system().config();
    DowntimeLimits limits = new DowntimeLimits(config, failing.system().servers());
    List<FaultKind> early = kindsDuringStart(original, config);
    Predicate<RunResult> permitted = run -> early.containsAll(kindsDuringStart(run, config));
    for (ReplicaSet limit : limits.binding()) {
      Predicate<NodeId> isCounted = limit.servers()::contains;
      permitted =
          permitted
              .and(atMost(limit.tolerated(), original, meter -> meter.mostHalted(isCounted)))
              .and(atMost(limit.tolerated(), original, meter -> meter.mostUnavailable(isCounted)));
    }
    Predicate<NodeId> isClient = node -> !limits.servers().contains(node);
    return limits.maxClientsDown() == 0
        ? permitted
        : permitted.and(
            atMost(limits.maxClientsDown(), original, meter -> meter.mostHalted(isClient)));
  }

  /** Permits a count up to the limit, or up to that of the original run if that is higher. */
  private static Predicate<RunResult> atMost(
      int limit, RunResult original, ToIntFunction<DowntimeMeter> count) {
    int most = Math.max(limit, count.applyAsInt(new DowntimeMeter(original)));
    return run -> count.applyAsInt(new DowntimeMeter(run)) <= most;
  }

  private static List<FaultKind> kindsDuringStart(RunResult run, ProgramConfig config) {
    return run.faults().stream()
        .filter(span -> span.skipped().isEmpty() && span.from() < config.startsWithin().toNanos())
        .map(FaultSpan::kind)
        .toList();
  }

  private static List<NodeId> protectedTargets(Scenario scenario, Protocols protocols) {
    return new DowntimeLimits(
            (ProgramConfig) scenario.system().config(), scenario.system().servers())
        .protectedTargets(scenario.prepare(protocols).settings());
  }

  @Override
  public boolean isCoarse() {
    return true;
  }
}
