package dev.faultline.output.record;

import dev.faultline.execution.Checkpoint;
import dev.faultline.execution.CompletedRun;
import dev.faultline.execution.FingerprintFormat;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * The contents of {@code checkpoints.txt}, by which a replay locates its first difference. The
 * first line says whether the run continued after violations. Each further line is a checkpoint:
 * virtual nanoseconds, the number of events so far, and their fingerprint.
 */
public record CheckpointFile(boolean keepGoing, List<Checkpoint> checkpoints) {
  private static final String STOPS = "stops-at-violation";
  private static final String KEEPS_GOING = "keeps-going";

  public CheckpointFile {
    checkpoints = List.copyOf(checkpoints);
  }

  static void write(Path file, CompletedRun run) throws IOException {
    List<String> lines = new ArrayList<>();
    lines.add(run.keepGoing() ? KEEPS_GOING : STOPS);
    for (Checkpoint each : run.checkpoints()) {
      lines.add(
          each.time() + " " + each.events() + " " + FingerprintFormat.text(each.fingerprint()));
    }
    Files.write(file, lines, StandardCharsets.US_ASCII);
  }

  /** Reads the file, or throws if it is missing or malformed. */
  public static CheckpointFile read(Path file) throws IOException {
    List<String> lines = RecordedRun.lines(file);
    try {
      List<Checkpoint> checkpoints = new ArrayList<>();
      for (String line : lines.subList(1, lines.size())) {
        String[] parts = line.split(" ", -1);
        checkpoints.add(
            new Checkpoint(
                Long.parseLong(parts[0]),
                Long.parseLong(parts[1]),
                FingerprintFormat.parse(parts[2])));
      }
      return new CheckpointFile(keptGoing(lines.getFirst()), checkpoints);
    } catch (RuntimeException e) {
      throw new IOException(file + " is damaged: expected a list of checkpoints", e);
    }
  }

  private static boolean keptGoing(String line) {
    return switch (line) {
      case KEEPS_GOING -> true;
      case STOPS -> false;
      default -> throw new IllegalArgumentException(line);
    };
  }
}
