package dev.faultline.cli.command.run;

import dev.faultline.execution.CompletedRun;
import dev.faultline.execution.OutOfMemoryReserve;
import dev.faultline.output.record.NodeLogFileWriter;
import dev.faultline.output.record.RunFolder;
import dev.faultline.output.support.BrowserLauncher;
import dev.faultline.output.support.CliEnvironment;
import dev.faultline.output.support.ExitCode;
import dev.faultline.output.support.FileErrors;
import dev.faultline.output.terminal.ConditionsFormatter;
import dev.faultline.output.terminal.NextSteps;
import dev.faultline.output.terminal.Rows;
import dev.faultline.reports.ChartContext;
import dev.faultline.reports.ChartThresholds;
import dev.faultline.reports.Charts;
import dev.faultline.reports.page.ReportPage;
import dev.faultline.reports.plot.ChartFiles;
import dev.faultline.reports.plot.ParallelTasks;
import dev.faultline.reports.plot.ReportException;
import dev.faultline.scenario.Scenario;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Writes and lists the files of a run. Errors here do not change the verdict.
 *
 * @param next receives the list of files
 * @param openPage whether to open the report in the browser
 */
public record RunOutputFiles(CliEnvironment environment, NextSteps next, boolean openPage) {

  /** Starts drawing the charts, unless the run has exhausted the memory or measured nothing. */
  public static Optional<ChartFiles> startCharts(CompletedRun run, ParallelTasks tasks) {
    if (OutOfMemoryReserve.isNeededAfter(run.result())
        || run.result().notes().schedule().isPresent()) {
      return Optional.empty();
    }
    Scenario scenario = run.scenario();
    ChartContext context =
        new ChartContext(
            scenario.name(),
            ConditionsFormatter.of(List.of(run)),
            run.caveat(),
            ChartThresholds.of(scenario.thresholds()),
            run.names());
    return Optional.of(Charts.start(run.result(), context, tasks));
  }

  /** Returns the folder of a run below the root output folder. */
  public RunFolder folder(RunFolder.Contents contents, Path out) {
    CompletedRun run = contents.run();
    return new RunFolder(out, run.scenario().name(), run.result().seed(), environment.files())
        .avoidingInputs(contents.yaml());
  }

  /** Writes the files below the root output folder, and returns an exit code. */
  public int write(RunFolder.Contents contents, Optional<ChartFiles> charts, Path out) {
    CompletedRun run = contents.run();
    RunFolder folder = folder(contents, out);
    contents
        .nondeterminism()
        .ifPresent(words -> environment.complain("faultline: nondeterminism: " + words));
    boolean diverged = contents.divergence().isPresent();
    // Checked before the folder is moved into place, where another command may replace it.
    AtomicBoolean pageWritten = new AtomicBoolean();
    try {
      folder.write(
          contents,
          place -> {
            pageWritten.set(Files.exists(place.resolve(ReportPage.FILE)));
            if (charts.isPresent()) {
              writeCharts(charts.get(), place, environment);
            }
          });
    } catch (IOException e) {
      environment.complain(
          "faultline: cannot write " + folder.path() + ": " + FileErrors.reason(e));
      return ExitCode.INTERNAL_ERROR;
    }
    environment.listener().onFolder(folder.path());
    Path page = folder.path().resolve(ReportPage.FILE);
    boolean hasPage = pageWritten.get();
    if (hasPage) {
      next.add("report", page.toString());
      contents
          .page()
          .flatMap(shown -> shown.state().get().failure())
          .ifPresent(words -> environment.complain("faultline: " + words));
    } else if (!diverged) {
      reportMissingPage("no " + ReportPage.FILE, run, environment);
    }
    if (!contents.logs().isEmpty()) {
      next.add("logs", folder.path().resolve(NodeLogFileWriter.FOLDER).toString());
    }
    Rows rows = next.verbose();
    rows.whole("files", folder.path().toString());
    contents.trace().ifPresent(kept -> rows.row("", RunFolder.TRACE + " has " + kept.about()));
    if (!run.result().hasHistory()) {
      rows.row(
          "",
          "no "
              + RunFolder.HISTORY
              + ": operations were only counted; --set history=full keeps them");
    }
    if (openPage && hasPage) {
      BrowserLauncher.show(page, environment);
    }
    return diverged ? ExitCode.NONDETERMINISM : ExitCode.AS_EXPECTED;
  }

  /** Reports that there was no memory for the page of a run. */
  static void reportMissingPage(String what, CompletedRun run, CliEnvironment environment) {
    String sentence = what + ": out of memory; raise the limit with FAULTLINE_JAVA_OPTS=-Xmx4g";
    if (OutOfMemoryReserve.isNeededAfter(run.result())) {
      // The system under test exhausted the heap, which is its verdict and may be expected.
      environment.remark(sentence);
    } else {
      environment.files().reportMissing(sentence + ", or write no files with --no-files");
    }
  }

  /** Writes charts into a folder, and returns their files; none if they could not be drawn. */
  static List<Path> writeCharts(ChartFiles charts, Path folder, CliEnvironment environment)
      throws IOException {
    try {
      return charts.write(folder);
    } catch (ReportException e) {
      environment.files().reportMissingCharts(e, environment::complain);
      return List.of();
    }
  }
}
