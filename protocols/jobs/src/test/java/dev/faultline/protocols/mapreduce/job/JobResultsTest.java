package dev.faultline.protocols.mapreduce.job;

import static dev.faultline.protocols.mapreduce.job.TestJobs.job;
import static dev.faultline.protocols.mapreduce.job.TestJobs.plan;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.random.KeyedRandom;
import dev.faultline.random.SeededRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class JobResultsTest {
  private record Custom(String name, UnaryOperator<List<String>> reducer) implements MapReduceJob {
    @Override
    public KeyValue generate(RandomGenerator random) {
      return new KeyValue("k", "v" + random.nextInt(100));
    }

    @Override
    public void reduce(String key, List<String> values, BiConsumer<String, String> output) {
      reducer.apply(values).forEach(value -> output.accept(key, value));
    }
  }

  /** Runs every task, with the outputs of its parents in a random order. */
  private static List<TaskOutput> runTasks(JobPlan plan) {
    List<TaskOutput> outputs = new ArrayList<>();
    for (int task = 0; task < plan.tasks(); task++) {
      Stage stage = plan.stageOf(task);
      int partition = plan.partitionOf(task);
      List<TaskOutput> sources = new ArrayList<>();
      for (Stage parent : stage.parents()) {
        List<TaskOutput> all =
            outputs.subList(parent.firstTask(), parent.firstTask() + parent.tasks());
        sources.addAll(
            stage.dependency() == StageDependency.NARROW ? List.of(all.get(partition)) : all);
      }
      Collections.shuffle(sources, new KeyedRandom(task));
      List<KeyValue> input = sources.isEmpty() ? stage.read(partition) : new ArrayList<>();
      sources.forEach(source -> source.addTo(input, stage, partition));
      outputs.add(plan.run(stage, input));
    }
    return outputs;
  }

  private static List<KeyValue> input(JobPlan plan) {
    return IntStream.range(0, plan.inputBlocks())
        .mapToObj(plan.stageOf(0)::read)
        .flatMap(List::stream)
        .toList();
  }

  private static List<KeyValue> output(JobPlan plan) {
    return runTasks(plan).stream()
        .skip(plan.output().firstTask())
        .flatMap(task -> task.records().stream())
        .toList();
  }

  private static SequentialJobOracle reference(JobPlan plan) {
    return new SequentialJobOracle(plan, block -> block);
  }

  @Test
  void sumAddsUpAllBlocks() {
    JobPlan plan = plan(job("sum", 7, 3));
    long sum = input(plan).stream().mapToLong(record -> Long.parseLong(record.value())).sum();
    assertThat(output(plan)).containsExactly(new KeyValue("sum", Long.toString(sum)));
  }

  @Test
  void wordCountCountsEachWordInOnePartition() {
    JobPlan plan = plan(job("word-count", 7, 3));
    Map<String, Long> counts = new TreeMap<>();
    for (KeyValue line : input(plan)) {
      Stream.of(line.key().split(" ", -1))
          .forEach(word -> counts.merge(word, Long.valueOf(line.value()), Long::sum));
    }
    assertThat(
            output(plan).stream()
                .collect(Collectors.toMap(KeyValue::key, record -> Long.valueOf(record.value()))))
        .isEqualTo(counts);
  }

  @Test
  void sortOrdersRecordsAcrossPartitions() {
    JobPlan plan = plan(job("sort", 7, 5));
    assertThat(output(plan))
        .containsExactlyInAnyOrderElementsOf(input(plan))
        .map(KeyValue::key)
        .isSorted();
    assertThat(runTasks(plan)).noneMatch(task -> task.records().isEmpty());
    assertThat(
            Stream.of("", "9z", "Ab", "a", "a z", "aa", "azzzz", "a~a", "b", "zzzz", "~z", "éa")
                .map(key -> new BuiltInJob.Sort().partition(key, 100_000)))
        .isSorted()
        .startsWith(0)
        .endsWith(99_999);
  }

  @Test
  void tasksOfDrawnJobsAgreeWithTheReference() {
    for (int seed = 0; seed < 200; seed++) {
      JobPlan plan =
          plan(
              JobGenerator.draw(
                  JobSettings.DEFAULT,
                  TestJobs.BLOCK,
                  Duration.ofSeconds(1),
                  SeededRandom.of("job", seed)));
      assertThat(runTasks(plan).stream().mapToLong(TaskOutput::digest).toArray())
          .isEqualTo(IntStream.range(0, plan.tasks()).mapToLong(reference(plan)::digest).toArray());
    }
  }

  @Test
  void aReducerMayEmitItsValuesInTheOrderOfArrival() {
    JobPlan plan = plan(job("own", 5, 1), new Custom("own", values -> values));
    assertThat(output(plan)).isNotEqualTo(reference(plan).output(5));
    assertThat(runTasks(plan).getLast().digest()).isEqualTo(reference(plan).digest(5));
    assertThat(reference(plan).orderDependence(5)).isEmpty();
  }

  @Test
  void dependenceOnTheOrderHasACounterexample() {
    JobPlan plan = plan(job("own", 5, 1), new Custom("own", values -> values.subList(0, 1)));
    SequentialJobOracle.OrderDependence found = reference(plan).orderDependence(5).orElseThrow();
    assertThat(found.otherValues()).containsExactlyInAnyOrderElementsOf(found.values());
    assertThat(found.otherOutput())
        .containsExactly(new KeyValue("k", found.otherValues().getFirst()))
        .isNotEqualTo(found.output());
  }

  @Test
  void aFailureNamesTheFunctionAndTheKey() {
    JobPlan plan = plan(job("own", 1, 1), new Custom("own", values -> List.of(values.get(99))));
    assertThatThrownBy(() -> runTasks(plan))
        .hasMessageStartingWith(
            "reduce of the job own for the key 'k' threw java.lang.IndexOutOfBounds");
  }

  @ParameterizedTest
  @ValueSource(strings = {"sum", "two words"})
  void aJobNeedsAValidNameOfItsOwn(String name) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> new JobRegistry(List.of(new Custom(name, values -> values))))
        .withMessageContaining("'" + name + "'");
  }
}
