package dev.faultline.protocols.mapreduce.invariants;

import dev.faultline.protocols.blocks.LocatedBlock;
import dev.faultline.protocols.mapreduce.AttemptId;
import dev.faultline.protocols.mapreduce.AttemptOutcome;
import dev.faultline.protocols.mapreduce.MapReduceFact.AttemptEnded;
import dev.faultline.protocols.mapreduce.MapReduceFact.AttemptScheduled;
import dev.faultline.protocols.mapreduce.MapReduceFact.InputLocated;
import dev.faultline.protocols.mapreduce.MapReduceFact.OutputLost;
import dev.faultline.protocols.mapreduce.MapReduceFact.StageSearched;
import dev.faultline.protocols.mapreduce.MapReduceFact.TaskRecovered;
import dev.faultline.protocols.mapreduce.MapReduceFact.WorkerLost;
import dev.faultline.protocols.mapreduce.MapReduceFact.WorkerRegistered;
import dev.faultline.protocols.mapreduce.MasterId;
import dev.faultline.protocols.mapreduce.job.JobPlan;
import dev.faultline.protocols.mapreduce.job.Stage;
import dev.faultline.protocols.mapreduce.job.StageDependency;
import dev.faultline.protocols.mapreduce.speculation.StragglerSearch;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The state of one job master, rebuilt from its facts. */
final class JobMasterStateModel {
  static final class TaskView {
    final StageView stage;
    final int partition;
    final List<AttemptScheduled> running = new ArrayList<>(1);
    boolean complete;
    @Nullable NodeId holder;
    int failures;

    /** The failed fetches that workers have had, less those that the master has acted on. */
    int fetchFailures;

    /** The number of successful attempts of the job when the task's output was last lost. */
    int lostAtSuccess;

    TaskView(StageView stage, int partition) {
      this.stage = stage;
      this.partition = partition;
    }
  }

  static final class StageView {
    final Stage plan;

    /** The partitions that are known to be needed and have had no attempt yet. */
    final BitSet unscheduled = new BitSet();

    /** The partitions whose last attempt failed. */
    final BitSet failed = new BitSet();

    int inputs;
    int completeInputs;
    int completeTasks;
    int runningTasks;
    int runningAttempts;
    int lastSuccess;
    @Nullable AttemptScheduled lastBackup;
    @Nullable StragglerSearch lastSearch;

    /** The duration of the first successful attempt, by partition. */
    final Map<Integer, Long> runtimes = new LinkedHashMap<>();

    double runtimeSum;

    StageView(Stage plan) {
      this.plan = plan;
    }

    boolean awaitsShuffle() {
      return plan.dependency() == StageDependency.SHUFFLE && completeInputs < inputs;
    }

    int backups() {
      return runningAttempts - runningTasks;
    }
  }

  final MasterId id;
  final List<LocatedBlock> input;
  final List<StageView> stages = new ArrayList<>();
  final List<TaskView> tasks = new ArrayList<>();
  final Set<NodeId> registered = new HashSet<>();
  final Map<NodeId, Integer> attemptsByWorker = new HashMap<>();

  /** The attempts and outputs that the master has to give up before it schedules again. */
  final Set<AttemptId> obsoleteAttempts = new LinkedHashSet<>();

  final BitSet obsoleteOutputs = new BitSet();

  /** The master's clock at its first attempt. */
  OptionalLong startedAt = OptionalLong.empty();

  private final JobPlan plan;
  private int successes;

  JobMasterStateModel(JobPlan plan, InputLocated located) {
    this.plan = plan;
    this.id = located.master();
    this.input = located.blocks();
    for (Stage each : plan.stages()) {
      StageView stage = new StageView(each);
      stage.inputs = each.parents().stream().mapToInt(Stage::tasks).sum();
      // What a later master needs depends on what it recovers.
      stage.unscheduled.set(0, each.tasks(), id.attempt() == 1);
      stages.add(stage);
      for (int partition = 0; partition < each.tasks(); partition++) {
        tasks.add(new TaskView(stage, partition));
      }
    }
  }

  TaskView task(AttemptId attempt) {
    return tasks.get(attempt.task());
  }

  TaskView task(Stage stage, int partition) {
    return tasks.get(stage.firstTask() + partition);
  }

  boolean hasInput(TaskView task) {
    return task.stage.plan.dependency() == StageDependency.NARROW
        ? task.stage.plan.parents().stream()
            .allMatch(parent -> task(parent, task.partition).complete)
        : !task.stage.awaitsShuffle();
  }

  void apply(Fact fact) {
    if (fact instanceof AttemptScheduled scheduled) {
      schedule(task(scheduled.attempt()), scheduled);
    } else if (fact instanceof AttemptEnded ended) {
      end(task(ended.attempt()), ended);
    } else if (fact instanceof StageSearched searched) {
      stages.get(searched.search().stage()).lastSearch = searched.search();
    } else if (fact instanceof TaskRecovered recovered) {
      setComplete(tasks.get(recovered.task()), true, recovered.worker().orElse(null));
    } else if (fact instanceof WorkerRegistered worker) {
      registered.add(worker.worker());
    } else if (fact instanceof WorkerLost lost) {
      loseWorker(lost.suspect());
    } else if (fact instanceof OutputLost lost) {
      TaskView task = tasks.get(lost.task());
      setComplete(task, false, null);
      obsoleteOutputs.clear(lost.task());
      task.lostAtSuccess = successes;
      task.failures += lost.fetchFailures() > 0 ? 1 : 0;
      task.fetchFailures -= lost.fetchFailures();
    }
  }

  private void schedule(TaskView task, AttemptScheduled scheduled) {
    StageView stage = task.stage;
    if (task.running.isEmpty()) {
      stage.runningTasks++;
    } else {
      stage.lastBackup = scheduled;
    }
    task.running.add(scheduled);
    attemptsByWorker.merge(scheduled.worker(), 1, Integer::sum);
    if (startedAt.isEmpty()) {
      startedAt = OptionalLong.of(scheduled.clockNanos());
    }
    stage.runningAttempts++;
    stage.unscheduled.clear(task.partition);
    stage.failed.clear(task.partition);
  }

  private void end(TaskView task, AttemptEnded ended) {
    StageView stage = task.stage;
    int position = 0;
    while (task.running.get(position).attempt().number() != ended.attempt().number()) {
      position++;
    }
    AttemptScheduled scheduled = task.running.remove(position);
    NodeId worker = scheduled.worker();
    attemptsByWorker.merge(worker, -1, Integer::sum);
    stage.runningAttempts--;
    stage.runningTasks -= task.running.isEmpty() ? 1 : 0;
    obsoleteAttempts.remove(ended.attempt());
    if (ended.outcome() == AttemptOutcome.SUCCEEDED) {
      stage.lastSuccess = ++successes;
      long runtime = ended.clockNanos() - scheduled.clockNanos();
      if (stage.runtimes.putIfAbsent(task.partition, runtime) == null) {
        stage.runtimeSum += (double) runtime;
      }
      setComplete(task, true, stage.plan == plan.output() ? null : worker);
      task.running.forEach(other -> obsoleteAttempts.add(other.attempt()));
    } else if (ended.outcome() == AttemptOutcome.FAILED
        || ended.outcome() == AttemptOutcome.TIMED_OUT) {
      task.failures++;
      stage.failed.set(task.partition, task.running.isEmpty());
    }
  }

  private void loseWorker(NodeId worker) {
    registered.remove(worker);
    for (int number = 0; number < tasks.size(); number++) {
      if (worker.equals(tasks.get(number).holder)) {
        obsoleteOutputs.set(number);
      }
      for (AttemptScheduled attempt : tasks.get(number).running) {
        if (attempt.worker().equals(worker)) {
          obsoleteAttempts.add(attempt.attempt());
        }
      }
    }
  }

  private void setComplete(TaskView task, boolean complete, @Nullable NodeId holder) {
    int change = Boolean.compare(complete, task.complete);
    task.complete = complete;
    task.holder = holder;
    task.stage.completeTasks += change;
    for (Stage child : plan.children(task.stage.plan)) {
      stages.get(child.index()).completeInputs += change;
    }
  }
}
