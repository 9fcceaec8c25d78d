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
import java.util.regex.Pattern;

/**
 * Recognizes results in a folder without checksums, as releases up to 1.0.0 wrote them. Charts,
 * pages and traces are known by their names and their first and last bytes. Scenarios and tables
 * were written before those, so one that is newer has been edited. In doubt a file is the user's.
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
              "checkpoints\\.txt", "(stops-at-violation|keeps-going)(.* \\p{XDigit}{16})?\\s*"),
          new Format("sweep\\.md", "# [^\n]*\n\n[^\n]* faultline .*(\\)|\\||```)\n"));

  private static final Pattern WRITTEN_FIRST =
      Pattern.compile(
          "(scenario|passing|minimal|found|generated)\\.yaml|(result|comparison|sweep)\\.json"
              + "|sweep\\.csv|failure\\.txt");

  /** The folders of a comparison's runs. */
  private static final Pattern COMPARED_RUN = Pattern.compile("\\d+-.+");

  /** No command takes longer from its first file to its last. */
  private static final Duration MAX_WRITING = Duration.ofMinutes(2);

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
        || WRITTEN_LAST.stream().anyMatch(format -> format.name().matcher(name).matches());
  }

  /** Returns the unedited results in a folder, and its subfolders of results. */
  static List<Path> uneditedIn(Path folder) throws IOException {
    List<Path> unedited = new ArrayList<>();
    Map<Path, Instant> written = new LinkedHashMap<>();
    for (Path entry : OutputFiles.entries(folder)) {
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
          && !file.getValue().isAfter(end)) {
        unedited.add(file.getKey());
      }
    }
    return unedited;
  }

  private static boolean isSubfolderOfResults(Path entry) {
    return Files.isDirectory(entry, LinkOption.NOFOLLOW_LINKS)
        && (entry.endsWith(NodeLogFileWriter.FOLDER)
            || (COMPARED_RUN.matcher(String.valueOf(entry.getFileName())).matches()
                && Files.exists(entry.resolveSibling(ComparisonFolder.COMPARISON))
                && Files.exists(entry.resolve(RunFolder.RESULT))));
  }

  private static boolean isLog(Path entry) throws IOException {
    return OutputFiles.parent(entry).endsWith(NodeLogFileWriter.FOLDER)
        && entry.toString().endsWith(".log")
        && Files.isRegularFile(entry, LinkOption.NOFOLLOW_LINKS)
        && OutputFiles.hasOnly(entry, NodeLogFileWriter::isLine);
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
