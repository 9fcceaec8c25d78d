package dev.faultline.spark.runtime;

import dev.faultline.campaign.CampaignSettings;
import dev.faultline.campaign.ProgressMonitor;
import dev.faultline.campaign.SeedCounts;
import dev.faultline.campaign.SeedRangeResult;
import dev.faultline.campaign.Seeds;
import dev.faultline.campaign.fuzz.FuzzCampaign;
import dev.faultline.campaign.fuzz.FuzzListener;
import dev.faultline.campaign.fuzz.FuzzPlan;
import dev.faultline.output.sweep.SweepJournalEntry;
import dev.faultline.outside.InstrumentingClassLoader;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.file.ScenarioLoader;
import dev.faultline.simulation.RunResult;
import dev.faultline.sweep.Grid;
import dev.faultline.sweep.Point;
import dev.faultline.sweep.RunSummary;
import dev.faultline.sweep.Sweep;
import dev.faultline.sweep.SweepRunner;
import dev.faultline.sweep.SweepStore;
import java.io.IOException;
import java.lang.ref.SoftReference;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** Runs {@link WorkerRequest} with the library's methods for ranges. Any thread may call it. */
final class WorkerRequestRunner {
  private static final String OUT_OF_MEMORY = "ran out of memory";

  /** Consecutive runs of a sweep use different points, and a scenario may list a million times. */
  private final Map<String, SoftReference<Scenario>> scenarios = new HashMap<>();

  private final Path data;
  private @Nullable Protocols loaded;

  /** Takes the folder with the files that travelled with the job. */
  WorkerRequestRunner(Path data) {
    this.data = data;
  }

  WorkerResponse run(WorkerRequest work, BooleanSupplier cancelled) {
    try {
      Protocols protocols = protocols(work.classPath());
      Duration hangTimeout = Duration.ofNanos(work.hangTimeoutNanos());
      return work.campaign().isPresent()
          ? fuzz(work.campaign().get(), protocols, hangTimeout, cancelled)
          : sweep(work.runs(), protocols, hangTimeout, cancelled);
    } catch (IOException | RuntimeException | LinkageError e) {
      return WorkerResponse.ofError(
          "a worker failed: " + e.toString().lines().findFirst().orElse(""));
    }
  }

  private synchronized Protocols protocols(List<String> classPath) throws IOException {
    if (loaded == null) {
      List<URL> urls = new ArrayList<>();
      for (String entry : classPath) {
        urls.add(data.resolve(entry).toUri().toURL());
      }
      loaded =
          Protocols.visibleTo(
              new InstrumentingClassLoader(
                  urls.toArray(URL[]::new), WorkerRequestRunner.class.getClassLoader()));
    }
    return loaded;
  }

  private synchronized Scenario scenario(String file, Protocols protocols) throws IOException {
    SoftReference<Scenario> known = scenarios.get(file);
    Scenario scenario = known == null ? null : known.get();
    if (scenario == null) {
      String text = Files.readString(data.resolve(file));
      scenario = new ScenarioLoader(protocols).parse(text, "scenario", List.of());
      scenarios.put(file, new SoftReference<>(scenario));
    }
    return scenario;
  }

  private WorkerResponse fuzz(
      WorkerRequest.CampaignRange work,
      Protocols protocols,
      Duration hangTimeout,
      BooleanSupplier cancelled)
      throws IOException {
    FuzzPlan plan =
        new FuzzPlan(
            scenario(work.scenario(), protocols),
            protocols,
            new CampaignSettings(
                work.seeds(), Optional.empty(), 1, OptionalLong.empty(), hangTimeout),
            work.strategy(),
            work.beyondBudget(),
            FuzzPlan.DEFAULT_MAX_UNDECIDED,
            List.of(),
            Optional.empty(),
            Optional.empty());
    FailedOffsets failed = new FailedOffsets(cancelled);
    SeedRangeResult range = FuzzCampaign.runRange(plan, work.seeds(), failed, checkpoint -> {});
    if (range.abort().isEmpty()) {
      return WorkerResponse.ofCampaign(range, work.listsFailures() ? failed.offsets : List.of());
    }
    SeedRangeResult.Abort abort = range.abort().get();
    long offset = abort.seed() - work.seeds().first();
    if (abort.hang().isPresent()) {
      return WorkerResponse.of(WorkerResponse.Trouble.hang(offset, abort.hang().get()));
    }
    // A run in which the system under test exhausts the heap is counted as a failure.
    boolean isViolation =
        range.end() == SeedRangeResult.End.OUT_OF_MEMORY && failed.offsets.contains(offset);
    return WorkerResponse.of(
        WorkerResponse.Trouble.of(offset, abort.what().orElseThrow(), isViolation));
  }

  /** Notes the positions of a range's failed seeds. */
  private static final class FailedOffsets implements FuzzListener {
    private final List<Long> offsets = new ArrayList<>();
    private final BooleanSupplier cancelled;

    FailedOffsets(BooleanSupplier cancelled) {
      this.cancelled = cancelled;
    }

    @Override
    public void counted(SeedCounts counts, int groups, long simulatedNanos) {
      if (counts.failed() > offsets.size()) {
        offsets.add(counts.total() - 1);
      }
    }

    @Override
    public boolean isCancelled() {
      return cancelled.getAsBoolean();
    }
  }

  private WorkerResponse sweep(
      List<WorkerRequest.SweepRun> work,
      Protocols protocols,
      Duration hangTimeout,
      BooleanSupplier cancelled)
      throws IOException {
    List<Sweep.Run> runs = new ArrayList<>();
    for (WorkerRequest.SweepRun run : work) {
      Scenario scenario = scenario(run.scenario(), protocols);
      runs.add(
          new Sweep.Run(new Point(List.of(), 0, List.of(), scenario, run.scenario()), run.seed()));
    }
    SweepRange range = new SweepRange(runs, work, cancelled);
    SweepRunner runner = new SweepRunner(protocols, range, range);
    // The grid stays with the driver; the store names the runs.
    Sweep sweep = new Sweep(new Grid(List.of()), List.of(), new Seeds(0, 1), Optional.empty());
    long began = System.nanoTime();
    runner.runRange(sweep, runs, 1, hangTimeout);
    if (runner.unended().isPresent()) {
      SweepRunner.Unended stuck = runner.unended().get();
      return WorkerResponse.of(
          WorkerResponse.Trouble.hang(
              runs.indexOf(stuck.run()), SeedRangeResult.HangSite.of(stuck.hang())));
    }
    if (runner.failed().isPresent()) {
      SweepRunner.Failed failed = runner.failed().get();
      Throwable thrown = failed.error().thrown();
      String what =
          thrown instanceof OutOfMemoryError ? OUT_OF_MEMORY : "could not be run: " + thrown;
      return WorkerResponse.of(WorkerResponse.Trouble.of(runs.indexOf(failed.run()), what, false));
    }
    return WorkerResponse.ofSweep(List.copyOf(range.entries), System.nanoTime() - began);
  }

  /** The store and the listener of a range of a sweep, whose runs finish in order. */
  private static final class SweepRange implements SweepStore, SweepRunner.Listener {
    private final List<SweepJournalEntry> entries = Collections.synchronizedList(new ArrayList<>());
    private final Set<String> charted = new HashSet<>();
    private final List<Sweep.Run> runs;
    private final BooleanSupplier cancelled;

    SweepRange(List<Sweep.Run> runs, List<WorkerRequest.SweepRun> work, BooleanSupplier cancelled) {
      this.runs = runs;
      this.cancelled = cancelled;
      for (int i = 0; i < runs.size(); i++) {
        if (work.get(i).isCharted()) {
          charted.add(runs.get(i).key());
        }
      }
    }

    @Override
    public List<Sweep.Run> left(Sweep sweep, Map<String, RunSummary> done) {
      return runs;
    }

    @Override
    public void keep(Sweep sweep, Sweep.Run run, RunSummary summary, RunResult result) {
      entries.add(SweepJournalEntry.of(summary, result, charted.contains(run.key())));
    }

    @Override
    public ProgressMonitor.Task started(int count) {
      return share -> {};
    }

    @Override
    public void finished(Sweep sweep, Sweep.Run run, RunSummary summary) {}

    @Override
    public boolean isCancelled() {
      return cancelled.getAsBoolean();
    }
  }
}
