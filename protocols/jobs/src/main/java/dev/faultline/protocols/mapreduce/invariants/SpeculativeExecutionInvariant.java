package dev.faultline.protocols.mapreduce.invariants;

import dev.faultline.check.ViolationMessage;
import dev.faultline.protocols.mapreduce.MapReduceClusterSetup;
import dev.faultline.protocols.mapreduce.MapReduceFact.AttemptScheduled;
import dev.faultline.protocols.mapreduce.MapReduceFact.SlotLeftFree;
import dev.faultline.protocols.mapreduce.MapReduceFact.StageSearched;
import dev.faultline.protocols.mapreduce.invariants.JobMasterStateModel.StageView;
import dev.faultline.protocols.mapreduce.invariants.JobMasterStateModel.TaskView;
import dev.faultline.protocols.mapreduce.job.StageDependency;
import dev.faultline.protocols.mapreduce.speculation.SpeculationPolicy;
import dev.faultline.protocols.mapreduce.speculation.SpeculationSettings;
import dev.faultline.protocols.mapreduce.speculation.StragglerSearch;
import dev.faultline.trace.Fact;
import dev.faultline.values.Durations;
import org.jspecify.annotations.Nullable;

/** Backups start when and where the policy of speculation calls for them. */
final class SpeculativeExecutionInvariant implements JobMasterDecisionCheck {
  private final SpeculationSettings settings;
  private final MapReduceClusterSetup cluster;

  SpeculativeExecutionInvariant(MapReduceClusterSetup cluster) {
    this.cluster = cluster;
    this.settings = cluster.config().speculation();
  }

  @Override
  public boolean appliesTo(AttemptScheduled scheduled) {
    return scheduled.backup();
  }

  @Override
  public @Nullable ViolationMessage objection(
      AttemptScheduled backup, TaskView task, JobMasterStateModel master) {
    StageDependency dependency = task.stage.plan.dependency();
    if (!speculates(task.stage)) {
      return ViolationMessage.of(
          "it is a speculative attempt, and speculation is off for its stage");
    }
    if (task.running.size() != 1) {
      return ViolationMessage.of(
          "it is a speculative attempt, and its task has %s running attempts instead of one",
          task.running.size());
    }
    AttemptScheduled original = task.running.getFirst();
    if (original.worker().equals(backup.worker())) {
      return ViolationMessage.of(
          "it is a speculative attempt, and the original attempt runs on the same worker");
    }
    if (!master.hasInput(task)
        || (dependency != StageDependency.NARROW && !task.stage.unscheduled.isEmpty())) {
      return ViolationMessage.of(
          "it is a speculative attempt in a stage that still waits for input or slots");
    }
    return switch (settings.policy()) {
      case NONE -> ViolationMessage.of("it is a speculative attempt, and speculation is off");
      case HADOOP -> objectionOfHadoop(backup.clockNanos(), task.stage);
      case PROGRESS_GAP -> objectionToAge(backup, original);
      case LATE -> {
        int backups = master.stages.stream().mapToInt(StageView::backups).sum();
        double cap =
            settings.speculativeCap().value() * cluster.workers().size() * cluster.config().slots();
        yield backups >= cap ? limitReached(backups) : objectionToAge(backup, original);
      }
    };
  }

  @Override
  public @Nullable ViolationMessage violation(Fact decision, JobMasterStateModel master) {
    if (decision instanceof StageSearched searched) {
      ViolationMessage error =
          new StragglerSelectionOracle(settings, searched.search(), master).error();
      return error == null
          ? null
          : error.withPrefix("the search for stragglers of job " + master.id.job() + " ");
    }
    return decision instanceof SlotLeftFree slot
            && master.stages.stream().anyMatch(stage -> omitsBackup(slot, stage, master))
        ? ViolationMessage.of(
            "a slot of %s was left free although the job master should have started a speculative attempt or scanned for slow tasks",
            slot.worker())
        : null;
  }

  private boolean omitsBackup(SlotLeftFree slot, StageView stage, JobMasterStateModel master) {
    if (!speculates(stage)
        || stage.plan.dependency() == StageDependency.NARROW
        || stage.awaitsShuffle()
        || stage.runningTasks == 0
        || stage.runningTasks + stage.completeTasks < stage.plan.tasks()
        || (settings.policy() == SpeculationPolicy.HADOOP
            && objectionOfHadoop(slot.clockNanos(), stage) != null)) {
      return false;
    }
    StragglerSearch search = stage.lastSearch;
    if (search == null
        || slot.clockNanos() - search.clockNanos() >= settings.scanMillis() * 1_000_000L) {
      return true;
    }
    // LATE may consider the worker slow, which no fact shows.
    return settings.policy() != SpeculationPolicy.LATE
        && search.stragglers().stream()
            .map(task -> master.tasks.get(task).running)
            .anyMatch(running ->
                running.size() == 1
                    && running.getFirst().clockNanos() < search.clockNanos()
                    && !running.getFirst().worker().equals(slot.worker()));
  }

  private boolean speculates(StageView stage) {
    return settings.policy() != SpeculationPolicy.NONE
        && (stage.plan.dependency() == StageDependency.SHUFFLE
            ? settings.reduces()
            : settings.maps());
  }

  private @Nullable ViolationMessage objectionOfHadoop(long clockNanos, StageView stage) {
    if (stage.lastSuccess == 0) {
      return ViolationMessage.of(
          "no attempt of its stage has finished, so the run time of a speculative attempt cannot be estimated");
    }
    if (stage.lastBackup != null
        && clockNanos - stage.lastBackup.clockNanos() < settings.pauseMillis() * 1_000_000L) {
      return ViolationMessage.of(
          "the previous speculative attempt started within the required pause of %sms",
          settings.pauseMillis());
    }
    int backups = stage.backups() + 1;
    boolean allowed =
        backups <= settings.minimumAllowed()
            || backups <= settings.capOfTotal().value() * stage.plan.tasks()
            || backups <= settings.capOfRunning().value() * stage.runningTasks;
    return allowed ? null : limitReached(stage.backups());
  }

  private @Nullable ViolationMessage objectionToAge(
      AttemptScheduled backup, AttemptScheduled original) {
    long age = backup.clockNanos() - original.clockNanos();
    return age < settings.minRuntime().toNanos()
        ? ViolationMessage.of(
            "it is a speculative attempt, and the original has run for only %s, less than 'minRuntime'",
            Durations.format(age))
        : null;
  }

  private static ViolationMessage limitReached(int backups) {
    return ViolationMessage.of(
        "the %s running speculative attempts have reached the limit", backups);
  }
}
