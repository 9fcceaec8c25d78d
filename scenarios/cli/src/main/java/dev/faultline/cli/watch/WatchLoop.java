package dev.faultline.cli.watch;

import dev.faultline.campaign.SystemExitDetector;
import dev.faultline.output.support.BrowserLauncher;
import dev.faultline.output.support.CliEnvironment;
import dev.faultline.output.support.ExitCode;
import dev.faultline.output.terminal.Rows;
import dev.faultline.simulation.external.ExternalProcessSupervisor;
import dev.faultline.simulation.loading.PluginLoader;
import dev.faultline.values.NumberFormats;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;

/** Repeats a command whenever its files change, and reports what each run has changed. */
final class WatchLoop {
  private final CliEnvironment environment;
  private final ReportServer server;
  private final WatchedFiles files;
  private final boolean printsJson;
  private boolean opensPage;

  /** The figures of the latest run that had a result. */
  private Optional<SequencedMap<String, String>> figures = Optional.empty();

  private WatchPage page = WatchPage.EMPTY;

  /**
   * @param outputs what the command writes, which must not start another run
   * @param printsJson whether stdout is reserved for the command's JSON
   * @param opensPage whether to open the page in the browser after the first run
   */
  WatchLoop(
      CliEnvironment environment,
      ReportServer server,
      List<Path> outputs,
      boolean printsJson,
      boolean opensPage) {
    this.environment = environment;
    this.server = server;
    this.files = new WatchedFiles(outputs);
    this.printsJson = printsJson;
    this.opensPage = opensPage;
  }

  /** Runs until Ctrl-C, and returns the exit code of the last run. */
  int run(Application application, List<String> arguments, JitWarmUp warmUp) {
    environment.interruption().listen();
    Set<Path> scenarios = Set.of();
    while (true) {
      try (WatchedRun run = new WatchedRun(environment, files, scenarios, Optional.empty())) {
        int code = run.execute(application, arguments);
        scenarios = run.listener().scenarios();
        // Without a scenario the command line is wrong, and no edit can fix that.
        if ((!run.listener().hasScenario() && !run.wasCancelled())
            || environment.interruption().happened()
            || SystemExitDetector.isUnderWay()) {
          return code;
        }
        // Only then: a run with a result may rewrite its own input, and would repeat forever.
        if (code == ExitCode.BAD_INPUT) {
          files.distrustSavedFiles();
        }
        if (!run.wasCancelled()) {
          report(run);
        }
        if (run.hasResult()) {
          warmUp.runAfter(run, () -> run.hasSeenChange() || environment.interruption().happened());
        }
        List<Path> changed = run.awaitChange();
        if (changed.isEmpty()) {
          return code;
        }
        prepare(changed, run);
      }
    }
  }

  private void report(WatchedRun run) {
    Optional<SequencedMap<String, String>> latest = run.listener().figures();
    Optional<FigureChanges> changes =
        latest.flatMap(now -> figures.map(before -> FigureChanges.between(before, now)));
    figures = latest.isPresent() ? latest : figures;
    show(
        latest.isPresent()
            ? page.withResult(run.output(), changes, run.listener().folders())
            : page.withError(run.output()));
    Rows rows = new Rows(environment.ink());
    changes.ifPresent(each -> rows.row("changed", each.lines()));
    rows.whole(
        "watching",
        server.address() + " · " + NumberFormats.count(files.count(), "file") + " · Ctrl-C stops");
    if (printsJson) {
      environment.complain(rows.toString().stripTrailing());
    } else {
      environment.print(rows.toString());
    }
    if (opensPage) {
      opensPage = false;
      BrowserLauncher.show(server.address(), environment);
    }
  }

  private void prepare(List<Path> changed, WatchedRun previous) {
    // The shortest name is that of a class, and not of one of its nested classes.
    String cause =
        shown(Collections.min(changed, Comparator.comparingInt(file -> file.toString().length())))
            + (changed.size() == 1
                ? ""
                : " and " + NumberFormats.count(changed.size() - 1L, "other file"))
            + " changed";
    environment.complain("");
    environment.remark(cause + (previous.wasCancelled() ? "; cancelled the run" : ""));
    show(page.running(cause));
    // Workers keep the classes of programs, and are still valid after an edit of a scenario.
    // A program may also have been rebuilt while the scenario had an error, or did not name it.
    List<Path> unnoticed = files.startRun();
    Set<Path> scenarios = previous.listener().scenarios();
    if (!scenarios.containsAll(changed) || !scenarios.containsAll(unnoticed)) {
      files.forgetEarlier();
      PluginLoader.providers(ExternalProcessSupervisor.class)
          .forEach(ExternalProcessSupervisor::discardWorkers);
    }
  }

  private void show(WatchPage next) {
    page = next;
    server.show(next);
  }

  private Path shown(Path file) {
    return file.startsWith(environment.folder()) ? environment.folder().relativize(file) : file;
  }
}
