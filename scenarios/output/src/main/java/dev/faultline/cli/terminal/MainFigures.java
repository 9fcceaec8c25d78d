package dev.faultline.cli.terminal;

import dev.faultline.campaign.SeedCounts;
import dev.faultline.campaign.publish.CampaignReport;
import dev.faultline.campaign.publish.Finding;
import dev.faultline.check.Verdict;
import dev.faultline.comparison.Measures;
import dev.faultline.comparison.Side;
import dev.faultline.execution.CompletedRun;
import dev.faultline.execution.FingerprintFormat;
import dev.faultline.history.OperationClass;
import dev.faultline.simulation.RunResult;
import dev.faultline.values.NumberFormats;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The figures of a result that {@code --watch} compares, by name, the most important first. */
public final class MainFigures {
  private MainFigures() {}

  public static SequencedMap<String, String> of(CompletedRun run) {
    return of(new Side("", run));
  }

  private static SequencedMap<String, String> of(Side side) {
    CompletedRun run = side.run();
    RunResult result = run.result();
    Measures measures = side.measures();
    SequencedMap<String, String> figures = new LinkedHashMap<>();
    figures.put("verdict", ComparisonTable.verdict(run));
    result
        .checks()
        .forEach(check -> figures.put("check " + check.name(), outcome(check.verdict())));
    // An exception is the violation of no listed check.
    result.violations().forEach(each -> figures.putIfAbsent("check " + each.check(), "broken"));
    // A run that stops early has other figures for that reason alone.
    figures.put(
        "simulated",
        NumberFormats.duration(Math.min(result.end(), result.duration()))
            + (result.end() < result.duration() ? ", stopped early" : ""));
    if (!result.endedInWarmUp()) {
      figures.put("availability", ComparisonTable.availability(measures));
      if (measures.longestOutage() > 0) {
        figures.put("longest outage", side.longestOutage().inWords());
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

  private static String outcome(Verdict verdict) {
    return switch (verdict) {
      case PASS -> "held";
      case VIOLATION -> "broken";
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
