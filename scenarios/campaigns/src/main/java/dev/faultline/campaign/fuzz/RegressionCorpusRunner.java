package dev.faultline.campaign.fuzz;

import dev.faultline.campaign.CampaignSettings;
import dev.faultline.campaign.CampaignThreadPool;
import dev.faultline.campaign.Hang;
import dev.faultline.campaign.OlderFailures;
import dev.faultline.campaign.UndecidedSeed;
import dev.faultline.campaign.WatchdogFuture;
import dev.faultline.campaign.run.SeedOutcome;
import dev.faultline.campaign.run.SeedRun;
import dev.faultline.campaign.run.SeedRunner;
import dev.faultline.check.Violation;
import dev.faultline.execution.SimulationStartListener;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.ScenarioException;
import dev.faultline.scenario.file.ScenarioLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BooleanSupplier;

/** Runs the regression corpus: the failures of earlier campaigns. */
final class RegressionCorpusRunner {
  private final FuzzListener listener;
  private final SeedRunner runner;
  private final FixedSettings fixedSettings;
  private final List<RegressionFailure> regressions = new ArrayList<>();
  private final List<String> doubts = new ArrayList<>();
  private int fixed;
  private int skipped;

  RegressionCorpusRunner(FuzzListener listener, SeedRunner runner, FixedSettings fixedSettings) {
    this.fixedSettings = fixedSettings;
    this.listener = listener;
    this.runner = runner;
  }

  /** Runs the scenario files until the time limit of the campaign is reached. */
  void run(List<Path> files, CampaignSettings settings) {
    long began = System.nanoTime();
    ScenarioLoader loader = new ScenarioLoader(runner.protocols());
    // A retest decides what a run that has already failed means, so the time limit cannot skip it.
    try (CampaignThreadPool pool = new CampaignThreadPool(settings.jobs());
        CampaignThreadPool retests = new CampaignThreadPool(1)) {
      List<WatchdogFuture<SeedRun>> futures = new ArrayList<>();
      for (Path file : files) {
        futures.add(pool.submit(watchdog -> run(loader.load(file, List.of()), watchdog)));
      }
      for (int i = 0; i < files.size(); i++) {
        Path file = files.get(i);
        WatchdogFuture.End<SeedRun> stored =
            await(futures.get(i), pool, settings, () -> isInterrupted(pool, settings, began));
        Optional<SeedRun> corrected =
            fails(stored)
                ? retest(file, alternatives(file, loader, missesGate(stored)), retests, settings)
                : Optional.empty();
        corrected.ifPresentOrElse(
            run -> recordOutcome(file, run), () -> recordOutcome(file, stored));
      }
    }
    if (skipped > 0) {
      listener.note("regression corpus: " + skipped + " of " + files.size() + " were not run");
    }
    if (fixed > 0) {
      listener.note("regression corpus: " + fixed + " of " + files.size() + " no longer fail");
    }
  }

  private SeedRun run(Scenario stored, SimulationStartListener watchdog) {
    SeedRunner watched = runner.withListener(watchdog);
    return watched.run(OlderFailures.withFailingSeed(stored, watched));
  }

  /** Returns the run which shows that the campaign's settings correct a failure, if one does. */
  private Optional<SeedRun> retest(
      Path file,
      List<FixedSettings.Applied> alternatives,
      CampaignThreadPool pool,
      CampaignSettings settings) {
    for (FixedSettings.Applied current : alternatives) {
      WatchdogFuture<SeedRun> future = pool.submit(each -> run(current.scenario(), each));
      if (!(await(future, pool, settings, listener::isCancelled)
              instanceof WatchdogFuture.End.Done<SeedRun>(SeedRun run))
          || run.failed()) {
        break;
      }
      // Other settings can make a run miss its witness with the bug still there. The witness of a
      // flaw, in contrast, may consist of the flaw's effects.
      if (run.outcome() != SeedOutcome.UNDECIDED || current.onlyRemovesFlaw()) {
        listener.note(
            "regression corpus: "
                + file
                + " fails only as it was stored; this campaign has another "
                + String.join(", ", current.keys()));
        return Optional.of(run);
      }
    }
    return Optional.empty();
  }

  private static WatchdogFuture.End<SeedRun> await(
      WatchdogFuture<SeedRun> future,
      CampaignThreadPool pool,
      CampaignSettings settings,
      BooleanSupplier isInterrupted) {
    WatchdogFuture.End<SeedRun> end = future.await(settings.hangTimeout(), isInterrupted);
    if (end instanceof WatchdogFuture.End.Stuck<SeedRun>) {
      pool.replaceOne();
    }
    return end;
  }

  private static boolean fails(WatchdogFuture.End<SeedRun> end) {
    return end instanceof WatchdogFuture.End.Stuck<SeedRun>
        || (end instanceof WatchdogFuture.End.Done<SeedRun>(SeedRun run) && run.failed());
  }

  private static boolean missesGate(WatchdogFuture.End<SeedRun> end) {
    return end instanceof WatchdogFuture.End.Done<SeedRun>(SeedRun run)
        && run.result().violations().stream()
            .map(Violation::check)
            .allMatch(run.scenario()::hasGate);
  }

  /** Returns none for a scenario that the user has added, which states the system to test. */
  private List<FixedSettings.Applied> alternatives(
      Path file, ScenarioLoader loader, boolean missesGate) {
    try {
      return FailureFiles.asFound(file)
          .map(found -> loader.load(found, List.of()))
          .map(found ->
              missesGate && !fixedSettings.drawsGatedSeeds()
                  ? List.of(fixedSettings.withCurrentScenario(found.seed()))
                  : fixedSettings.applyTo(loader.load(file, List.of()), found))
          .orElse(List.of());
    } catch (ScenarioException unreadable) {
      return List.of();
    }
  }

  /** Returns whether to abandon runs in progress. After the time limit, no further run starts. */
  private boolean isInterrupted(CampaignThreadPool pool, CampaignSettings settings, long began) {
    if (settings.isUp(began)) {
      pool.dismiss();
    }
    return listener.isCancelled();
  }

  private void recordOutcome(Path file, WatchdogFuture.End<SeedRun> end) {
    switch (end) {
      case WatchdogFuture.End.Done<SeedRun>(SeedRun run) -> recordOutcome(file, run);
      case WatchdogFuture.End.Stuck<SeedRun>(Hang hang) ->
          regressions.add(new RegressionFailure.Hung(file, hang, seedToState(hang.scenario())));
      case WatchdogFuture.End.Threw<SeedRun>(Throwable thrown) -> recordOutcome(file, thrown);
      case WatchdogFuture.End.Skipped<SeedRun> skip -> skipped++;
    }
  }

  private void recordOutcome(Path file, Throwable thrown) {
    switch (thrown) {
      case ScenarioException unfit -> doubts.add("regression corpus: " + unfit.getMessage());
      case OutOfMemoryError full -> throw full;
      default -> throw new IllegalStateException(file + " could not be run", thrown);
    }
  }

  private void recordOutcome(Path file, SeedRun run) {
    Optional<Violation> violation = run.violation();
    if (violation.map(Violation::check).filter(fixedSettings::skips).isPresent()) {
      listener.note("regression corpus: " + file + " violates only a check in skipChecks");
    } else if (violation.isPresent()) {
      regressions.add(
          new RegressionFailure.Violated(file, violation.get(), seedToState(run.scenario())));
    } else if (run.outcome() == SeedOutcome.UNDECIDED) {
      listener.note(
          "regression corpus: " + file + " is undecided: " + UndecidedSeed.of(run).reason());
    } else {
      fixed++;
    }
  }

  /** Outside the corpus, a recording runs only its own seed, unless its name marks a failure. */
  private static OptionalLong seedToState(Scenario failed) {
    return OlderFailures.hasOtherTiming(failed) && failed.found().isEmpty()
        ? OptionalLong.of(failed.seed())
        : OptionalLong.empty();
  }

  List<RegressionFailure> regressions() {
    return regressions;
  }

  /** Returns a sentence for each scenario that could not be loaded. */
  List<String> doubts() {
    return doubts;
  }
}
