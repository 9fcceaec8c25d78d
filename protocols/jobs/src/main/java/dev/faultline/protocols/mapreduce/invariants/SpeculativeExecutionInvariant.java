package dev.faultline.protocols.mapreduce.invariants;

import dev.faultline.protocols.mapreduce.MapReduceCluster;
import dev.faultline.protocols.mapreduce.MapReduceFact.AttemptScheduled;
import dev.faultline.protocols.mapreduce.MapReduceFact.SlotLeftFree;
import dev.faultline.protocols.mapreduce.MapReduceFact.StageSearched;
import dev.faultline.protocols.mapreduce.invariants.JobMasterStateModel.StageView;
import dev.faultline.protocols.mapreduce.invariants.JobMasterStateModel.TaskView;
import dev.faultline.protocols.mapreduce.job.Dependency;
import dev.faultline.protocols.mapreduce.speculation.SpeculationPolicy;
import dev.faultline.protocols.mapreduce.speculation.SpeculationSettings;
import dev.faultline.protocols.mapreduce.speculation.StragglerSearch;
import dev.faultline.trace.Fact;
import dev.faultline.values.Durations;
import org.jspecify.annotations.Nullable;

/** Backups start when and where the policy of speculation calls for them. */
final class SpeculativeExecutionInvariant implements JobMasterDecisionCheck {
  private final SpeculationSettings settings;
  private final MapReduceCluster cluster;

  SpeculativeExecutionInvariant(MapReduceCluster cluster) {
    this.cluster = cluster;
    this.settings = cluster.config().speculation();
  }

  @Override
  public boolean appliesTo(AttemptScheduled scheduled) {
    return scheduled.backup();
  }

  @Override
  public @Nullable String objection(
      AttemptScheduled backup, TaskView task, JobMasterStateModel master) {
    Dependency dependency = task.stage.plan.dependency();
    if (!speculates(task.stage)) {
      return "speculation is off for its stage";
    }
    if (task.running.size() != 1) {
      return "its task has " + task.running.size() + " running attempts";
    }
    AttemptScheduled original = task.running.getFirst();
    if (original.worker().equals(backup.worker())) {
      return "the original attempt runs there";
    }
    if (!master.hasInput(task)
        || (dependency != Dependency.NARROW && !task.stage.unscheduled.isEmpty())) {
      return "it is a backup in a stage that waits for input or slots";
    }
    return switch (settings.policy()) {
      case NONE -> "speculation is off";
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
  public @Nullable String violation(Fact decision, JobMasterStateModel master) {
    if (decision instanceof StageSearched searched) {
      String error = new StragglerSelectionOracle(settings, searched.search(), master).error();
      return error == null
          ? null
          : "the search for stragglers of job " + master.id.job() + " " + error;
    }
    return decision instanceof SlotLeftFree slot
            && master.stages.stream().anyMatch(stage -> omitsBackup(slot, stage, master))
        ? "a slot of "
            + slot.worker()
            + " was left free although a backup or a search for stragglers was due"
        : null;
  }

  private boolean omitsBackup(SlotLeftFree slot, StageView stage, JobMasterStateModel master) {
    if (!speculates(stage)
        || stage.plan.dependency() == Dependency.NARROW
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
        && (stage.plan.dependency() == Dependency.SHUFFLE ? settings.reduces() : settings.maps());
  }

  private @Nullable String objectionOfHadoop(long clockNanos, StageView stage) {
    if (stage.lastSuccess == 0) {
      return "no attempt of its stage has finished, so the time of a backup is unknown";
    }
    if (stage.lastBackup != null
        && clockNanos - stage.lastBackup.clockNanos() < settings.pauseMillis() * 1_000_000L) {
      return "the previous backup started less than " + settings.pauseMillis() + "ms ago";
    }
    int backups = stage.backups() + 1;
    boolean allowed =
        backups <= settings.minimumAllowed()
            || backups <= settings.capOfTotal().value() * stage.plan.tasks()
            || backups <= settings.capOfRunning().value() * stage.runningTasks;
    return allowed ? null : limitReached(stage.backups());
  }

  private @Nullable String objectionToAge(AttemptScheduled backup, AttemptScheduled original) {
    long age = backup.clockNanos() - original.clockNanos();
    return age < settings.minRuntime().toNanos()
        ? "the original attempt has run for only " + Durations.format(age)
        : null;
  }

  private static String limitReached(int backups) {
    return "the " + backups + " running backups have reached the limit";
  }
}
