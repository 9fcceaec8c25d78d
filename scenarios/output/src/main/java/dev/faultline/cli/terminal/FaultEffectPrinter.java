package dev.faultline.cli.terminal;

import dev.faultline.execution.CompletedRun;
import dev.faultline.fault.FaultSpan;
import dev.faultline.metrics.FaultImpact;
import dev.faultline.metrics.FaultImpactAnalysis;
import dev.faultline.simulation.RunResult;
import dev.faultline.values.NumberFormats;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/** Prints a line for each fault, with what the system did about it and what clients noticed. */
final class FaultEffectPrinter {
  private static final int SHOWN = 6;

  /** Effects are aligned unless a fault's name is longer than this. */
  private static final int MAX_NAME_WIDTH = 32;

  private final Rows rows;
  private final RunResult result;
  private final InjectedFaultPrinter injected;
  private final List<FaultSpan> all;
  private final FaultEffectFormatter effects;

  FaultEffectPrinter(Rows rows, CompletedRun run) {
    this.rows = rows;
    this.result = run.result();
    this.injected = new InjectedFaultPrinter(rows, result, run.names());
    this.all = injected.withoutIdle();
    this.effects = new FaultEffectFormatter(run, all);
  }

  void write() {
    Map<FaultSpan, FaultImpact> impacts = new HashMap<>();
    Set<FaultSpan> listed = Set.copyOf(all);
    List<FaultImpact> measured =
        result.impacts().stream().filter(impact -> listed.contains(impact.fault())).toList();
    measured.forEach(impact -> impacts.put(impact.fault(), impact));
    List<FaultSpan> shown =
        all.size() <= SHOWN || impacts.isEmpty()
            ? all.stream().limit(SHOWN).toList()
            : worst(measured);
    int timeWidth = shown.stream().mapToInt(each -> injected.when(each).length()).max().orElse(0);
    int nameWidth =
        shown.stream()
            .mapToInt(each -> effects.name(each).length())
            .filter(length -> length <= MAX_NAME_WIDTH)
            .max()
            .orElse(0);
    FaultImpact above = null;
    for (FaultSpan fault : shown) {
      FaultImpact impact = impacts.get(fault);
      List<String> effect = impact == null ? List.of() : effects.clauses(impact, above);
      above = impact;
      line(
          Rows.pad(injected.when(fault), timeWidth + 2),
          effects.name(fault),
          nameWidth + 2,
          effect);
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
    writeLegend(shown.stream().filter(impacts::containsKey).map(impacts::get).toList());
    List<FaultImpact> overlapping = measured.stream().filter(FaultImpact::overlaps).toList();
    LatencyPhaseFormatter.of(FaultImpactTable.worst(overlapping, SHOWN), result)
        .ifPresent(words -> rows.row("latency", words));
    FaultImpactTable.unexplained(result).ifPresent(words -> rows.line(2, words));
    injected.writeIdle();
  }

  /** A fault with shared figures comes with the one before it, which may be their cause. */
  private List<FaultSpan> worst(List<FaultImpact> impacts) {
    List<FaultImpact> worst = FaultImpactTable.worst(impacts, SHOWN - 1);
    IntPredicate isWorst = i -> i < impacts.size() && worst.contains(impacts.get(i));
    IntPredicate isShared = i -> FaultImpactAnalysis.isShared(impacts.get(i), result.ending());
    return IntStream.range(0, impacts.size())
        .filter(i ->
            isWorst.test(i)
                || (isWorst.test(i + 1)
                    && isShared.test(i + 1)
                    && isShared.test(i)
                    && isJustBefore(impacts.get(i), impacts.get(i + 1))))
        .mapToObj(i -> impacts.get(i).fault())
        .toList();
  }

  private static boolean isJustBefore(FaultImpact one, FaultImpact next) {
    return next.fault().from() < one.fault().spent() + FaultImpactTable.LATE_NANOS;
  }

  private void writeLegend(List<FaultImpact> shown) {
    if (shown.stream().anyMatch(impact -> FaultImpactAnalysis.isShared(impact, result.ending()))) {
      rows.line(2, FaultImpactTable.SHARED_LEGEND);
    }
    if (shown.stream().anyMatch(impact -> FaultImpactAnalysis.slow(impact, result.ending()) > 0)) {
      long objective = result.traffic().serviceLevels().objective().nanos();
      rows.line(2, "slow means over " + NumberFormats.duration(objective) + " (slo.latency)");
    }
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
}
