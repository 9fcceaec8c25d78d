package dev.faultline.output.fuzz;

import dev.faultline.campaign.CampaignEnd;
import dev.faultline.campaign.Coverage;
import dev.faultline.campaign.SeedCounts;
import dev.faultline.campaign.publish.CampaignReport;
import dev.faultline.campaign.publish.Finding;
import dev.faultline.campaign.swarm.CodeCoverage;
import dev.faultline.check.Verdict;
import dev.faultline.execution.ClientLoadDiagnostics;
import dev.faultline.output.terminal.DiagnosticPrinter;
import dev.faultline.output.terminal.RecoveryPhaseDurationFormatter;
import dev.faultline.output.terminal.Rows;
import dev.faultline.output.terminal.TerminalStyle;
import dev.faultline.values.NumberFormats;
import dev.faultline.values.Rounding;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Formats the verbose summary of a campaign, the most important parts first. */
public final class CampaignSummary {
  private static final int SHOWN_FINDINGS = 5;
  private static final int SHOWN_BRIEFLY = 10;
  private static final double NANOS_PER_SECOND = 1e9;

  private final CampaignReport report;
  private final CorpusAdvice advice;
  private final Optional<Path> page;
  private final TerminalStyle ink;
  private final Rows rows;

  private CampaignSummary(
      CampaignReport report, CorpusAdvice advice, Optional<Path> page, TerminalStyle ink) {
    this.page = page;
    this.advice = advice;
    this.report = report;
    this.ink = ink;
    this.rows = new Rows(ink);
  }

  public static String of(
      CampaignReport report, CorpusAdvice advice, Optional<Path> page, TerminalStyle ink) {
    CampaignSummary summary = new CampaignSummary(report, advice, page, ink);
    summary.write();
    return summary.rows.toString();
  }

  private void write() {
    rows.line(0, verdict(report, ink) + "  " + ink.strong(report.scenario()) + "  " + statistics());
    report.plan().forEach(rows::row);
    findings();
    rows.gap();
    rows.row("seeds", seeds(report));
    // A run's summary also counts those that waited behind a failure, which campaigns cause on
    // purpose.
    ClientLoadDiagnostics.inAll(report.result().clientBusy())
        .ifPresent(busy -> rows.row("clients", busy + ", not counting those behind a failed one"));
    rows.row("doubts", report.verdict().doubts());
    // Coverage shows how much a pass proves; it is noise after a stop at a failure.
    if (report.result().counts().total() > 0
        && !(report.result().end() instanceof CampaignEnd.EnoughFailures)) {
      coverage(report.result().coverage());
      report.code().ifPresent(this::code);
    }
    DiagnosticPrinter.writeAll(rows, report.diagnostics().except(report.printed()::contains));
    report.notes().forEach(note -> rows.row("note", note));
    report.scope().ifPresent(scope -> DiagnosticPrinter.write(rows, scope));
    advice.write(rows);
    rows.whole("again", report.rerun());
  }

  static String verdict(CampaignReport report, TerminalStyle ink) {
    Verdict verdict = report.verdict().verdict();
    String verdictText = verdict.name();
    if (report.asExpected()) {
      return ink.good(verdict == Verdict.PASS ? verdictText : verdictText + ", as expected");
    }
    return switch (verdict) {
      case PASS -> ink.bad(verdictText + ", not as expected");
      case VIOLATION -> ink.bad(verdictText);
      case UNDECIDED -> ink.doubtful(verdictText);
    };
  }

  private String statistics() {
    long seeds = report.result().counts().total();
    long recovery = report.result().recoveryNanos();
    long simulated = report.result().simulatedNanos() - recovery;
    double seconds = report.result().wallNanos() / NANOS_PER_SECOND;
    return NumberFormats.count(seeds, "seed")
        + " in "
        + NumberFormats.span(report.result().wallNanos())
        + " · "
        + NumberFormats.rate(seeds / seconds)
        + " · "
        + NumberFormats.span(simulated)
        + " simulated"
        + RecoveryPhaseDurationFormatter.ifLong(simulated, recovery, NumberFormats::span);
  }

  /** Prints the first findings in full and summarizes the rest. */
  private void findings() {
    List<Finding> shown = new ArrayList<>(report.findings());
    shown.removeIf(finding -> finding.kind() == Finding.Kind.GRAVEYARD);
    shown.subList(Math.min(shown.size(), SHOWN_FINDINGS), shown.size()).clear();
    shown.forEach(this::finding);
    page.ifPresent(path -> rows.gap().whole("report", path.toString()));
    List<Finding> others = new ArrayList<>(report.findings());
    others.removeAll(shown);
    if (!others.isEmpty()) {
      rows.gap();
      others.stream().limit(SHOWN_BRIEFLY).forEach(this::brief);
    }
    if (others.size() > SHOWN_BRIEFLY) {
      rows.row("", "and " + NumberFormats.count(others.size() - SHOWN_BRIEFLY) + " more");
    }
  }

  private void finding(Finding finding) {
    rows.gap();
    finding.details().lines().forEach(line -> rows.line(0, line));
    rows.gap();
    if (finding.kind() == Finding.Kind.FAILURE) {
      rows.row(
          NumberFormats.plural(finding.count(), "seed", "seeds"),
          FuzzFailureFormatter.seeds(finding.seeds(), finding.count()));
    }
    finding
        .steps()
        .ifPresent(steps ->
            rows.row("steps", steps + " in the smallest scenario that fails" + cut(finding)));
    if (Files.exists(finding.folder())) {
      rows.whole("files", finding.folder().toString());
    }
    rows.whole("replay", finding.replay());
    finding.goOn().ifPresent(command -> rows.whole("shrink more", command));
  }

  private static String cut(Finding finding) {
    return finding.goOn().isPresent() ? " so far; the search was cut short" : "";
  }

  private void brief(Finding finding) {
    String label = finding.kind() == Finding.Kind.GRAVEYARD ? "still fails" : "also";
    rows.row(label, finding.check() + ": " + finding.headline());
    rows.whole("", finding.replay());
    advice.writeRetest(rows, finding);
  }

  static String seeds(CampaignReport report) {
    SeedCounts counts = report.result().counts();
    List<String> parts = new ArrayList<>();
    parts.add(NumberFormats.count(counts.passed()) + " passed");
    parts.add(NumberFormats.count(counts.failed()) + " failed");
    if (counts.undecided() > 0) {
      parts.add(NumberFormats.count(counts.undecided()) + " undecided");
    }
    if (counts.idle() > 0) {
      parts.add(NumberFormats.count(counts.idle()) + " without a successful operation");
    }
    return String.join(" · ", parts) + end(report);
  }

  private static String end(CampaignReport report) {
    return switch (report.result().end()) {
      case CampaignEnd.AllSeeds all -> "";
      case CampaignEnd.TimeUp up -> "; time limit reached";
      case CampaignEnd.EnoughFailures enough -> "; failure limit reached";
      case CampaignEnd.Interrupted interrupted -> "; interrupted";
      case CampaignEnd.Stuck stuck -> "; the next seed hung";
      case CampaignEnd.Broke broke -> "; the next seed could not be run";
      case CampaignEnd.CannotWrite failure -> "; the last failure could not be written";
    };
  }

  /** Prints the coverage, rarest first, since rare situations need more seeds. */
  private void coverage(Coverage coverage) {
    Map<String, Long> signs = new TreeMap<>();
    coverage.signs().forEach((name, sign) -> signs.put(name, sign.seeds()));
    shares("sometimes", signs);
    // An assertion is both a goal and a fact.
    Map<String, Long> facts = new TreeMap<>(coverage.facts());
    facts.keySet().removeAll(signs.keySet());
    shares("facts", facts);
    List<String> gaps = new ArrayList<>(coverage.signsNeverSeen(false));
    coverage.factsNeverSeen().stream().filter(facts::containsKey).forEach(gaps::add);
    if (!gaps.isEmpty()) {
      rows.row("gaps", String.join(", ", gaps) + " never happened");
    }
  }

  private void code(CodeCoverage code) {
    rows.row("code", CodeCoverageFormatter.totals(code));
    if (!code.neverCaught().isEmpty()) {
      rows.items("never caught", CodeCoverageFormatter.neverCaught(code));
    }
  }

  private void shares(String label, Map<String, Long> seeds) {
    long total = report.result().counts().total();
    List<String> always = new ArrayList<>();
    List<Map.Entry<String, Long>> rarer = new ArrayList<>();
    for (Map.Entry<String, Long> entry : seeds.entrySet()) {
      if (entry.getValue() == total) {
        always.add(entry.getKey());
      } else if (entry.getValue() > 0) {
        rarer.add(entry);
      }
    }
    rarer.sort(Map.Entry.comparingByValue());
    List<String> items = new ArrayList<>();
    rarer.forEach(entry ->
        items.add(
            entry.getKey()
                + " "
                + NumberFormats.percent((double) entry.getValue() / total, Rounding.DOWN)));
    if (!always.isEmpty()) {
      always.set(0, "in every seed " + always.getFirst());
      items.addAll(always);
    }
    if (!items.isEmpty()) {
      rows.items(label, items);
    }
  }
}
