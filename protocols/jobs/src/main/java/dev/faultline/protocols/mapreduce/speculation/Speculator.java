package dev.faultline.protocols.mapreduce.speculation;

import dev.faultline.protocols.mapreduce.job.JobPlan;
import dev.faultline.protocols.mapreduce.job.Stage;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Follows the attempts of one job master and chooses the tasks that get a backup. Tasks have their
 * job-wide numbers, workers are indices, and times are nanoseconds of the master's monotonic clock.
 */
public final class Speculator {
  /** No task should get a backup. */
  public static final int NONE = -1;

  /** The result of a search, which is reused so that most offers of a slot cost no scan. */
  private record Search(List<AttemptProgress> stragglers, long validUntil) {}

  private final SpeculationSettings settings;
  private final JobPlan plan;
  private final List<StageProgress> stages;
  private final @Nullable Search[] searches;
  private final SpeculationRule rule;
  private final Consumer<StragglerSearch> onSearch;

  /** The sum of the progress of each worker's running and successful attempts. */
  private final double[] scoreByWorker;

  /** Creates the speculator for a cluster that has {@code slots} slots in total. */
  public Speculator(
      SpeculationSettings settings,
      JobPlan plan,
      int workers,
      int slots,
      Consumer<StragglerSearch> onSearch) {
    this.onSearch = onSearch;
    this.settings = settings;
    this.plan = plan;
    this.stages = plan.stages().stream().map(StageProgress::new).toList();
    this.searches = new Search[stages.size()];
    this.scoreByWorker = new double[workers];
    this.rule =
        switch (settings.policy()) {
          case NONE -> (stage, now) -> List.of();
          case HADOOP -> new HadoopSpeculationRule(settings);
          case PROGRESS_GAP -> new ProgressGapSpeculationRule(settings);
          case LATE -> new LateSpeculationRule(settings, stages, scoreByWorker, slots);
        };
  }

  public AttemptProgress started(int task, int worker, long now) {
    AttemptProgress attempt = new AttemptProgress(stageOf(task), task, worker, now);
    attempt.stage.add(attempt);
    return attempt;
  }

  /** Records a report of progress, from 0 to 1. */
  public void progressed(AttemptProgress attempt, double score, long now) {
    if (attempt.isRunning()) {
      scoreByWorker[attempt.worker] += score - attempt.score;
      attempt.score = score;
      attempt.reportedAt = now;
    }
  }

  public void succeeded(AttemptProgress attempt, long now) {
    progressed(attempt, 1, now);
    if (attempt.isRunning()) {
      attempt.stage.remove(attempt);
    }
    attempt.stage.setCompleted(attempt.task, true);
    attempt.stage.addRuntime(attempt.task, now - attempt.startedAt);
  }

  /** Records that an attempt failed or was killed. */
  public void stopped(AttemptProgress attempt) {
    if (attempt.isRunning()) {
      scoreByWorker[attempt.worker] -= attempt.score;
      attempt.stage.remove(attempt);
    }
  }

  /** Records that a task was completed under an earlier master. */
  public void recovered(int task) {
    stageOf(task).setCompleted(task, true);
  }

  /** Records that a completed task has to run again. */
  public void outputLost(int task) {
    stageOf(task).setCompleted(task, false);
  }

  /**
   * Offers a free slot to a stage that has no pending task.
   *
   * @return the task for which the caller must start a backup on the worker, or {@link #NONE}
   */
  public int chooseBackup(Stage stage, int worker, long now) {
    StageProgress progress = stages.get(stage.index());
    if (progress.runningTasks() == 0 || !settings.appliesTo(stage)) {
      return NONE;
    }
    Search search = searches[stage.index()];
    if (search == null || now - search.validUntil() >= 0) {
      search = new Search(rule.stragglers(progress, now), now + settings.scanMillis() * 1_000_000L);
      searches[stage.index()] = search;
      onSearch.accept(
          StragglerSearch.of(stage.index(), now, progress.running(), search.stragglers()));
    }
    if (search.stragglers().isEmpty() || !rule.admits(progress, worker)) {
      return NONE;
    }
    for (AttemptProgress straggler : search.stragglers()) {
      if (straggler.worker != worker && progress.mayGetBackup(straggler)) {
        rule.pauseNanos()
            .ifPresent(pause -> searches[stage.index()] = new Search(List.of(), now + pause));
        return straggler.task;
      }
    }
    return NONE;
  }

  private StageProgress stageOf(int task) {
    return stages.get(plan.stageOf(task).index());
  }
}
