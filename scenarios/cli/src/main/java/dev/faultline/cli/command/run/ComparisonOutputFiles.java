package dev.faultline.cli.command.run;

import dev.faultline.comparison.Side;
import dev.faultline.execution.CompletedRun;
import dev.faultline.execution.Execution;
import dev.faultline.execution.FirstRun;
import dev.faultline.output.record.ComparisonFolder;
import dev.faultline.output.record.RunFolder;
import dev.faultline.output.support.ClassPathOption;
import dev.faultline.output.support.CliEnvironment;
import dev.faultline.output.support.ExitCode;
import dev.faultline.output.support.FileErrors;
import dev.faultline.output.support.RunRecorder;
import dev.faultline.output.terminal.ComparisonConclusion;
import dev.faultline.output.terminal.ComparisonTable;
import dev.faultline.output.terminal.ConditionsFormatter;
import dev.faultline.output.terminal.DelayedProgressBar;
import dev.faultline.output.terminal.DifferingFigureTable;
import dev.faultline.output.terminal.Rows;
import dev.faultline.output.terminal.SummaryLayout;
import dev.faultline.reports.ChartContext;
import dev.faultline.reports.ChartThresholds;
import dev.faultline.reports.Charts;
import dev.faultline.reports.ComparedRun;
import dev.faultline.reports.page.Overview;
import dev.faultline.reports.page.PackedRun;
import dev.faultline.reports.page.ReportPage;
import dev.faultline.reports.plot.ChartFiles;
import dev.faultline.reports.plot.ParallelTasks;
import dev.faultline.scenario.Protocols;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.Consumer;

/**
 * Writes and lists the files of a comparison. Errors here do not change a verdict.
 *
 * @param summary the answer, for the page
 * @param differences tables that the page shows before that of the runs
 * @param command repeats the comparison
 * @param rows receives the list of files
 * @param onWritten receives the folder, which is not the one asked for if that holds an input
 */
record ComparisonOutputFiles(
    CliEnvironment environment,
    ClassPathOption classPath,
    Protocols protocols,
    SummaryLayout summary,
    List<Overview.Table> differences,
    String command,
    Rows rows,
    Consumer<Path> onWritten) {

  /**
   * Writes the files and returns an exit code.
   *
   * @param subject what is compared, for the title of the charts and the page
   * @param firstRuns the run of each side, with its recording if it has one
   * @param folderNames what each run's folder is named after
   * @param json the contents of {@code comparison.json}
   */
  int write(
      Path folder,
      String subject,
      List<Side> sides,
      List<FirstRun> firstRuns,
      List<String> folderNames,
      String json) {
    String title =
        sides.stream().anyMatch(Side::doesDifferentWork)
            ? "Different work, not comparable: " + subject
            : subject;
    try (ParallelTasks tasks = new ParallelTasks()) {
      ChartFiles charts = startCharts(title, sides, tasks);
      return write(
          environment.files().avoidingInputs(folder),
          title,
          sides,
          firstRuns,
          folderNames,
          json,
          charts);
    }
  }

  private int write(
      Path folder,
      String title,
      List<Side> sides,
      List<FirstRun> firstRuns,
      List<String> folderNames,
      String json,
      ChartFiles charts) {
    SequencedMap<Path, RunFolder.Contents> runs = new LinkedHashMap<>();
    List<PackedRun> pages = new ArrayList<>();
    List<String> divergences = new ArrayList<>();
    List<String> replays = new ArrayList<>();
    try (DelayedProgressBar bar = environment.startTask("recording")) {
      for (int i = 0; i < sides.size(); i++) {
        Side side = sides.get(i);
        Path place = ComparisonFolder.ofRun(folder, i + 1, folderNames.get(i));
        replays.add(environment.commandLine(classPath, "replay", place));
        RunFolder.Contents contents = contents(firstRuns.get(i), replays.getLast(), bar);
        contents
            .page()
            .ifPresent(page -> pages.add(PackedRun.of(page.labelled(label(side)), sides.size())));
        contents.nondeterminism().ifPresent(words -> divergences.add(side.name() + ": " + words));
        if (contents.page().isEmpty() && contents.divergence().isEmpty()) {
          RunOutputFiles.reportMissingPage(
              side.name() + " is not in " + ReportPage.FILE, side.run(), environment);
        }
        runs.put(place, contents.withoutPage());
      }
    }
    divergences.forEach(words -> environment.complain("faultline: nondeterminism: " + words));
    try {
      ComparisonFolder.write(
          folder,
          json,
          runs,
          fresh -> {
            List<Path> drawn = RunOutputFiles.writeCharts(charts, fresh, environment);
            Overview.Table table =
                ComparisonTable.forPage(
                    sides,
                    (i, cells) -> new Overview.Row(cells, label(sides.get(i)), replays.get(i)));
            List<Overview.Table> tables = new ArrayList<>(differences);
            tables.add(table);
            DifferingFigureTable.forPage(sides).ifPresent(tables::add);
            Overview overview =
                summary
                    .overview(command, tables, protocols.secrets()::redacted)
                    .withCharts(Overview.Chart.readAll(drawn));
            ReportPage.write(
                fresh.resolve(ReportPage.FILE),
                title,
                "Faultline " + environment.version(),
                overview,
                pages);
          },
          environment.files());
    } catch (IOException e) {
      environment.complain("faultline: cannot write " + folder + ": " + FileErrors.reason(e));
      return ExitCode.INTERNAL_ERROR;
    }
    environment.listener().onFolder(folder);
    rows.whole("files", folder.toString());
    onWritten.accept(folder);
    return divergences.isEmpty() ? ExitCode.AS_EXPECTED : ExitCode.NONDETERMINISM;
  }

  private static String label(Side side) {
    return side.doesDifferentWork() ? side.name() + " (different work)" : side.name();
  }

  private RunFolder.Contents contents(FirstRun first, String replay, DelayedProgressBar bar) {
    CompletedRun run = first.run();

    Execution execution = new Execution(run.scenario(), protocols, run.keepGoing());
    return RunRecorder.record(first, execution, false, environment.version(), replay, bar);
  }

  private static ChartFiles startCharts(String title, List<Side> sides, ParallelTasks tasks) {
    List<ComparedRun> subjects =
        sides.stream()
            .map(side ->
                new ComparedRun(
                    side.name(),
                    side.run().result(),
                    side.differentWork(),
                    side.run().caveat().isPresent()))
            .toList();
    ChartThresholds limits = ChartThresholds.of(sides.getFirst().run().scenario().thresholds());
    String conditions = ConditionsFormatter.of(sides.stream().map(Side::run).toList());
    return Charts.startComparison(
        subjects,
        Optional.of(ComparisonConclusion.of(sides, sides.size())),
        new ChartContext(title, conditions, Optional.empty(), limits, Side.commonNames(sides)),
        tasks);
  }
}
