package dev.faultline.determinism;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import dev.faultline.cli.CommandJvm;
import dev.faultline.cli.InProcess;
import dev.faultline.library.BuiltInModels;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Starts the packaged program in JVMs that differ in everything that must not matter. */
@Tag("system")
class SeparateJvmTest {
  private static final Path DIST = Path.of(System.getProperty("faultline.dist", "missing"));
  private static final Path ROOT = Path.of(System.getProperty("faultline.root", "."));

  private static final List<String> ENGLISH =
      List.of("-XX:+UseSerialGC", "-Duser.language=en", "-Duser.timezone=UTC");

  private static final List<String> TURKISH_WITH_CONSTANT_HASHES =
      List.of(
          "-XX:+UseParallelGC",
          "-XX:+UnlockExperimentalVMOptions",
          "-XX:hashCode=2",
          "-Duser.language=tr",
          "-Duser.country=TR",
          "-Duser.timezone=Asia/Kathmandu");

  private static final List<String> HINDI_INTERPRETED =
      List.of(
          "-XX:+UseG1GC",
          "-Xmx512m",
          "-Xint",
          "-Duser.language=hi",
          "-Duser.country=IN",
          "-Duser.timezone=America/St_Johns");

  private static final List<String> ARABIC_WITH_SEQUENTIAL_HASHES =
      List.of(
          "-XX:+UseSerialGC",
          "-Xmx256m",
          "-XX:TieredStopAtLevel=1",
          "-XX:+UnlockExperimentalVMOptions",
          "-XX:hashCode=3",
          "-Duser.language=ar",
          "-Duser.country=EG",
          "-Dfile.encoding=ISO-8859-1");

  private static final List<List<String>> SETTINGS =
      List.of(
          ENGLISH, TURKISH_WITH_CONSTANT_HASHES, HINDI_INTERPRETED, ARABIC_WITH_SEQUENTIAL_HASHES);

  @Tag("nightly")
  @Test
  @DisplayName(
      "hash salt, locale, time zone, collector, compiler and heap change no byte of a result")
  void sameResultEverywhere() throws Exception {
    assumeThat(DIST.resolve("lib")).isDirectory();
    Set<String> results = new LinkedHashSet<>();
    for (List<String> settings : SETTINGS) {
      results.add(resultOf("minority-partition", settings));
    }
    assertThat(results).hasSize(1);
    assertThat(results.iterator().next()).contains("\"fingerprint\"").contains("\"operations\"");
  }

  /** The scenario of a protocol that is run here, where it is not {@code calm}. */
  private static final Map<String, String> SCENARIOS =
      Map.of("balancer", "health-checks", "consensus", "groups-decide", "counter", "g-counter");

  @Test
  @DisplayName("locale, hash codes and collector change no run of any protocol under faults")
  void everyProtocolUnderFaults() throws IOException {
    assertSameRuns(List.of(TURKISH_WITH_CONSTANT_HASHES, ARABIC_WITH_SEQUENTIAL_HASHES));
  }

  /** The interpreter takes longer than all other JVMs together. */
  @Tag("nightly")
  @Test
  void everyProtocolWithAllSettings() throws IOException {
    assertSameRuns(SETTINGS);
  }

  private static void assertSameRuns(List<List<String>> jvms) throws IOException {
    Map<String, Set<String>> results = new TreeMap<>();
    for (List<String> settings : jvms) {
      try (CommandJvm jvm = new CommandJvm(ROOT, Path.of("scenarios/library"), settings)) {
        for (String protocol : BuiltInModels.names()) {
          InProcess.Done done = jvm.run("", underFaults(protocol));
          assertThat(done.exit()).as(done.output()).isZero();
          assertThat(done.output()).contains("\"fingerprint\"", "crash");
          results
              .computeIfAbsent(protocol, any -> new LinkedHashSet<>())
              .add(timeless(done.output()));
        }
      }
    }
    assertThat(results).allSatisfy((protocol, each) -> assertThat(each).as(protocol).hasSize(1));
  }

  private static List<String> underFaults(String protocol) {
    String server =
        Map.of("balancer", "s1", "kafka", "b1", "mqtt", "b1", "services", "h1", "stream", "t1")
            .getOrDefault(protocol, "n1");
    // Three-phase commit and the generals are safe only while messages arrive.
    String loss = Set.of("three-phase-commit", "generals").contains(protocol) ? "0%" : "2%";
    boolean isBatch = protocol.equals("mapreduce");
    return List.of(
        "run",
        protocol + "/" + SCENARIOS.getOrDefault(protocol, "calm"),
        "--set=duration=" + (isBatch ? "5m" : "3s"),
        "--set=measure.from=0s",
        "--set=workload.rate=" + (isBatch ? "null" : "20/s"),
        "--set=network.loss=" + loss,
        "--set=faults=[{ at: 1s, for: 1s, crash: { target: " + server + " } }]",
        "--set=checks=[" + protocol + "]",
        "--set=expect=pass",
        "--json",
        "--no-files");
  }

  private static String timeless(String json) {
    return json.replaceAll("\"wallMillis\"\\s*:\\s*[0-9.]+", "");
  }

  /** The JSON of a run without what may differ: how long it took on the wall. */
  private static String resultOf(String scenario, List<String> settings)
      throws IOException, InterruptedException {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(settings);
    command.addAll(
        List.of(
            "-cp",
            DIST.resolve("lib/faultline-cli.jar").toString(),
            "dev.faultline.cli.Main",
            "run",
            ROOT.resolve("scenarios/library/raft/" + scenario + ".yaml").toString(),
            "--set",
            "duration=3s",
            "--set",
            "faults=[]",
            "--set",
            "checks=[linearizable, raft]",
            "--json",
            "--no-files"));
    Path errors = Files.createTempFile("faultline", ".err");
    Process process = new ProcessBuilder(command).redirectError(errors.toFile()).start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    int exit = process.waitFor();
    assertThat(exit).as(() -> read(errors) + output).isZero();
    return timeless(output);
  }

  private static String read(Path file) {
    try {
      return Files.readString(file);
    } catch (IOException e) {
      return e.toString();
    }
  }
}
