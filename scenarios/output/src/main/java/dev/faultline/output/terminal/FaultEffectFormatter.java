package dev.faultline.output.terminal;

import dev.faultline.execution.CompletedRun;
import dev.faultline.fault.FaultSpan;
import dev.faultline.figures.MetricReportSection;
import dev.faultline.metrics.AddedOutage;
import dev.faultline.metrics.FaultImpact;
import dev.faultline.metrics.FaultImpactAnalysis;
import dev.faultline.metrics.FaultPhases;
import dev.faultline.metrics.OutageExtent;
import dev.faultline.metrics.ThroughputFall;
import dev.faultline.metrics.TimeSinceFault;
import dev.faultline.reports.ServiceLevelFormatter;
import dev.faultline.servicelevel.ServiceLevels;
import dev.faultline.simulation.RunResult;
import dev.faultline.values.NodeNames;
import dev.faultline.values.NumberFormats;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Describes what the system did about a fault, and what clients noticed. */
final class FaultEffectFormatter {
  /** A recovery is named if it took this many times as long as the outage. */
  private static final int SLOW_RECOVERY_FACTOR = 2;

  /** A recovery ends with its fault if their lengths differ by at most one part in so many. */
  private static final int SAME_LENGTH_ONE_IN = 50;

  private final RunResult result;
  private final NodeNames names;
  private final boolean isModel;
  private final ServiceLevels levels;
  private final List<FaultSpan> faults;
  private final LeaderChanges leaders;

  FaultEffectFormatter(CompletedRun run, List<FaultSpan> faults) {
    this.result = run.result();
    this.names = run.names();
    this.isModel = run.scope().isPresent();
    this.levels = result.traffic().serviceLevels();
    this.faults = faults;
    this.leaders = new LeaderChanges(result.leaders());
  }

  String name(FaultSpan fault) {
    return names.in(InjectedFaultPrinter.what(fault))
        + (leaders.isOfLeader(fault) ? " (leader)" : "");
  }

  /**
   * Returns the cause and the effects, with their punctuation.
   *
   * @param above the fault of the previous line, whose shared outage is not repeated
   */
  List<String> clauses(FaultImpact impact, @Nullable FaultImpact above) {
    if (above != null && haveSameOutage(impact, above)) {
      return List.of("shares the outage above");
    }
    List<String> slowdown = slowdown(impact);
    // A slowdown is not net of other faults.
    List<String> effects = effects(impact, impact.overlaps() ? List.of() : slowdown);
    if (isShared(impact)) {
      effects.add(
          (effects.isEmpty() ? "effect unknown" : effects.removeLast())
              + " "
              + FaultImpactTable.SHARED);
    } else if (effects.isEmpty()) {
      withoutEffects(impact, !slowdown.isEmpty()).ifPresent(effects::add);
    }
    List<String> clauses = new ArrayList<>();
    leaders
        .after(impact, faults)
        .map(names::in)
        .or(() -> detection(impact))
        .ifPresent(cause -> clauses.add(cause + (effects.isEmpty() ? "" : ";")));
    for (int i = 0; i < effects.size(); i++) {
      clauses.add(effects.get(i) + (i < effects.size() - 1 ? "," : ""));
    }
    return clauses;
  }

  private List<String> slowdown(FaultImpact impact) {
    return Stream.concat(
            ThroughputFall.of(impact, result.ending())
                .filter(ThroughputFall::exceedsOutages)
                .map(fall -> "throughput was " + fall.describe())
                .stream(),
            LatencyPhaseFormatter.briefly(impact, result).stream())
        .toList();
  }

  private boolean isShared(FaultImpact impact) {
    return FaultImpactAnalysis.isShared(impact, result.ending());
  }

  /** Lost writes are never shared, so a fault with any needs its own line. */
  private boolean haveSameOutage(FaultImpact impact, FaultImpact above) {
    return isShared(impact)
        && isShared(above)
        && !impact.outages().isEmpty()
        && impact.outages().equals(above.outages())
        && effects(impact, List.of()).equals(effects(above, List.of()))
        && (result.readings().symptoms().writesLost().isEmpty()
            || impact.writesLost().equals(Optional.of(0L)));
  }

  private Optional<String> withoutEffects(FaultImpact impact, boolean isSlower) {
    if (!impact.recover().equals(TimeSinceFault.NO_DIP)) {
      return Optional.of("effect not measured").filter(any -> levels.measuresOutages());
    }
    // An earlier fault's slowdown can hide that of this one.
    if (isSlower || new FaultPhases(impact, result.ending()).isSlowDuring()) {
      return Optional.of("no outage or loss");
    }
    // The model of a real system has clients beyond the workload, such as consumers.
    return Optional.of("no effect on clients").filter(any -> !isModel);
  }

  private static Optional<String> detection(FaultImpact impact) {
    return impact.neededToDetect().kind() == TimeSinceFault.Kind.UNNOTICED
        ? Optional.of("not detected")
        : impact.detect().measured().map(time -> "detected after " + NumberFormats.duration(time));
  }

  private List<String> effects(FaultImpact impact, List<String> slowdown) {
    List<String> effects = new ArrayList<>();
    outage(impact).ifPresent(effects::add);
    count(
        effects,
        impact.lost(),
        result.measurements().word(MetricReportSection.Term.LOST_OPERATIONS));
    count(effects, FaultImpactAnalysis.slow(impact, result.ending()), "slow");
    count(effects, impact.executedTwice().orElse(0L), "executed twice");
    impact
        .writesLost()
        .filter(count -> count > 0)
        .ifPresent(count -> effects.add(NumberFormats.count(count, "write") + " lost"));
    if (impact.writesLost().isEmpty() && result.readings().symptoms().writesLost().isPresent()) {
      effects.add("lost writes unknown");
    }
    effects.addAll(slowdown);
    recovery(impact).ifPresent(effects::add);
    return effects;
  }

  private static void count(List<String> effects, long count, String words) {
    if (count > 0) {
      effects.add(NumberFormats.count(count) + " " + words);
    }
  }

  private Optional<String> outage(FaultImpact impact) {
    if (impact.outages().isEmpty()) {
      return Optional.empty();
    }
    AddedOutage added = FaultImpactAnalysis.outage(impact, result.ending());
    OutageExtent extent = added.extent();
    return Optional.of(
        (impact.outages().size() == 1
                ? NumberFormats.duration(extent.nanos()) + " outage"
                : NumberFormats.duration(extent.nanos())
                    + " in "
                    + impact.outages().size()
                    + " outages")
            + (extent.isPartial()
                ? " of "
                    + extent.describeShare()
                    + " of the load"
                    + (added.hasSeveralParts() ? " on average" : "")
                : "")
            + (FaultImpactTable.hasLateOutage(impact)
                ? " from " + NumberFormats.since(impact.outages().getFirst().from())
                : ""));
  }

  private boolean lastedAsLong(FaultImpact impact) {
    long length = impact.fault().to() - impact.fault().from();
    long tolerance = Math.min(length / SAME_LENGTH_ONE_IN, levels.objective().nanos());
    // A dip after the fault's end is timed from there, and can last as long by chance.
    return Math.abs(impact.recover().nanos() - length) <= tolerance
        && levels.dips().stream()
            .noneMatch(dip -> impact.fault().to() <= dip.from() && dip.from() < impact.until());
  }

  private Optional<String> recovery(FaultImpact impact) {
    TimeSinceFault time = impact.recover();
    if (ServiceLevelFormatter.unknownRecovery(impact, levels).isPresent()) {
      return Optional.of("no operation followed to show a recovery");
    }
    return switch (time.kind()) {
      case NEVER -> Optional.of("not recovered at the end");
      case CUT_SHORT ->
          Optional.of(
              "not recovered "
                  + (impact.until() < result.end() ? "at the next fault" : "when the run stopped"));
      case MEASURED ->
          Optional.of(FaultImpactTable.recover(impact, levels))
              .filter(any -> time.nanos() > SLOW_RECOVERY_FACTOR * impact.outageNanos())
              .map(words ->
                  lastedAsLong(impact) ? "until the fault ended" : "recovered after " + words);
      case UNTOLD, NO_DIP, UNNOTICED -> Optional.empty();
    };
  }
}
