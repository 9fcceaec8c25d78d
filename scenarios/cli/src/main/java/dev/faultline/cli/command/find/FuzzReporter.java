package dev.faultline.cli.command.find;

import dev.faultline.campaign.CampaignEnd;
import dev.faultline.campaign.CampaignResult;
import dev.faultline.campaign.CancellableTasks;
import dev.faultline.campaign.FailureGroup;
import dev.faultline.campaign.FailureReplayVerifier;
import dev.faultline.campaign.Hang;
import dev.faultline.campaign.HangException;
import dev.faultline.campaign.Seeds;
import dev.faultline.campaign.fuzz.FuzzFailure;
import dev.faultline.campaign.fuzz.FuzzPlan;
import dev.faultline.campaign.fuzz.FuzzResult;
import dev.faultline.campaign.fuzz.NondeterministicSeed;
import dev.faultline.campaign.fuzz.OwnSeedRun;
import dev.faultline.campaign.publish.CampaignReport;
import dev.faultline.campaign.publish.Finding;
import dev.faultline.campaign.swarm.CodeCoverage;
import dev.faultline.check.Validation;
import dev.faultline.check.Verdict;
import dev.faultline.diagnostic.Diagnostic;
import dev.faultline.diagnostic.Diagnostics;
import dev.faultline.execution.ModelScopes;
import dev.faultline.execution.ScenarioDiagnostics;
import dev.faultline.output.fuzz.CampaignFolder;
import dev.faultline.output.fuzz.CampaignOverview;
import dev.faultline.output.fuzz.ConciseCampaignSummary;
import dev.faultline.output.fuzz.ExplainedFinding;
import dev.faultline.output.fuzz.FuzzFailureFormatter;
import dev.faultline.output.support.CliEnvironment;
import dev.faultline.output.support.ExitCode;
import dev.faultline.output.support.FileErrors;
import dev.faultline.output.terminal.FailureSummary;
import dev.faultline.output.terminal.Verbosity;
import dev.faultline.reports.page.Overview;
import dev.faultline.reports.page.PackedRun;
import dev.faultline.reports.page.ReportPage;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.Function;
import java.util.stream.Stream;

/** Listens to a fuzz campaign: shows its progress, writes its files and builds its report. */
final class FuzzReporter extends TerminalFuzzListener {
  private final FuzzOptions options;
  private final FuzzPlan plan;
  private final CampaignFolder folder;
  private final String argument;
  private final Function<Seeds, String> rerun;
  private final FuzzFailureWriter writer;
  private final FuzzLikelihood likelihood;
  private final List<Finding> findings = new ArrayList<>();
  private final List<String> notes = new ArrayList<>();
  private final List<Integer> codes = new ArrayList<>();
  private final SequencedMap<String, String> description = new LinkedHashMap<>();
  private final List<Diagnostic> beforeSearch = new ArrayList<>();
  private final List<Diagnostic> afterSearch = new ArrayList<>();
  private final Map<String, ExplainedFinding> explained = new HashMap<>();
  private boolean hasAnnouncedFailure;
  private boolean hasOwnSeedFailed;
  private Optional<CampaignHtmlReport> recorded = Optional.empty();

  FuzzReporter(
      CliEnvironment environment,
      FuzzOptions options,
      FuzzPlan plan,
      CampaignFolder folder,
      String argument,
      Function<Seeds, String> rerun) {
    super(environment);
    beginScenario(plan.scenario());
    this.plan = plan;
    this.folder = folder;
    this.options = options;
    this.argument = argument;
    this.rerun = rerun;
    this.likelihood = new FuzzLikelihood(environment, options, plan, folder, notes::add);
    this.writer =
        new FuzzFailureWriter(
            environment,
            options.classPath,
            plan.protocols(),
            plan.scenario(),
            folder,
            new FailureReplayVerifier(
                plan.protocols(), plan.settings().hangTimeout(), this::skipsReruns),
            seed -> rerun.apply(plan.seedsLeadingTo(seed)));
  }

  /** After Ctrl-C the command has only seconds left, and one run of a program can take longer. */
  private boolean skipsReruns() {
    return isCancelled() && plan.scenario().system().hasExternalProcesses();
  }

  /** Adds a row before those that describe the campaign's plan. */
  void describe(String label, String text) {
    description.put(label, text);
  }

  CampaignReport report(FuzzResult result) {
    List<Finding> all = new ArrayList<>(findings);
    if (options.noFiles) {
      all.replaceAll(this::withoutFiles);
    }
    result.regressions().forEach(regression -> all.add(writer.describe(regression)));
    Seeds seeds = hasOwnSeedFailed ? new Seeds(plan.scenario().seed(), 1) : plan.settings().seeds();
    long count = Math.max(1, result.span());
    Optional<CodeCoverage> code =
        hasOwnSeedFailed ? Optional.empty() : codeCoverage(result.search());
    if (!hasOwnSeedFailed) {
      description.putAll(plan.describe(count, result.span() > result.search().counts().total()));
    }
    Diagnostics diagnostics =
        ScenarioDiagnostics.redacted(
            plan.scenario(),
            plan.protocols(),
            Stream.concat(beforeSearch.stream(), afterSearch.stream()).toList());
    return new CampaignReport(
        plan.scenario().name(),
        environment.version(),
        plan.strategy().toString(),
        seeds,
        result.search(),
        result.verdict(),
        codes.isEmpty() && result.asExpected() && !diagnostics.hasErrors(),
        all,
        notes,
        rerun.apply(seeds.first(count)),
        description,
        code,
        diagnostics,
        beforeSearch,
        ModelScopes.of(plan.scenario(), plan.protocols()),
        plan.scenario().thresholds().stream().map(Validation::name).toList());
  }

  /** The failure of the scenario's own seed already has a command that needs no new file. */
  private Finding withoutFiles(Finding finding) {
    return hasOwnSeedFailed
        ? finding
        : finding.withoutFiles(rerun.apply(plan.seedsLeadingTo(finding.seeds().getFirst())));
  }

  private Optional<CodeCoverage> codeCoverage(CampaignResult search) {
    if (search.counts().total() == 0 || !search.endedNormally()) {
      return Optional.empty();
    }
    Optional<CodeCoverage> code =
        CodeCoverage.of(plan.scenario(), plan.protocols(), search.coveredBlocks());
    try {
      if (code.isPresent()) {
        folder.write(code.get());
      }
    } catch (IOException e) {
      cannotWrite(e);
    }
    return code;
  }

  int exitCode(CampaignReport report) {
    List<Integer> all = new ArrayList<>(codes);
    if (!report.asExpected()) {
      all.add(
          report.verdict().verdict() == Verdict.UNDECIDED && !report.diagnostics().hasErrors()
              ? ExitCode.UNDECIDED
              : ExitCode.NOT_AS_EXPECTED);
    }
    return ExitCode.mostSevere(all);
  }

  /** Adds diagnostics that have been printed already. */
  void addPrinted(List<Diagnostic> diagnostics) {
    beforeSearch.addAll(diagnostics);
  }

  @Override
  public void beforeSearch(Diagnostics diagnostics) {
    super.beforeSearch(diagnostics);
    addPrinted(diagnostics.all());
  }

  @Override
  public void afterSearch(List<Diagnostic> diagnostics) {
    afterSearch.addAll(diagnostics);
  }

  @Override
  public void note(String note) {
    notes.add(note);
  }

  @Override
  public void found(FailureGroup group) throws IOException {
    writer.writeEarly(group);
    // The rest of the search and the shrinking can delay the summary by hours.
    if (!hasAnnouncedFailure && options.verbosity.in(environment) != Verbosity.QUIET) {
      hasAnnouncedFailure = true;
      announce(environment.ink().legible(FuzzFailureFormatter.headline(group)));
    }
  }

  @Override
  public void ownSeedFailed(CampaignResult own) {
    hasOwnSeedFailed = true;
    describe(
        "as written",
        OwnSeedRun.name(plan.scenario()) + " runs first; it fails, so no other seed ran");
    String replay = options.runCommand(environment.command(), argument);
    Path file = environment.findScenario(argument);
    for (FailureGroup group : own.groups()) {
      findings.add(writer.finding(group, file, replay));
      explain(new FuzzFailure(group, Optional.empty()), Optional.empty());
    }
    reportEnd(own);
  }

  @Override
  public void failuresReady(CampaignResult search, List<FuzzFailure> failures, List<Hang> hangs) {
    hangs.forEach(this::write);
    withStatus("replaying the failures", () -> writeFailures(search, failures));
  }

  private void writeFailures(CampaignResult search, List<FuzzFailure> failures) {
    // Do not write if the campaign just ran out of disk space or memory.
    boolean mayWrite =
        !(search.end() instanceof CampaignEnd.CannotWrite
            || search.end() instanceof CampaignEnd.Broke);
    List<Reported> reported = new ArrayList<>();
    for (FuzzFailure failure : failures) {
      reported.add(
          new Reported(mayWrite ? write(failure) : writer.finding(failure.group()), failure));
      explain(failure, Optional.empty());
    }
    // The sort is stable, and the groups arrive with the smallest run first.
    reported.sort(
        Comparator.comparingInt(each -> each.finding().steps().orElse(Integer.MAX_VALUE)));
    findings.addAll(0, reported.stream().map(Reported::finding).toList());
    if (search.endedNormally()) {
      record(reported);
    }
    reportEnd(search);
  }

  private void explain(FuzzFailure failure, Optional<FailureSummary> summary) {
    explained.put(failure.group().fileName(), writer.explain(failure, summary));
  }

  /** Returns what the default summary says about each failure, by the name of its finding. */
  Map<String, ExplainedFinding> explained() {
    return explained;
  }

  private void reportEnd(CampaignResult search) {
    if (search.end() instanceof CampaignEnd.Stuck(Hang hang)) {
      write(hang);
    } else if (search.end() instanceof CampaignEnd.CannotWrite(IOException cause)) {
      cannotWrite(cause);
    } else if (search.hasInternalError()) {
      codes.add(ExitCode.INTERNAL_ERROR);
    }
  }

  @Override
  public void nondeterminism(NondeterministicSeed found) throws IOException {
    findings.addFirst(writer.write(found));
    codes.add(ExitCode.NONDETERMINISM);
  }

  @Override
  public void canaryFailed(IOException cause) {
    environment.complain(
        "faultline: cannot compare with a second JVM: " + FileErrors.explain(cause));
    codes.add(ExitCode.INTERNAL_ERROR);
  }

  private record Reported(Finding finding, FuzzFailure failure) {}

  /** Reruns the failures for the page. */
  private void record(List<Reported> reported) {
    CampaignHtmlReport page =
        new CampaignHtmlReport(
            plan.protocols(),
            environment.version(),
            reported.size(),
            new CancellableTasks(
                this::skipsReruns, 1, plan.settings().hangTimeout(), CancellableTasks.SHORT_GRACE),
            likelihood,
            folder);
    try {
      for (Reported each : reported) {
        page.add(each.finding().name(), each.failure(), each.finding().replay());
        explain(each.failure(), page.summary(each.finding().name()));
      }
      page.diverged().forEach(this::reportDivergence);
      if (page.isCutShort()) {
        notes.add(
            "interrupted before all failures were replayed: their commands may be unverified, and they are not in "
                + ReportPage.FILE);
      }
      recorded = Optional.of(page);
    } catch (HangException stuck) {
      notes.add("no failures in report.html: " + FuzzFailureFormatter.of(stuck.hang()).strip());
    } catch (IOException e) {
      cannotWrite(e);
    }
  }

  /** Writes the campaign's page and returns it, unless there are no files or no room for them. */
  Optional<Path> writePage(ConciseCampaignSummary summary) {
    CampaignEnd end = summary.report().result().end();
    if (options.noFiles
        || end instanceof CampaignEnd.CannotWrite
        || end instanceof CampaignEnd.Broke) {
      return Optional.empty();
    }
    Overview overview =
        CampaignOverview.of(
            summary,
            recorded.map(CampaignHtmlReport::labels).orElse(Map.of()),
            plan.protocols().secrets()::redacted);
    List<PackedRun> runs = recorded.map(CampaignHtmlReport::runs).orElse(List.of());
    String title = "fuzz " + plan.scenario().name();
    try {
      environment
          .files()
          .update(
              folder.path(),
              fresh ->
                  ReportPage.write(
                      fresh.resolve(ReportPage.FILE),
                      title,
                      "Faultline " + environment.version(),
                      overview,
                      runs));
      return Optional.of(folder.path().resolve(ReportPage.FILE));
    } catch (IOException e) {
      cannotWrite(e);
      return Optional.empty();
    }
  }

  private void reportDivergence(String finding) {
    environment.complain(
        "faultline: nondeterminism: "
            + finding
            + " ran differently when it was repeated for "
            + ReportPage.FILE
            + ", so it is left out; look for state that outlives a run, such as a static field");
    codes.add(ExitCode.NONDETERMINISM);
  }

  private Finding write(FuzzFailure failure) {
    try {
      return writer.write(failure.group(), failure.minimal());
    } catch (IOException e) {
      cannotWrite(e);
      return writer.finding(failure.group());
    }
  }

  private void write(Hang hang) {
    try {
      findings.addFirst(writer.write(hang));
    } catch (IOException e) {
      cannotWrite(e);
    }
  }

  private void cannotWrite(IOException cause) {
    environment.complain(
        "faultline: cannot write to " + folder.path() + ": " + FileErrors.reason(cause));
    codes.add(ExitCode.INTERNAL_ERROR);
  }
}
