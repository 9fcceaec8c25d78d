package dev.faultline.cli.record;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Recognizes results in a folder without checksums, as releases up to 1.0.0 wrote them. Charts,
 * pages and traces are known by their names and their first and last bytes. JSON results were
 * written before those, so one that is newer has been edited. Copying resets these times, so files
 * that people edit are only compared with their replacement. In doubt a file is the user's.
 */
final class EarlierReleaseFiles {
  private static final String CHART =
      "(latency|availability|servers|figures|partitions|consumers|sweep|distribution|goodput|curves"
          + "|comparison|comparison-figures)";

  /** Files that were written last, by name, with a pattern for their {@link #ends}. */
  private static final List<Format> WRITTEN_LAST =
      List.of(
          new Format(CHART + "\\.png", "\u0089PNG.*IEND...."),
          new Format(CHART + "\\.svg", "<\\?xml[^>]*>\\s*<svg color-interpolation=.*</svg>\\s*"),
          new Format(
              "report\\.html",
              "<!doctype html>\n<html lang=\"en\">\n<head>\n.*</script>\n</body>\n</html>\n"),
          new Format("(history|trace)\\.jsonl|traces\\.otlp\\.json", "(\\{\".*\\}\\s*)?"),
          new Format("part\\.json", "\\{\\s*\"plan\".*\\}\n"),
          new Format(
              "checkpoints\\.txt", "(stops-at-violation|keeps-going)(.* \\p{XDigit}{16})?\\s*"));

  private static final Pattern WRITTEN_FIRST = Pattern.compile("(result|comparison|sweep)\\.json");

  private static final Pattern EDITABLE =
      Pattern.compile(
          "(scenario|passing|minimal|found|generated)\\.yaml|sweep\\.(csv|md)|failure\\.txt");

  /** What two releases, or two installations, write differently for the same result. */
  private static final Pattern INCIDENTAL =
      Pattern.compile(
          String.join(
              "|",
              "^semantics: \\d+\n",
              "(?<=^recorded: \\{ )version: [\\w.+-]+, fingerprint: \\p{XDigit}+",
              "(?<=^  version: |^  \"version\": \"| faultline )\\d+\\.\\d+\\.\\d+[\\w.+-]*",
              "(?<=\"wallMillis\": )\\d+",
              "(?<=^# Run it: |^# Shrink further: |^    )\\S*faultline(?= )"),
          Pattern.MULTILINE);

  /** Larger files are not compared. */
  private static final long MAX_COMPARED_BYTES = 64L << 20;

  /** The folders of a comparison's runs. */
  private static final Pattern COMPARED_RUN = Pattern.compile("\\d+-.+");

  /** No command takes longer from its first file to its last. */
  private static final Duration MAX_WRITING = Duration.ofMinutes(2);

  /** Copying a folder writes its files in any order, within about this time. */
  private static final Duration COPYING = Duration.ofSeconds(1);

  private static final int END_BYTES = 512;

  private record Format(Pattern name, Pattern ends) {
    Format(String name, String ends) {
      this(Pattern.compile(name), Pattern.compile(ends, Pattern.DOTALL));
    }
  }

  private EarlierReleaseFiles() {}

  /** Returns whether commands give this name to a result. */
  static boolean hasKnownName(Path entry) {
    String name = String.valueOf(entry.getFileName());
    return WRITTEN_FIRST.matcher(name).matches()
        || EDITABLE.matcher(name).matches()
        || WRITTEN_LAST.stream().anyMatch(format -> format.name().matcher(name).matches());
  }

  /** Returns the unedited results in a folder, and its subfolders of results. */
  static List<Path> uneditedIn(Path folder) throws IOException {
    List<Path> unedited = new ArrayList<>();
    Map<Path, Instant> written = new LinkedHashMap<>();
    for (Path entry : FilePaths.entries(folder)) {
      if (Files.isRegularFile(entry, LinkOption.NOFOLLOW_LINKS) && hasKnownName(entry)) {
        written.put(entry, Files.getLastModifiedTime(entry).toInstant());
      } else if (isSubfolderOfResults(entry) || isLog(entry)) {
        unedited.add(entry);
      }
    }
    Instant end = Instant.MIN;
    for (Map.Entry<Path, Instant> file : written.entrySet()) {
      if (file.getValue().isBefore(Collections.min(written.values()).plus(MAX_WRITING))
          && hasKnownEnds(file.getKey())) {
        unedited.add(file.getKey());
        end = Collections.max(List.of(end, file.getValue()));
      }
    }
    for (Map.Entry<Path, Instant> file : written.entrySet()) {
      if (WRITTEN_FIRST.matcher(String.valueOf(file.getKey().getFileName())).matches()
          && !file.getValue().isAfter(end.plus(COPYING))) {
        unedited.add(file.getKey());
      }
    }
    return unedited;
  }

  /** Returns whether this is a file, not a link, with this text apart from {@link #INCIDENTAL}. */
  static boolean isEquivalent(Path file, String text) {
    return comparable(file).equals(Optional.of(INCIDENTAL.matcher(text).replaceAll("")));
  }

  /** Like {@link #isEquivalent(Path, String)}, for a result and the file that has replaced it. */
  static boolean isEquivalent(Path file, Path replacement) {
    return hasKnownName(file)
        && comparable(file)
            .filter(text -> comparable(replacement).equals(Optional.of(text)))
            .isPresent();
  }

  private static Optional<String> comparable(Path file) {
    try {
      return Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)
              && Files.size(file) <= MAX_COMPARED_BYTES
          ? Optional.of(INCIDENTAL.matcher(Files.readString(file)).replaceAll(""))
          : Optional.empty();
    } catch (IOException noText) {
      return Optional.empty();
    }
  }

  private static boolean isSubfolderOfResults(Path entry) {
    return Files.isDirectory(entry, LinkOption.NOFOLLOW_LINKS)
        && (entry.endsWith(NodeLogFileWriter.FOLDER)
            || (COMPARED_RUN.matcher(String.valueOf(entry.getFileName())).matches()
                && Files.exists(entry.resolveSibling(ComparisonFolder.COMPARISON))
                && Files.exists(entry.resolve(RunFolder.RESULT))));
  }

  private static boolean isLog(Path entry) throws IOException {
    return FilePaths.parent(entry).endsWith(NodeLogFileWriter.FOLDER)
        && entry.toString().endsWith(".log")
        && Files.isRegularFile(entry, LinkOption.NOFOLLOW_LINKS)
        && FilePaths.hasOnly(entry, NodeLogFileWriter::isLine);
  }

  private static boolean hasKnownEnds(Path file) throws IOException {
    for (Format format : WRITTEN_LAST) {
      if (format.name().matcher(String.valueOf(file.getFileName())).matches()) {
        return format.ends().matcher(ends(file)).matches();
      }
    }
    return false;
  }

  /** Returns the first and the last bytes of a file, or all of a short one, as characters. */
  private static String ends(Path file) throws IOException {
    try (RandomAccessFile in = new RandomAccessFile(file.toFile(), "r")) {
      byte[] bytes = new byte[(int) Math.min(in.length(), 2 * END_BYTES)];
      int first = bytes.length / 2;
      in.readFully(bytes, 0, first);
      in.seek(in.length() - (bytes.length - first));
      in.readFully(bytes, first, bytes.length - first);
      return new String(bytes, StandardCharsets.ISO_8859_1);
    }
  }
}
