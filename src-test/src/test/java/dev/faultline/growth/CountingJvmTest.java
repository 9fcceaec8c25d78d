package dev.faultline.growth;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Shows that the counts tell linear work from quadratic work, wherever that is done. */
@Tag("system")
class CountingJvmTest {
  private static final int SIZE = 500;
  private static final double QUADRATIC = 50;

  private static CountingJvm jvm;

  @BeforeAll
  static void start(@TempDir Path folder) throws IOException {
    jvm = new CountingJvm(folder);
  }

  @AfterAll
  static void stop() {
    jvm.close();
  }

  @Test
  void linearWorkPasses() throws Exception {
    Growth growth = jvm.measure(20_000, size -> () -> new HashSet<>(numbers(size)));

    assertThat(List.of(growth.steps(), growth.allocation(), growth.retention()))
        .allSatisfy(ratio -> assertThat(ratio).isBetween(9.0, Growth.LIMIT));
  }

  @Test
  void aLoopThatCallsAndAllocatesNothingIsCountedExactly() throws Exception {
    Growth growth = jvm.measure(SIZE, size -> () -> sumOfPairs(size));

    long iterations = 10L * SIZE * (10 * SIZE + 1);
    assertThat(growth.large().steps()).isBetween(iterations, iterations + 10_000);
    assertThat(growth.worst()).isGreaterThan(QUADRATIC);
  }

  @Test
  void increasesShowWhatAFixedCostHides() throws Exception {
    Workload workload = size -> () -> sumOfPairs(10 * SIZE) + sumOfPairs(size);
    Growth growth = jvm.measure(SIZE, workload);

    assertThat(growth.steps()).isLessThan(Growth.LIMIT);
    assertThat(growth.ofIncreases(jvm.measure(SIZE / 10, workload)).steps())
        .isGreaterThan(QUADRATIC);
  }

  @Test
  void loopsOfTheJdkCount() throws Exception {
    assertQuadraticSteps(size -> () -> numbers(size).containsAll(numbers(size)));
    assertQuadraticSteps(size -> {
      byte[] one = new byte[size];
      byte[] other = new byte[size];
      return () -> IntStream.range(0, size).allMatch(i -> Arrays.equals(one, other));
    });
  }

  @Test
  void arrayCopiesCount() throws Exception {
    assertQuadraticSteps(size -> {
      List<Integer> queue = numbers(10 * size);
      return () -> {
        while (!queue.isEmpty()) {
          queue.removeFirst();
        }
        return queue;
      };
    });
  }

  @Test
  void otherThreadsCount() throws Exception {
    assertQuadraticSteps(size -> inNewThread(() -> sumOfPairs(size / 2)));
    Workload clones = size -> inNewThread(() -> clones(size).size());
    assertThat(jvm.measure(SIZE, clones).allocation()).isGreaterThan(QUADRATIC);
  }

  @Test
  void onlyWhatTheResultHoldsIsRetained() throws Exception {
    Growth kept = jvm.measure(2 * SIZE, size -> () -> clones(size));
    Growth dropped = jvm.measure(SIZE, size -> () -> clones(size).size());

    assertThat(kept.retention()).isGreaterThan(QUADRATIC);
    assertThat(dropped.retention()).isEqualTo(1);
    assertThat(dropped.worst()).isGreaterThan(QUADRATIC);
  }

  @Test
  void aWorkloadThatThrowsFails() {
    assertThatThrownBy(() -> jvm.measure(SIZE, size -> () -> numbers(size).get(size)))
        .hasMessageContaining("IndexOutOfBoundsException");
  }

  private static void assertQuadraticSteps(Workload workload) throws Exception {
    assertThat(jvm.measure(SIZE, workload).steps()).isGreaterThan(QUADRATIC);
  }

  private static List<Integer> numbers(int count) {
    return new ArrayList<>(IntStream.range(0, count).boxed().toList());
  }

  private static long sumOfPairs(int count) {
    long sum = 0;
    for (int i = 0; i < count; i++) {
      for (int j = 0; j < count; j++) {
        sum += i ^ j;
      }
    }
    return sum;
  }

  private static List<byte[]> clones(int count) {
    byte[] original = new byte[count];
    return IntStream.range(0, count).mapToObj(i -> original.clone()).toList();
  }

  private static Callable<?> inNewThread(Callable<?> work) {
    return () -> {
      FutureTask<?> task = new FutureTask<>(work);
      Thread thread = new Thread(task);
      thread.start();
      thread.join();
      return task.get();
    };
  }
}
