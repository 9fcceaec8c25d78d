package dev.faultline.cli.record;

import dev.faultline.execution.Checkpoint;
import dev.faultline.execution.CompletedRun;
import dev.faultline.execution.Fingerprints;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Writes and reads {@code checkpoints.txt}: whether the run continued after violations, then a line
 * for each checkpoint with its virtual time in nanoseconds, the number of events so far and their
 * fingerprint. A replay compares them to say where it first differed.
 *
 * @param keepGoing whether the run continued after violations
 * @param checkpoints in order
 */
public record CheckpointFile(boolean keepGoing, List<Checkpoint> checkpoints) {
  private static final String STOPS = "stops-at-violation";
  private static final String GOES_ON = "keeps-going";

  public CheckpointFile {
    checkpoints = List.copyOf(checkpoints);
  }

  static void write(Path file, CompletedRun run) throws IOException {
    List<String> lines = new ArrayList<>();
    lines.add(run.keepGoing() ? GOES_ON : STOPS);
    for (Checkpoint each : run.checkpoints()) {
      lines.add(each.time() + " " + each.events() + " " + Fingerprints.text(each.fingerprint()));
    }
    Files.write(file, lines, StandardCharsets.US_ASCII);
  }

  /**
   * Reads the file.
   *
   * @throws IOException when it is missing or malformed
   */
  public static CheckpointFile read(Path file) throws IOException {
    List<String> lines = RecordedRun.lines(file);
    try {
      List<Checkpoint> checkpoints = new ArrayList<>();
      for (String line : lines.subList(1, lines.size())) {
        String[] parts = line.split(" ", -1);
        checkpoints.add(
            new Checkpoint(
                Long.parseLong(parts[0]), Long.parseLong(parts[1]), Fingerprints.parse(parts[2])));
      }
      return new CheckpointFile(keptGoing(lines.getFirst()), checkpoints);
    } catch (RuntimeException e) {
      throw new IOException(file + " is not a list of checkpoints", e);
    }
  }

  private static boolean keptGoing(String line) {
    return switch (line) {
      case GOES_ON -> true;
      case STOPS -> false;
      default -> throw new IllegalArgumentException(line);
    };
  }
}
