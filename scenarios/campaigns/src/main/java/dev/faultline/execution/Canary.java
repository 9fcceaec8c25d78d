package dev.faultline.execution;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/**
 * Runs some scenarios in a second JVM, with other settings, in reverse order, while the same
 * scenarios run here. What depends on the machine, or on what was run before, gives other
 * fingerprints there.
 */
public final class Canary implements AutoCloseable {
  private final SecondJvm second;
  private final int runs;

  private Canary(SecondJvm second, int runs) {
    this.second = second;
    this.runs = runs;
  }

  /**
   * Starts the second JVM.
   *
   * @param program the arguments that make this program run scenario files, in the order in which
   *     they follow, and print {@link #fingerprint} of each as a line
   * @param files in the order of the first JVM
   * @throws IOException when it cannot be started
   */
  public static Canary start(List<String> program, List<String> files) throws IOException {
    List<String> arguments = new ArrayList<>(program);
    arguments.addAll(files.reversed());
    return new Canary(SecondJvm.start(arguments), files.size());
  }

  /** The fingerprint of a run with everything that messages say, in text. */
  public static String fingerprint(Execution execution) {
    CompletedRun run = execution.run(RunRequest.withContents(), Progress.NONE);
    return Fingerprints.text(run.result().fingerprint());
  }

  /**
   * Waits for the fingerprints of the second JVM, in the order of the first.
   *
   * @throws IOException when it did not do its work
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
