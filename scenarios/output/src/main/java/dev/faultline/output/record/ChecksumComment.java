package dev.faultline.output.record;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/**
 * The last line of a file that stands alone: a comment with the checksum of the lines before it.
 */
public enum ChecksumComment {
  /** People edit scenarios, so one without a checksum is never taken for unedited. */
  SCENARIO("scenario", "# ", ""),
  JUNIT_XML("JUnit report", "<!-- ", " -->"),
  JAVA_ARGUMENTS("argument file", "# ", "");

  private static final String LABEL = "Faultline's checksum of the lines above: ";

  /** Larger files are not read, since Faultline writes none. */
  private static final long MAX_BYTES = 256L << 20;

  private final String description;
  private final String opening;
  private final String closing;

  ChecksumComment(String description, String opening, String closing) {
    this.description = description;
    this.opening = opening;
    this.closing = closing;
  }

  String description() {
    return description;
  }

  /** The {@code java} command reads an argument file in the encoding of the system's file names. */
  Charset charset() {
    return this == JAVA_ARGUMENTS
        ? Charset.forName(System.getProperty("sun.jnu.encoding"), StandardCharsets.UTF_8)
        : StandardCharsets.UTF_8;
  }

  String appendedTo(String text) throws IOException {
    String lines = text.endsWith("\n") ? text : text + "\n";
    String checksum = FolderChecksums.checksum(new ByteArrayInputStream(lines.getBytes(charset())));
    return lines + opening + LABEL + checksum + closing + "\n";
  }

  /** Returns whether Faultline wrote the file as one of this kind, and nobody edited it. */
  boolean isUnedited(Path file) throws IOException {
    String text = read(file);
    int comment = text.lastIndexOf(opening + LABEL);
    if (comment >= 0 && appendedTo(text.substring(0, comment)).equals(text)) {
      return true;
    }
    // The minimal scenario of a campaign has its checksum in its folder.
    return this == SCENARIO
        && file.endsWith("minimal.yaml")
        && FolderChecksums.of(FilePaths.parent(file)).isUnedited(file);
  }

  private String read(Path file) throws IOException {
    try {
      return Files.size(file) > MAX_BYTES ? "" : new String(Files.readAllBytes(file), charset());
    } catch (NoSuchFileException removedByAnotherCommand) {
      return "";
    }
  }
}
