package dev.faultline.cli.command.explore;

import dev.faultline.cli.command.run.RunOutputFiles;
import dev.faultline.execution.CompletedRun;
import dev.faultline.execution.Execution;
import dev.faultline.execution.Progress;
import dev.faultline.explore.Counterexample;
import dev.faultline.output.record.ChecksumComment;
import dev.faultline.output.record.RunFolder;
import dev.faultline.output.support.ClassPathOption;
import dev.faultline.output.support.CliEnvironment;
import dev.faultline.output.support.ExitCode;
import dev.faultline.output.support.FileErrors;
import dev.faultline.output.support.RunRecorder;
import dev.faultline.output.terminal.NextSteps;
import dev.faultline.reports.page.ReportPage;
import dev.faultline.reports.plot.ChartFiles;
import dev.faultline.reports.plot.ParallelTasks;
import dev.faultline.scenario.Protocols;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** Writes a counterexample's scenario, and beside it the files that {@code run} writes for it. */
record CounterexampleWriter(
    CliEnvironment environment, ClassPathOption classPath, Protocols protocols, Path out) {
  Path file(Counterexample found) {
    return environment
        .files()
        .avoidingInputs(
            RunFolder.ofScenario(out, found.scenario().name()).resolve(Counterexample.FILE));
  }

  String command(String name, Counterexample found) {
    return environment.commandLine(classPath, name, file(found));
  }

  /** Writes the scenario, and returns whether it could. */
  boolean writeScenario(Counterexample found) {
    try {
      environment.files().write(file(found), found.yaml(), ChecksumComment.SCENARIO);
      return true;
    } catch (IOException e) {
      environment.complain("faultline: cannot write " + file(found) + ": " + FileErrors.reason(e));
      return false;
    }
  }

  /** Writes the files of its run, lists them with the commands, and returns an exit code. */
  int writeRun(Counterexample found, NextSteps next, boolean opensPage) {
    Execution execution = classPath.execution(found.scenario(), protocols, false);
    CompletedRun run = execution.run(Progress.NONE);
    String replay = command("run", found);
    next.verbose().whole("scenario", file(found).toString());
    int code;
    Path page;
    try (ParallelTasks tasks = new ParallelTasks()) {
      Optional<ChartFiles> charts = RunOutputFiles.startCharts(run, tasks);
      RunFolder.Contents contents =
          RunRecorder.record(run, execution, false, environment.version(), replay, Progress.NONE);
      // Its list is not shown: the steps that it counts are the lines of a trace.
      NextSteps unlisted = new NextSteps(environment.ink());
      RunOutputFiles files = new RunOutputFiles(environment, unlisted, opensPage);
      page = files.folder(contents, out).path().resolve(ReportPage.FILE);
      code = files.write(contents, charts, out);
    }
    if (code == ExitCode.AS_EXPECTED && Files.exists(page)) {
      next.add("report", page.toString());
    }
    next.replay(replay, /* isNeeded= */ true);
    next.verbose().whole("explain", command("explain", found));
    next.verbose().whole("debug", command("debug", found));
    return code;
  }
}
