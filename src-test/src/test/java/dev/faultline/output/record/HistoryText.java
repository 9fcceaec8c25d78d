package dev.faultline.output.record;

import dev.faultline.execution.CompletedRun;
import dev.faultline.scenario.Protocols;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Writes {@code history.jsonl} without the other files of a run, which take far longer. It is in
 * this package because {@link HistoryFileWriter} is not public.
 */
public final class HistoryText {
  private HistoryText() {}

  /** Writes the file into a folder, and reads it back. */
  public static List<String> lines(CompletedRun run, Protocols protocols, Path folder) {
    Path file = folder.resolve(RunFolder.HISTORY);
    try {
      HistoryFileWriter.write(file, run.result(), protocols.service(run.scenario()).orElseThrow());
      return Files.readAllLines(file);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
