package dev.faultline.protocols.mapreduce.job;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/** A validated job. It is immutable and follows from the settings, so nodes may share it. */
public final class JobPlan {
  private final List<Stage> stages;
  private final List<List<Stage>> children;
  private final Stage[] stageByTask;

  private JobPlan(List<Stage> stages) {
    this.stages = List.copyOf(stages);
    this.children =
        stages.stream()
            .map(parent ->
                stages.stream().filter(stage -> stage.parents().contains(parent)).toList())
            .toList();
    this.stageByTask = new Stage[stages.stream().mapToInt(Stage::tasks).sum()];
    for (Stage stage : stages) {
      Arrays.fill(stageByTask, stage.firstTask(), stage.firstTask() + stage.tasks(), stage);
    }
  }

  /**
   * Validates a job and resolves its names.
   *
   * @param variant is applied to the functions of each stage, so that a flaw can replace one
   * @throws IllegalArgumentException with the path of the setting that is wrong
   */
  public static JobPlan of(
      JobSettings job,
      long blockBytes,
      int workers,
      JobRegistry registry,
      UnaryOperator<MapReduceJob> variant) {
    return new JobPlan(
        new JobPlanner(
                job, blockBytes, workers, (path, name) -> variant.apply(registry.named(path, name)))
            .plan());
  }

  /** Returns the stages, each after its parents. */
  public List<Stage> stages() {
    return stages;
  }

  /** Returns the stage that writes the job's output. */
  public Stage output() {
    return stages.getLast();
  }

  public List<Stage> children(Stage stage) {
    return children.get(stage.index());
  }

  public int inputBlocks() {
    return stages.getFirst().tasks();
  }

  public int tasks() {
    return stageByTask.length;
  }

  public Stage stageOf(int task) {
    return stageByTask[task];
  }

  public int partitionOf(int task) {
    return task - stageOf(task).firstTask();
  }

  /** Returns a name such as {@code reduce 3}. */
  public String taskName(int task) {
    return stageOf(task).name() + " " + partitionOf(task);
  }

  /**
   * Applies the function of a stage to the input of one task.
   *
   * @param input in the order of arrival
   * @throws JobFunctionException if a user's function fails
   */
  public TaskOutput run(Stage stage, List<KeyValue> input) {
    RecordBuffer output = new RecordBuffer();
    if (stage.dependency() == StageDependency.SHUFFLE) {
      reduce(stage.function(), input, output);
    } else {
      for (KeyValue record : input) {
        stage.function().map(record.key(), record.value(), output);
      }
    }
    return new TaskOutput(stage, children(stage), output.records());
  }

  private static void reduce(MapReduceJob function, List<KeyValue> input, RecordBuffer output) {
    Map<String, List<String>> groups = new TreeMap<>();
    for (KeyValue record : input) {
      groups.computeIfAbsent(record.key(), key -> new ArrayList<>()).add(record.value());
    }
    groups.forEach((key, values) -> function.reduce(key, values, output));
  }
}
