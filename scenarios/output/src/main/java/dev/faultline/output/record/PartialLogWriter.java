package dev.faultline.output.record;

import dev.faultline.recording.NodeLog;
import dev.faultline.values.NodeId;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/**
 * Writes the logs of a run line by line, so that they outlast a command that is killed. They lie
 * beside the run's folder, which only ever has a complete result.
 */
public final class PartialLogWriter implements Consumer<NodeLog.Line> {
  private static final Pattern LOG =
      Pattern.compile(".*(?<!\\.kept|\\.kept-\\d{1,9})\\.log(\\.1)?");

  private final Path folder;
  private final OutputFiles files;
  private final Consumer<IOException> onError;
  private final Map<NodeId, Long> sizes = new HashMap<>();
  private boolean hasFailed;

  /** Creates a writer that reports its first error and then stops, so that the run goes on. */
  public PartialLogWriter(RunFolder run, Consumer<IOException> onError) {
    this(run, "-partial-logs", onError);
  }

  /** Writes to the folder whose name is that of the run's folder with this suffix. */
  public PartialLogWriter(RunFolder run, String suffix, Consumer<IOException> onError) {
    this.folder = run.path().resolveSibling(run.path().getFileName() + suffix);
    this.files = run.files();
    this.onError = onError;
    delete();
  }

  public Path folder() {
    return folder;
  }

  @Override
  public void accept(NodeLog.Line line) {
    try {
      if (!hasFailed) {
        append(line);
      }
    } catch (IOException e) {
      hasFailed = true;
      onError.accept(e);
    }
  }

  /** A file that has reached the size of a complete log is rotated once. */
  private void append(NodeLog.Line line) throws IOException {
    Path file = folder.resolve(line.node() + ".log");
    long size = sizes.getOrDefault(line.node(), 0L);
    if (size == 0) {
      Files.createDirectories(folder);
    } else if (size > NodeLog.MAX_CHARACTERS) {
      Files.move(file, folder.resolve(line.node() + ".log.1"), StandardCopyOption.REPLACE_EXISTING);
      size = 0;
    }
    byte[] bytes = NodeLogFileWriter.format(line).getBytes(StandardCharsets.UTF_8);
    Files.write(file, bytes, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    sizes.put(line.node(), size + bytes.length);
  }

  /** Removes the logs, once the run's folder has the complete ones. */
  public void delete() {
    try {
      for (Path file : FilePaths.entries(folder)) {
        if (LOG.matcher(file.toString()).matches() && Files.isRegularFile(file)) {
          files.removeAppended(file, NodeLogFileWriter::isLine);
        }
      }
      if (Files.isDirectory(folder, LinkOption.NOFOLLOW_LINKS)) {
        Files.delete(folder);
      }
    } catch (IOException | UncheckedIOException ignored) {
      // There is no folder, or it has the user's files, or those of a command with the same seed.
    }
  }
}
