package dev.faultline.cli.terminal;

import dev.faultline.execution.CompletedRun;
import dev.faultline.fault.FaultRule;
import dev.faultline.fault.FaultSpan;
import dev.faultline.fault.IdleFault;
import dev.faultline.figures.MetricReportSection;
import dev.faultline.history.ClassCounts;
import dev.faultline.history.OperationClass;
import dev.faultline.metrics.Availability;
import dev.faultline.metrics.FaultImpact;
import dev.faultline.metrics.FaultImpactAnalysis;
import dev.faultline.metrics.OutageExtent;
import dev.faultline.metrics.TimeTo;
import dev.faultline.reports.ServiceLevelFormatter;
import dev.faultline.servicelevel.OutageGroup;
import dev.faultline.servicelevel.ServiceLevels;
import dev.faultline.simulation.RunResult;
import dev.faultline.values.NodeNames;
import dev.faultline.values.NumberFormats;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Prints a line for each fault, with what the system did about it and what clients noticed. */
final class FaultEffectPrinter {
  private static final int SHOWN = 6;

  /** Effects are aligned unless a fault's name is longer than this. */
  private static final int MAX_NAME_WIDTH = 32;

  /** A recovery is named if it took this many times as long as the outage. */
  private static final int SLOW_RECOVERY_FACTOR = 2;

  /** A recovery ends with its fault if their lengths differ by at most one part in so many. */
  private static final int SAME_LENGTH_ONE_IN = 50;

  private final Rows rows;
  private final RunResult result;
  private final NodeNames names;
  private final boolean isModel;
  private final ServiceLevels levels;
  private final InjectedFaultPrinter injected;
  private final LeaderChanges leaders;

  FaultEffectPrinter(Rows rows, CompletedRun run) {
    this.rows = rows;
    this.result = run.result();
    this.names = run.names();
    this.isModel = run.scope().isPresent();
    this.levels = result.traffic().serviceLevels();
    this.injected = new InjectedFaultPrinter(rows, result, names);
    this.leaders = new LeaderChanges(result.leaders());
  }

  void write() {
    Map<FaultSpan, FaultImpact> impacts = new HashMap<>();
    // Overlapping faults can share their figures, which must not blame one that never acted.
    Set<String> idle = result.idleFaults().stream().map(IdleFault::id).collect(Collectors.toSet());
    List<FaultSpan> all =
        injected.faults().stream()
            .filter(fault -> !idle.contains(FaultRule.idOf(fault.id())))
            .toList();
    Set<FaultSpan> acted = Set.copyOf(all);
    List<FaultImpact> measured =
        result.impacts().stream().filter(impact -> acted.contains(impact.fault())).toList();
    measured.forEach(impact -> impacts.put(impact.fault(), impact));
    List<FaultSpan> shown =
        all.size() <= SHOWN || impacts.isEmpty()
            ? all.stream().limit(SHOWN).toList()
            : FaultImpactTable.worst(measured, SHOWN - 1).stream().map(FaultImpact::fault).toList();
    int timeWidth = shown.stream().mapToInt(each -> injected.when(each).length()).max().orElse(0);
    int nameWidth =
        shown.stream()
            .mapToInt(each -> name(each).length())
            .filter(length -> length <= MAX_NAME_WIDTH)
            .max()
            .orElse(0);
    for (FaultSpan fault : shown) {
      List<String> effect =
          Optional.ofNullable(impacts.get(fault)).map(this::clauses).orElse(List.of());
      line(Rows.pad(injected.when(fault), timeWidth + 2), name(fault), nameWidth + 2, effect);
    }
    if (shown.size() < all.size()) {
      rows.line(
          2,
          (impacts.isEmpty() ? "the first " : "the worst ")
              + shown.size()
              + " of "
              + NumberFormats.count(all.size(), "fault")
              + new AvailabilityPrinter(rows, result).outagesInAll().map("; "::concat).orElse(""));
    }
    if (shareFigures(measured)) {
      rows.line(2, "overlapping faults share some of these figures");
    }

    if (shown.stream()
        .map(impacts::get)
        .anyMatch(
            impact -> impact != null && FaultImpactAnalysis.slow(impact, result.ending()) > 0)) {
      rows.line(
          2,
          "slow means over "
              + NumberFormats.duration(levels.objective().nanos())
              + " (slo.latency)");
    }
    List<FaultImpact> overlapping = measured.stream().filter(FaultImpact::overlaps).toList();
    LatencyPhaseFormatter.of(FaultImpactTable.worst(overlapping, SHOWN), result)
        .ifPresent(words -> rows.row("latency", words));
    FaultImpactTable.unexplained(result).ifPresent(words -> rows.line(2, words));
    injected.writeIdle();
  }

  /** Returns whether an outage or a loss counts for several faults, because no rerun told. */
  private boolean shareFigures(List<FaultImpact> impacts) {
    List<Availability.Outage> outages =
        impacts.stream().flatMap(impact -> impact.outages().stream()).toList();
    ClassCounts counts = result.traffic().classes();
    return Set.copyOf(outages).size() < outages.size()
        || impacts.stream().mapToLong(FaultImpact::lost).sum()
            > counts.total() - counts.of(OperationClass.SUCCEEDED);
  }

  private void line(String time, String name, int nameWidth, List<String> clauses) {
    int indent = 2 + time.length() + nameWidth;
    List<String> lines = new ArrayList<>();
    for (String clause : clauses) {
      boolean fits =
          !lines.isEmpty() && indent + lines.getLast().length() + clause.length() < Rows.WIDTH;
      lines.add(fits ? lines.removeLast() + " " + clause : clause);
    }
    boolean shares = !lines.isEmpty() && name.length() < nameWidth;
    rows.line(2, time + (shares ? Rows.pad(name, nameWidth) + lines.getFirst() : name));
    lines.stream().skip(shares ? 1 : 0).forEach(line -> rows.line(indent, line));
  }

  private String name(FaultSpan fault) {
    return names.in(InjectedFaultPrinter.what(fault))
        + (leaders.isOfLeader(fault) ? " (leader)" : "");
  }

  /** Returns the cause and the effects, with their punctuation. */
  private List<String> clauses(FaultImpact impact) {
    List<String> effects = effects(impact);
    if (effects.isEmpty()) {
      withoutEffects(impact).ifPresent(effects::add);
    }
    List<String> clauses = new ArrayList<>();
    leaders
        .after(impact, injected.faults())
        .map(names::in)
        .or(() -> detection(impact))
        .ifPresent(cause -> clauses.add(cause + (effects.isEmpty() ? "" : ";")));
    for (int i = 0; i < effects.size(); i++) {
      clauses.add(effects.get(i) + (i < effects.size() - 1 ? "," : ""));
    }
    return clauses;
  }

  private Optional<String> withoutEffects(FaultImpact impact) {
    if (!impact.recover().equals(TimeTo.NO_DIP)) {
      return Optional.of("effect not measured").filter(any -> levels.measuresOutages());
    }
    if (LatencyPhaseFormatter.briefly(impact, result).isPresent()) {
      return Optional.of("no outage or loss");
    }
    // The model of a real system has clients beyond the workload, such as consumers.
    return Optional.of("no effect on clients").filter(any -> !isModel);
  }

  private static Optional<String> detection(FaultImpact impact) {
    return impact.neededToDetect().kind() == TimeTo.Kind.UNNOTICED
        ? Optional.of("not detected")
        : impact.detect().measured().map(time -> "detected after " + NumberFormats.duration(time));
  }

  private List<String> effects(FaultImpact impact) {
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
    // Latency is not net of other faults.
    LatencyPhaseFormatter.briefly(impact, result)
        .filter(any -> !impact.overlaps())
        .ifPresent(effects::add);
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
    OutageExtent extent = OutageExtent.of(impact.outages(), levels);
    return Optional.of(
        (impact.outages().size() == 1
                ? NumberFormats.duration(extent.nanos()) + " outage"
                : NumberFormats.duration(extent.nanos())
                    + " in "
                    + impact.outages().size()
                    + " outages")
            + (extent.isPartial()
                ? " of "
                    + extent.shareInWords()
                    + " of the load"
                    + (isOfSeveralSubjects(impact) ? " on average" : "")
                : "")
            + (FaultImpactTable.hasLateOutage(impact)
                ? " from " + NumberFormats.since(impact.outages().getFirst().from())
                : ""));
  }

  private boolean lastedAsLong(FaultImpact impact) {
    long length = impact.fault().to() - impact.fault().from();
    long tolerance = Math.min(length / SAME_LENGTH_ONE_IN, levels.objective().nanos());
    return Math.abs(impact.recover().nanos() - length) <= tolerance;
  }

  private boolean isOfSeveralSubjects(FaultImpact impact) {
    long from = impact.outages().getFirst().from();
    return OutageGroup.of(levels.outages(from, impact.outages().getLast().to())).size() > 1;
  }

  private Optional<String> recovery(FaultImpact impact) {
    TimeTo time = impact.recover();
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
