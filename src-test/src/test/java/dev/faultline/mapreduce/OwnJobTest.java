package dev.faultline.mapreduce;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.campaign.FailureSignature;
import dev.faultline.check.Verdict;
import dev.faultline.diagnostic.Diagnostic;
import dev.faultline.figures.MetricValue;
import dev.faultline.protocols.mapreduce.job.KeyValue;
import dev.faultline.protocols.mapreduce.job.MapReduceJob;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.file.ScenarioLoader;
import dev.faultline.simulation.RunResult;
import dev.faultline.testkit.scenario.Scenarios;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Jobs that a jar lists as services. DocumentationTest also compiles one from its source. */
public class OwnJobTest {
  @TempDir private Path folder;

  public static class Count implements MapReduceJob {
    @Override
    public String name() {
      return "own";
    }

    @Override
    public KeyValue generate(RandomGenerator random) {
      return new KeyValue("k", String.valueOf((char) random.nextInt('a', 'z')));
    }

    @Override
    public void reduce(String key, List<String> values, BiConsumer<String, String> output) {
      output.accept(key, Integer.toString(values.size()));
    }
  }

  public static final class Concatenation extends Count {
    @Override
    public void reduce(String key, List<String> values, BiConsumer<String, String> output) {
      output.accept(key, String.join("", values));
    }
  }

  public static final class Throwing extends Count {
    @Override
    public void reduce(String key, List<String> values, BiConsumer<String, String> output) {
      throw new ArithmeticException("100 %s");
    }
  }

  public static final class OutOfRange extends Count {
    @Override
    public int partition(String key, int partitions) {
      return partitions;
    }
  }

  public static final class Stateful extends Count {
    private int calls;

    @Override
    public void reduce(String key, List<String> values, BiConsumer<String, String> output) {
      output.accept(key, Integer.toString(calls++));
    }
  }

  private RunResult run(String job, int blocks) throws IOException {
    Path jar = Files.createTempFile(folder, "job", ".jar");
    try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar))) {
      out.putNextEntry(new JarEntry("META-INF/services/" + MapReduceJob.class.getName()));
      out.write((getClass().getName() + "$" + job).getBytes(StandardCharsets.UTF_8));
    }
    try (URLClassLoader loader =
        new URLClassLoader(new URL[] {jar.toUri().toURL()}, getClass().getClassLoader())) {
      Protocols protocols = Protocols.visibleTo(loader);
      List<String> overrides =
          List.of(
              "checks=[mapreduce]",
              "faults=[]",
              "duration=30s",
              "system.config.job={ function: own, input: "
                  + 128 * blocks
                  + "MiB, map: { outputRatio: 0.01 } }");
      return Scenarios.run(
          new ScenarioLoader(protocols)
              .load(Scenarios.file("mapreduce/straggler"), overrides)
              .prepare(protocols));
    }
  }

  @Test
  void theSummaryShowsItsOutput() throws IOException {
    RunResult result = run("Count", 8);
    assertThat(result.verdict()).isEqualTo(Verdict.PASS);
    assertThat(result.measurements().notes()).contains("output: [k=16]");
    assertThat(result.measurements().diagnostics())
        .map(Diagnostic::id)
        .contains("mapreduce/output");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "Concatenation | depends on the order of the values. Example: for the key 'k' in reduce 0",
        "Throwing | reduce of the job own for the key 'k' threw java.lang.ArithmeticException: 100 %s",
        "OutOfRange | partition of the job own for the key 'k' returned 1; expected 0 to 0",
        "Stateful | a function of the job is not deterministic"
      })
  void itsMistakeIsExplained(String job, String message) throws IOException {
    RunResult result = run(job, 8);
    assertThat(result.violations().getFirst().message()).contains(message);
    assertThat(result.measurements().value("jobTime")).get().matches(MetricValue::isLowerBound);
    assertThat(result.measurements().diagnostics())
        .map(Diagnostic::id)
        .doesNotContain("mapreduce/output");
  }

  @Test
  void oneBugIsOneFailureWhateverTheRecords() throws IOException {
    assertThat(FailureSignature.of(run("Concatenation", 8).violations().getFirst()))
        .isEqualTo(FailureSignature.of(run("Concatenation", 6).violations().getFirst()));
  }
}
