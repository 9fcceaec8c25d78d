package dev.faultline.output.terminal;

import dev.faultline.campaign.SeedCounts;
import dev.faultline.campaign.publish.CampaignReport;
import dev.faultline.campaign.publish.Finding;
import dev.faultline.check.CheckResult;
import dev.faultline.comparison.Measures;
import dev.faultline.comparison.Side;
import dev.faultline.execution.CompletedRun;
import dev.faultline.execution.FingerprintFormat;
import dev.faultline.history.OperationClass;
import dev.faultline.schedule.ScheduleProgress;
import dev.faultline.simulation.RunResult;
import dev.faultline.values.NumberFormats;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The figures of a result that {@code --watch} compares, by name, the most important first. */
public final class MainFigures {
  private static final String HELD = "held";
  private static final String BROKEN = "broken";

  private MainFigures() {}

  public static SequencedMap<String, String> of(CompletedRun run) {
    return run.result()
        .notes()
        .schedule()
        .map(schedule -> of(run, schedule))
        .orElseGet(() -> of(new Side("", run)));
  }

  private static SequencedMap<String, String> of(CompletedRun run, ScheduleProgress schedule) {
    SequencedMap<String, String> figures = new LinkedHashMap<>();
    figures.put("verdict", ComparisonTable.verdict(run));
    figures.put("steps taken", NumberFormats.count(schedule.taken()));
    figures.putAll(checks(run));
    figures.put("fingerprint", FingerprintFormat.text(run.result().fingerprint()));
    return figures;
  }

  private static SequencedMap<String, String> of(Side side) {
    CompletedRun run = side.run();
    RunResult result = run.result();
    Measures measures = side.measures();
    SequencedMap<String, String> figures = new LinkedHashMap<>();
    figures.put("verdict", ComparisonTable.verdict(run));
    // A run that stops early has other figures for that reason alone.
    figures.put(
        "simulated",
        NumberFormats.duration(Math.min(result.end(), result.duration()))
            + (result.end() < result.duration() ? ", stopped early" : ""));
    figures.putAll(checks(run));
    if (!result.endedInWarmUp()) {
      figures.put("availability", ComparisonTable.availability(measures));
      if (measures.longestOutage() > 0) {
        figures.put("longest outage", side.longestOutage().describe());
      }
    }
    measures
        .latency()
        .ifPresent(latency -> {
          figures.put("p50 of successes", NumberFormats.duration(latency.p50()));
          figures.put("p99 of successes", NumberFormats.duration(latency.p99()));
        });
    for (OperationClass type : OperationClass.values()) {
      figures.put(
          "operations " + type.label(), NumberFormats.count(result.traffic().classes().of(type)));
    }
    figures.put("messages per op", ComparisonTable.number(measures.messagesPerOperation()));
    Stream.concat(
            result.measurements().values().stream(), result.measurements().aliasedValues().stream())
        .forEach(value -> figures.putIfAbsent(value.metric().name(), value.text()));
    figures.put("fingerprint", FingerprintFormat.text(result.fingerprint()));
    return figures;
  }

  /** Of several checks with one name, the worst outcome counts. */
  private static SequencedMap<String, String> checks(CompletedRun run) {
    SequencedMap<String, String> outcomes = new LinkedHashMap<>();
    for (CheckResult check : run.result().checks()) {
      outcomes.merge(
          "check " + check.name(),
          outcome(check, run),
          (first, next) -> first.equals(HELD) || next.equals(BROKEN) ? next : first);
    }
    // An exception is the violation of no listed check.
    run.result()
        .violations()
        .forEach(each -> outcomes.putIfAbsent("check " + each.check(), BROKEN));
    return outcomes;
  }

  private static String outcome(CheckResult check, CompletedRun run) {
    return switch (check.verdict()) {
      case PASS -> run.waiver(check).isPresent() ? "held in part" : HELD;
      case VIOLATION -> BROKEN;
      case UNDECIDED -> "undecided";
    };
  }

  public static SequencedMap<String, String> of(List<Side> sides) {
    SequencedMap<String, String> figures = new LinkedHashMap<>();
    for (Side side : sides) {
      of(side).forEach((name, value) -> figures.put(side.name() + ": " + name, value));
    }
    return figures;
  }

  /**
   * Returns the figures of a campaign.
   *
   * @param prefix precedes each name
   */
  public static SequencedMap<String, String> of(CampaignReport report, String prefix) {
    SeedCounts counts = report.result().counts();
    SequencedMap<String, String> figures = new LinkedHashMap<>();
    figures.put(prefix + "verdict", report.verdict().verdict().name());
    figures.put(prefix + "seeds passed", NumberFormats.count(counts.passed()));
    figures.put(prefix + "seeds failed", NumberFormats.count(counts.failed()));
    figures.put(prefix + "seeds undecided", NumberFormats.count(counts.undecided()));
    report.findings().stream()
        .filter(finding -> finding.kind() != Finding.Kind.GRAVEYARD)
        .collect(
            Collectors.groupingBy(
                Finding::check, LinkedHashMap::new, Collectors.summingLong(Finding::count)))
        .forEach((check, seeds) ->
            figures.put(
                prefix + "check " + check, "broken by " + NumberFormats.count(seeds, "seed")));
    return figures;
  }
}
