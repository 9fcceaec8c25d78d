package dev.faultline.protocols.mapreduce.job;

import dev.faultline.random.KeyedRandom;
import dev.faultline.values.Hash;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.IntToLongFunction;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * Computes a job in one loop per stage, without workers or attempts. It shares only the job's
 * functions with {@link JobPlan#run} and {@link TaskOutput}, whose results it is compared with.
 */
public final class SequentialJobOracle {
  /** Two orders of a key's values for which a reducer emits different records. */
  public record OrderDependence(
      String key,
      List<String> values,
      List<KeyValue> output,
      List<String> otherValues,
      List<KeyValue> otherOutput) {}

  private static final int RANDOM_ORDERS = 200;

  private final JobPlan plan;
  private final IntToLongFunction inputDigests;

  /** The output of each task of the stages computed so far. */
  private final List<List<KeyValue>> outputs = new ArrayList<>();

  /** Creates the reference for an input file whose blocks have the given digests. */
  public SequentialJobOracle(JobPlan plan, IntToLongFunction inputDigests) {
    this.plan = plan;
    this.inputDigests = inputDigests;
  }

  /**
   * Returns the correct output of a task.
   *
   * @throws JobFunctionException if a user's function fails in this stage or an earlier one
   */
  public List<KeyValue> output(int task) {
    while (outputs.size() <= task) {
      Stage stage = plan.stageOf(outputs.size());
      outputs.addAll(stage.dependency() == StageDependency.SHUFFLE ? reduce(stage) : map(stage));
    }
    return outputs.get(task);
  }

  public long digest(int task) {
    return plan.stageOf(task).digest(output(task));
  }

  private List<List<KeyValue>> map(Stage stage) {
    List<List<KeyValue>> partitions = new ArrayList<>(stage.tasks());
    for (int partition = 0; partition < stage.tasks(); partition++) {
      RecordBuffer output = new RecordBuffer();
      Consumer<KeyValue> map = record -> stage.function().map(record.key(), record.value(), output);
      if (stage.dependency() == StageDependency.INPUT) {
        stage.read(inputDigests.applyAsLong(partition)).forEach(map);
      }
      for (Stage parent : stage.parents()) {
        output(parent.firstTask() + partition).forEach(map);
      }
      partitions.add(output.records());
    }
    return partitions;
  }

  private List<List<KeyValue>> reduce(Stage stage) {
    List<RecordBuffer> partitions =
        Stream.generate(RecordBuffer::new).limit(stage.tasks()).toList();
    MapReduceJob function = stage.function();
    valuesByKey(stage)
        .forEach((key, values) ->
            function.reduce(key, values, partitions.get(function.partition(key, stage.tasks()))));
    return partitions.stream().map(RecordBuffer::records).toList();
  }

  private Map<String, List<String>> valuesByKey(Stage stage) {
    Map<String, List<String>> values = new HashMap<>();
    for (Stage parent : stage.parents()) {
      for (int partition = 0; partition < parent.tasks(); partition++) {
        for (KeyValue record : output(parent.firstTask() + partition)) {
          values.computeIfAbsent(record.key(), key -> new ArrayList<>()).add(record.value());
        }
      }
    }
    return new TreeMap<>(values);
  }

  /** Searches the keys of a task for one whose result depends on the order of its values. */
  public Optional<OrderDependence> orderDependence(int task) {
    Stage stage = plan.stageOf(task);
    if (stage.dependency() != StageDependency.SHUFFLE) {
      return Optional.empty();
    }
    return valuesByKey(stage).entrySet().stream()
        .filter(group ->
            stage.function().partition(group.getKey(), stage.tasks()) == plan.partitionOf(task))
        .filter(group -> group.getValue().size() > 1)
        .sorted(Comparator.comparingInt(group -> group.getValue().size()))
        .flatMap(group -> orderDependence(stage, group.getKey(), group.getValue()).stream())
        .findFirst();
  }

  private static Optional<OrderDependence> orderDependence(
      Stage stage, String key, List<String> values) {
    List<KeyValue> output = reduceKey(stage, key, values);
    if (!output.equals(reduceKey(stage, key, values))) {
      return Optional.empty(); // The reducer keeps state, so the order is not the cause.
    }
    List<String> reordered = new ArrayList<>(values.reversed());
    RandomGenerator random = new KeyedRandom(Hash.of(key));
    for (int i = 0; i < RANDOM_ORDERS; i++) {
      List<KeyValue> other = reduceKey(stage, key, reordered);
      if (stage.digest(other) != stage.digest(output)) {
        return Optional.of(new OrderDependence(key, values, output, reordered, other));
      }
      Collections.shuffle(reordered, random);
    }
    return Optional.empty();
  }

  private static List<KeyValue> reduceKey(Stage stage, String key, List<String> values) {
    RecordBuffer output = new RecordBuffer();
    stage.function().reduce(key, values, output);
    return output.records();
  }
}
