package dev.faultline.cli.record;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.regex.Pattern;

/**
 * The last line of a file that stands alone: a comment with the checksum of the lines before it.
 * Releases up to 1.0.0 wrote none, so their files are recognized by their form.
 */
public enum ChecksumComment {
  /** People edit scenarios, so one without a checksum is never taken for unedited. */
  SCENARIO("scenario", "# ", "", "(?s)# .*\n# Run it: .*\nfound:.*"),

  JUNIT_XML(
      "JUnit report",
      "<!-- ",
      " -->",
      "<testsuites/>\\s*|(?s)(?!.*<!--)<\\?xml version=\"1.0\" encoding=\"UTF-8\"\\?>\n<testsuites>\n"
          + "(  <testsuite name=\"[^\"]*\" tests=\"\\d+\" failures=\"\\d+\" errors=\"\\d+\""
          + " skipped=\"\\d+\" time=\"[\\d.]+\">\n.*)?</testsuites>\n"),

  JAVA_ARGUMENTS("argument file", "# ", "", "(?s)[^#]*-cp\n[^\n]*\ndev\\.faultline\\.cli\\.Main\n");

  private static final String LABEL = "Faultline's checksum of the lines above: ";

  /** Larger files are not read, since Faultline writes none. */
  private static final long MAX_BYTES = 256L << 20;

  private final String description;
  private final String opening;
  private final String closing;
  private final String earlierForm;

  ChecksumComment(String description, String opening, String closing, String earlierForm) {
    this.description = description;
    this.opening = opening;
    this.closing = closing;
    this.earlierForm = earlierForm;
  }

  String description() {
    return description;
  }

  String appendedTo(String text) throws IOException {
    String lines = text.endsWith("\n") ? text : text + "\n";
    String checksum =
        FolderChecksums.checksum(new ByteArrayInputStream(lines.getBytes(StandardCharsets.UTF_8)));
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
    return Pattern.matches(earlierForm, text)
        && (this != SCENARIO || FolderChecksums.of(FilePaths.parent(file)).isUnedited(file));
  }

  /** Returns whether the file has the form that an earlier release gave to one of this kind. */
  boolean isOfEarlierRelease(Path file) throws IOException {
    String text = read(file);
    return !text.contains(LABEL) && Pattern.matches(earlierForm, text);
  }

  private static String read(Path file) throws IOException {
    try {
      return Files.size(file) > MAX_BYTES
          ? ""
          : new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
    } catch (NoSuchFileException removedByAnotherCommand) {
      return "";
    }
  }
}
