package dev.faultline.output.terminal;

import dev.faultline.execution.CompletedRun;
import dev.faultline.fault.FaultSpan;
import dev.faultline.metrics.FaultImpact;
import dev.faultline.metrics.FaultImpactAnalysis;
import dev.faultline.metrics.ThroughputFall;
import dev.faultline.simulation.RunResult;
import dev.faultline.values.NumberFormats;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;

/** Prints a line for each fault, with what the system did about it and what clients noticed. */
final class FaultEffectPrinter {
  private static final int SHOWN = 6;

  /** Faults with shared figures are shown in up to so many groups, of up to so many. */
  private static final int MAX_GROUP = 3;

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
    LatencyPhaseFormatter.of(FaultImpactTable.worst(overlapping, SHOWN, result), result)
        .ifPresent(words -> rows.row("latency", words));
    overlapping.stream()
        .flatMap(impact -> ThroughputFall.of(impact, result.ending()).stream())
        .filter(ThroughputFall::exceedsOutages)
        .max(Comparator.comparingDouble(ThroughputFall::severity))
        .ifPresent(fall -> rows.row("throughput", fall.withFault(result.ending())));
    FaultImpactTable.unexplained(result).ifPresent(words -> rows.line(2, words));
    injected.writeIdle();
  }

  /** A fault with shared figures comes with those just before it, which may be their cause. */
  private List<FaultSpan> worst(List<FaultImpact> impacts) {
    List<FaultImpact> worst = FaultImpactTable.worst(impacts, SHOWN - 1, result);
    if (worst.stream().anyMatch(this::isShared)) {
      worst = FaultImpactTable.worst(impacts, MAX_GROUP, result);
    }
    Set<Integer> shown = new TreeSet<>();
    for (FaultImpact impact : worst) {
      int last = impacts.indexOf(impact);
      int first = last;
      while (first > Math.max(0, last + 1 - MAX_GROUP)
          && areClose(impacts.get(first - 1), impacts.get(first))) {
        first--;
      }
      IntStream.rangeClosed(first, last).forEach(shown::add);
    }
    return shown.stream().map(index -> impacts.get(index).fault()).toList();
  }

  private boolean isShared(FaultImpact impact) {
    return FaultImpactAnalysis.isShared(impact, result.ending());
  }

  private boolean areClose(FaultImpact one, FaultImpact next) {
    return isShared(one)
        && isShared(next)
        && FaultImpactAnalysis.areClose(one.fault(), next.fault());
  }

  private void writeLegend(List<FaultImpact> shown) {
    if (shown.stream().anyMatch(this::isShared)) {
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
