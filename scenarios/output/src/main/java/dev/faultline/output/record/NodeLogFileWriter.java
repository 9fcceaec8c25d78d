package dev.faultline.output.record;

import dev.faultline.recording.NodeLog;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/** Writes the log of each node to {@code logs/NODE.log}, with virtual timestamps. */
public final class NodeLogFileWriter {
  public static final String FOLDER = "logs";

  private static final Pattern LINE =
      Pattern.compile(" *\\d+\\.\\d{6} \\S+ [*|] |\\* earlier lines omitted: ");

  private NodeLogFileWriter() {}

  /** Writes logs into the folder of a run; without logs, nothing is created. */
  public static void write(Path run, List<NodeLog> logs) throws IOException {
    if (!logs.isEmpty()) {
      fill(Files.createDirectories(run.resolve(FOLDER)), logs);
    }
  }

  /** Like {@link #write}, for a folder of results that is already in its place. */
  public static void addTo(Path results, List<NodeLog> logs, OutputFiles files) throws IOException {
    if (!logs.isEmpty()) {
      files.writeSubfolder(results.resolve(FOLDER), fresh -> fill(fresh, logs));
    }
  }

  private static void fill(Path folder, List<NodeLog> logs) throws IOException {
    for (NodeLog log : logs) {
      Path file = folder.resolve(log.node() + ".log");
      // Unlike Files.newBufferedWriter, this replaces half of a surrogate pair instead of failing.
      try (Writer out =
          new BufferedWriter(
              new OutputStreamWriter(Files.newOutputStream(file), StandardCharsets.UTF_8))) {
        if (log.dropped() > 0) {
          out.write(omission(log) + "\n");
        }
        for (NodeLog.Line line : log.lines()) {
          out.write(format(line));
        }
      }
    }
  }

  /** With the node's name in each line, {@code sort -s -n} merges the files. */
  static String format(NodeLog.Line line) {
    return String.format(
        Locale.ROOT,
        "%11.6f %s %s\n",
        TimeUnit.NANOSECONDS.toMicros(line.time()) / 1e6,
        line.node(),
        line.signed());
  }

  /** Returns whether a line begins like those of a log. */
  static boolean isLine(String line) {
    return LINE.matcher(line).lookingAt();
  }

  private static String omission(NodeLog log) {
    return String.format(
        Locale.ROOT,
        "* earlier lines omitted: %,d; a log keeps its last %,d lines and %,d characters",
        log.dropped(),
        NodeLog.MAX_LINES,
        NodeLog.MAX_CHARACTERS);
  }
}
