package dev.faultline.cli.command.check;

import dev.faultline.campaign.publish.JUnitXml;
import dev.faultline.check.HistoryReport;
import dev.faultline.output.check.CompletedHistoryCheck;
import dev.faultline.output.check.HistoryCheckJson;
import dev.faultline.output.check.HistoryCheckOutcome;
import dev.faultline.output.check.HistorySource;
import dev.faultline.output.record.ChecksumComment;
import dev.faultline.output.record.OutputFiles;
import dev.faultline.output.record.RunFolder;
import dev.faultline.output.support.BrowserLauncher;
import dev.faultline.output.support.CliEnvironment;
import dev.faultline.output.support.FileErrors;
import dev.faultline.output.terminal.HistoryCheckSummary;
import dev.faultline.output.terminal.NextSteps;
import dev.faultline.output.terminal.TerminalStyle;
import dev.faultline.reports.page.ReportPage;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Option;

/** The output files of {@code check}. It replaces no folder, because one may hold the history. */
final class HistoryCheckOutputFiles {
  @Option(
      names = "--junit-xml",
      paramLabel = "FILE",
      description = "also writes a JUnit XML report, with a test for each history and model")
  private @Nullable Path junitXml;

  @Option(
      names = "--out",
      paramLabel = "DIR",
      description = "writes to DIR/check/<history>/ (default: faultline-out)")
  private Path out = Path.of("faultline-out");

  @Option(names = "--no-files", description = "writes neither report.html nor result.json")
  private boolean noFiles;

  @Option(
      names = "--open",
      description = "opens report.html in the browser; of several, the first of the worst")
  private boolean open;

  /** Rejects contradictory options, and an output file that is a history. */
  void validate(List<HistorySource> histories, OutputFiles files, CommandLine command) {
    BrowserLauncher.requireFiles(open, noFiles, command.getCommandSpec());
    histories.forEach(history -> files.addInput(history.path()));
    targets(histories).forEach(files::requireNoInput);
  }

  /** Removes earlier results, which would pass for those of a check that ends in bad input. */
  void removeEarlierResults(List<HistorySource> histories, OutputFiles files) throws IOException {
    if (junitXml != null) {
      Path report = junitXml;
      writing(report, () -> files.clear(report, ChecksumComment.JUNIT_XML));
    }
    for (HistorySource history : noFiles ? List.<HistorySource>of() : histories) {
      writing(
          folder(history),
          () -> files.remove(folder(history), List.of(RunFolder.RESULT, ReportPage.FILE)));
    }
  }

  private List<Path> targets(List<HistorySource> histories) {
    List<Path> targets = new ArrayList<>();
    if (!noFiles) {
      for (HistorySource history : histories) {
        targets.add(folder(history).resolve(RunFolder.RESULT));
        targets.add(page(history));
      }
    }
    if (junitXml != null) {
      targets.add(junitXml);
    }
    return targets;
  }

  private Path root() {
    return out.resolve("check");
  }

  private Path folder(HistorySource history) {
    return RunFolder.ofScenario(root(), history.name());
  }

  private Path page(HistorySource history) {
    return folder(history).resolve(ReportPage.FILE);
  }

  /** Writes the result and the page of one history. */
  void write(CompletedHistoryCheck check, CliEnvironment environment) throws IOException {
    if (!noFiles) {
      String version = environment.version();
      Path result = folder(check.source()).resolve(RunFolder.RESULT);
      Path page = page(check.source());
      OutputFiles files = environment.files();
      writing(result, () -> files.update(result, HistoryCheckJson.of(check, version)));
      writing(page, () -> files.update(page, ReportPage.of(check.view(), "Faultline " + version)));
    }
  }

  /** Writes one report, with a suite for each history. */
  void writeJUnitXml(List<? extends HistoryCheckOutcome> outcomes, OutputFiles files)
      throws IOException {
    if (junitXml != null) {
      Path report = junitXml;
      String xml =
          JUnitXml.ofSuites(outcomes.stream().map(HistoryCheckOutputFiles::suite).toList());
      writing(report, () -> files.write(report, xml, ChecksumComment.JUNIT_XML));
    }
  }

  /** Opens the page of a history if that was asked for, and lists the files. */
  void present(
      HistorySource history, boolean oneOfSeveral, NextSteps next, CliEnvironment environment) {
    if (noFiles) {
      return;
    }
    if (open) {
      BrowserLauncher.show(page(history), environment);
    }
    next.add("report", page(history).toString());
    next.verbose().whole("files", (oneOfSeveral ? root() : folder(history)).toString());
  }

  private static JUnitXml.Suite suite(HistoryCheckOutcome outcome) {
    String name = outcome.source().path().toString();
    return switch (outcome) {
      case CompletedHistoryCheck check ->
          new JUnitXml.Suite(
              name,
              check.reports().stream().map(report -> testCase(check, report)).toList(),
              check.wallNanos());
      case HistoryCheckOutcome.Unreadable bad ->
          new JUnitXml.Suite(
              name,
              List.of(new JUnitXml.Case("input", bad.verdict(), bad.message(), bad.message())),
              0);
    };
  }

  private static JUnitXml.Case testCase(CompletedHistoryCheck check, HistoryReport report) {
    String details = HistoryCheckSummary.of(check.viewOf(report), new TerminalStyle(false, true));
    return new JUnitXml.Case(
        report.model().key(),
        report.verdict(),
        CompletedHistoryCheck.cause(report),
        details + "run again  " + check.command() + "\n");
  }

  private interface Write {
    void run() throws IOException;
  }

  private static void writing(Path file, Write write) throws IOException {
    try {
      write.run();
    } catch (IOException e) {
      throw FileErrors.cannotWrite(file, e);
    }
  }
}
