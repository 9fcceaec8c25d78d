package dev.faultline.cli;

import dev.faultline.cli.record.RunFolder;
import dev.faultline.cli.terminal.LateBar;
import dev.faultline.cli.terminal.Rows;
import dev.faultline.execution.CompletedRun;
import dev.faultline.execution.Execution;
import dev.faultline.execution.Reserve;
import dev.faultline.reports.Charts;
import dev.faultline.reports.ReportException;
import dev.faultline.reports.Thresholds;
import dev.faultline.reports.page.ReportPage;
import dev.faultline.scenario.Scenario;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicBoolean;

/** Writes the files of a run and says so. What goes wrong here changes no verdict. */
final class RunFiles {
  private final Surroundings surroundings;
  private final Execution execution;
  private final Rows rows;
  private final boolean traced;
  private final boolean opened;

  /**
   * @param execution runs the scenario once more when a trace is wanted
   * @param rows where the files are told
   * @param traced is a trace wanted without a violation too?
   * @param opened is the page to be shown at once?
   */
  RunFiles(
      Surroundings surroundings, Execution execution, Rows rows, boolean traced, boolean opened) {
    this.surroundings = surroundings;
    this.execution = execution;
    this.rows = rows;
    this.traced = traced;
    this.opened = opened;
  }

  /**
   * Writes the files.
   *
   * @param replay the command that runs it again
   * @param out the folder of all results
   * @return an exit code
   */
  int write(CompletedRun run, String replay, Path out) {
    Scenario scenario = run.scenario();
    RunFolder folder = new RunFolder(out, scenario.name(), run.result().seed());
    RunFolder.Contents contents = contents(run, replay);
    contents
        .nondeterminism()
        .ifPresent(words -> surroundings.complain("faultline: nondeterminism: " + words));
    boolean diverged = contents.divergence().isPresent();
    // Noted before the folder is in its place, where another command may be replacing it.
    AtomicBoolean pageWritten = new AtomicBoolean();
    try {
      folder.write(
          contents,
          place -> {
            pageWritten.set(Files.exists(place.resolve(ReportPage.FILE)));
            draw(run, place);
          });
    } catch (IOException e) {
      surroundings.complain(
          "faultline: cannot write " + folder.path() + ": " + FileTrouble.reason(e));
      return ExitCode.INTERNAL_ERROR;
    }
    Path page = folder.path().resolve(ReportPage.FILE);
    boolean hasPage = pageWritten.get();
    if (hasPage) {
      rows.whole("report", page.toString());
    } else if (!diverged) {
      surroundings.complain(
          "faultline: no "
              + ReportPage.FILE
              + ": out of memory; FAULTLINE_JAVA_OPTS=-Xmx4g gives it more");
    }
    rows.whole("files", folder.path().toString());
    contents.trace().ifPresent(kept -> rows.row("", RunFolder.TRACE + " has " + kept.about()));
    if (!run.result().hasHistory()) {
      rows.row(
          "",
          "no "
              + RunFolder.HISTORY
              + ": operations were only counted; --set history=full keeps them");
    }
    if (opened && hasPage) {
      open(page);
    }
    return diverged ? ExitCode.NONDETERMINISM : ExitCode.AS_EXPECTED;
  }

  private void open(Path page) {
    try {
      Browser.open(page);
    } catch (IOException e) {
      surroundings.complain(
          "faultline: found nothing to open a page with; open it by hand: " + page);
    }
  }

  private RunFolder.Contents contents(CompletedRun run, String replay) {
    try (LateBar bar = surroundings.bar("recording")) {
      String version = surroundings.version().toString();
      return RunFolder.Contents.of(run, execution, traced, version, replay, bar);
    }
  }

  /** Drawing may fail for many reasons of the machine; the run stands without its charts. */
  private void draw(CompletedRun run, Path place) throws IOException {
    if (Reserve.isNeededAfter(run.result())) {
      return;
    }
    try {
      Charts.write(
          run.result(),
          run.scenario().name(),
          Thresholds.of(run.scenario().thresholds()),
          run.names(),
          place);
    } catch (ReportException e) {
      if (e.getCause() instanceof IOException full) {
        throw full;
      }
      surroundings.complain("faultline: " + e.getMessage());
    }
  }
}
