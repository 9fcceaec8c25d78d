package dev.faultline.execution;

import dev.faultline.scenario.SecretVariables;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * A determinism check. It runs scenarios in a second JVM, with other JVM settings and in reverse
 * order, while they also run in this one. If a run depends on the machine or on earlier runs, the
 * fingerprints of the two JVMs differ.
 */
public final class SecondJvmCheck implements AutoCloseable {
  /** A sample of generated runs is usually done before the C2 compiler would pay off. */
  private static final String ONLY_C1 = "-XX:TieredStopAtLevel=1";

  /**
   * The options with which the second JVM shares the class cache of this one. The cache has none of
   * the user's classes, and is valid only with the boot class path of its making.
   */
  private static final List<String> CLASS_CACHE_OPTIONS =
      List.of("-XX:AOTCache=", "-XX:SharedArchiveFile=", "-Xbootclasspath/a:");

  private final DeterminismCheckJvm second;
  private final int runs;

  private SecondJvmCheck(DeterminismCheckJvm second, int runs) {
    this.second = second;
    this.runs = runs;
  }

  /**
   * Starts a second JVM that runs the files in reverse order, with the secrets that they refer to.
   */
  public static SecondJvmCheck start(
      List<String> program, List<String> files, SecretVariables secrets) throws IOException {
    List<String> arguments = new ArrayList<>(program);
    arguments.addAll(files.reversed());
    return new SecondJvmCheck(
        DeterminismCheckJvm.start(jvmOptions(), arguments, secrets), files.size());
  }

  private static List<String> jvmOptions() {
    Stream<String> classCache =
        ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
            .filter(option -> CLASS_CACHE_OPTIONS.stream().anyMatch(option::startsWith));
    return Stream.concat(Stream.of(ONLY_C1), classCache).toList();
  }

  /** Runs the scenario, and returns its fingerprint, including message contents, as text. */
  public static String fingerprint(Execution execution) {
    CompletedRun run = execution.run(RunRequest.withContents(), Progress.NONE);
    return FingerprintFormat.text(run.result().fingerprint());
  }

  /**
   * Waits for the second JVM, and returns its fingerprints in the order in which the scenario files
   * were given.
   *
   * @throws IOException if the second JVM failed
   */
  public List<String> fingerprints(Progress progress) throws IOException {
    List<String> fingerprints = new ArrayList<>();
    BufferedReader lines =
        new BufferedReader(new InputStreamReader(second.output(), StandardCharsets.UTF_8));
    for (String line = lines.readLine(); line != null; line = lines.readLine()) {
      fingerprints.add(line);
      progress.at((double) fingerprints.size() / runs);
    }
    second.requireSuccess();
    return fingerprints.reversed();
  }

  @Override
  public void close() throws IOException {
    second.close();
  }
}
