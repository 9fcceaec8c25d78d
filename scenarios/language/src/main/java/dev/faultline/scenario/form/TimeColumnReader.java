package dev.faultline.scenario.form;

import dev.faultline.random.Distribution;
import dev.faultline.scenario.datafile.AggregateRowDetector;
import dev.faultline.scenario.datafile.DataFileRow;
import dev.faultline.scenario.datafile.DataFileTable;
import dev.faultline.scenario.datafile.DataFileText;
import dev.faultline.scenario.datafile.NumberParser;
import dev.faultline.scenario.datafile.TimeColumnKind;
import dev.faultline.scenario.tree.WordListFormatter;
import dev.faultline.values.Durations;
import dev.faultline.values.NumberFormats;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Reads one column of a data file with a row for each request: arrivals, or durations. */
final class TimeColumnReader {
  private static final int MEBIBYTES = 128;

  /** The maximum number of arrival times or durations that fit into a recording. */
  private static final int MAX_TIMES = 1_000_000;

  /** The number of durations that fit into a scenario file, such as a stored failure. */
  private static final int QUANTILES = 50_000;

  /** A file above this size is parsed only once, and its durations are reduced to quantiles. */
  private static final int LARGE = 1 << 20;

  /** Arrival times above these nanoseconds are Unix timestamps, since no run lasts as long. */
  private static final long TIMESTAMPS_FROM = Duration.ofDays(3650).toNanos();

  private static final long HALF_A_DAY = Duration.ofHours(12).toNanos();
  private static final Pattern TOTAL = Pattern.compile("(?i)((grand )?totals?|sum|average|mean):?");

  /** The times in ascending order, with a note on how they were read and any warnings. */
  record Result(List<Duration> times, String note, List<String> warnings) {}

  private final DataFileOptions options;
  private final TimeColumnKind kind;
  private final DataFileText text;
  private final DataFileTable table;
  private final ColumnSelection selection;
  private final NumberParser numbers;
  private final TimeCellParser cells;
  private final AggregateRowDetector aggregates;
  private final List<String> details = new ArrayList<>();
  private long[] nanos = new long[64];
  private int count;
  private int rows;
  private int comments;
  private int failed;
  private @Nullable DataFileRow last;
  private long min = Long.MAX_VALUE;
  private long max = Long.MIN_VALUE;
  private boolean unordered;

  private TimeColumnReader(Path file, DataFileOptions options, TimeColumnKind kind)
      throws IOException {
    this.options = options;
    this.kind = kind;
    this.text = new DataFileText(() -> Files.newInputStream(file), MEBIBYTES);
    options.column().map(Codecs.TEXT::read).ifPresent(text::requireComparable);
    options.where().forEach((column, values) -> values.forEach(text::requireComparable));
    this.table = DataFileTable.of(text);
    this.selection = ColumnSelection.of(table, options, kind);
    this.numbers = new NumberParser(options.decimal(), table.separator());
    this.cells = new TimeCellParser(kind, selection, numbers);
    this.aggregates = new AggregateRowDetector(table.headings());
  }

  static List<Duration> read(DataFileOptions options, TimeColumnKind kind) {
    Result result = options.read(MEBIBYTES, file -> cached(file, options, kind));
    options.report(result.note(), result.warnings());
    return result.times();
  }

  private static Result cached(Path file, DataFileOptions options, TimeColumnKind kind)
      throws IOException {
    long size = Files.size(file);
    Optional<DataFileCache> files = options.value().files();
    if (size <= LARGE || files.isEmpty()) {
      return new TimeColumnReader(file, options, kind).parse();
    }
    List<?> key = List.of(file, size, Files.getLastModifiedTime(file), kind, options.cacheKey());
    Result result = files.get().parsed().get(key);
    if (result == null) {
      result = new TimeColumnReader(file, options, kind).parse();
      files.get().parsed().put(key, result);
    }
    return result;
  }

  private Result parse() throws IOException {
    table.read(this::scan);
    table.read(this::add);
    if (count == 0 && failed > 0) {
      throw new IllegalArgumentException(
          "expected the durations of successful requests, but all have failed; to use those, add "
              + selection.failed().optionToKeep(selection.columns()));
    }
    if (count == 0) {
      throw new IllegalArgumentException(
          rows == 0
              ? "expected at least one time, got none"
              : selection.filter().unmatched().stream()
                  .findFirst()
                  .orElse("no row matches the condition: " + selection.filter().description()));
    }
    if (last != null && TOTAL.matcher(last.cell(0)).matches()) {
      throw last.error(
          "expected a row for each request, got the summary row '" + last.cell(0) + "'; remove it");
    }
    Arrays.sort(nanos, 0, count);
    List<Duration> times = kind == TimeColumnKind.ARRIVALS ? arrivals() : durations();
    return new Result(times, note(), warnings());
  }

  /** Scans a row for the decimal separator, and returns whether to continue. */
  private boolean scan(DataFileRow row) {
    String cell = selection.cell(row);
    return row.isComment(selection.column()) || (!cell.contains(":") && numbers.scan(cell));
  }

  private boolean add(DataFileRow row) {
    if (row.isComment(selection.column())) {
      comments++;
      return true;
    }
    rows++;
    // An extra cell may be half of a number with a comma, and would shift the other cells.
    if (row.cells().size() > selection.columns().count()) {
      throw new IllegalArgumentException(
          "expected at most "
              + selection.columns().count()
              + " cells, got "
              + row.cells().size()
              + "; a cell that contains the separator needs quotes");
    }
    if (!selection.filter().accepts(row)) {
      return true;
    }
    if (selection.failed().include(row)) {
      failed++;
      return true;
    }
    aggregates.requireOneRequest(row.cells());
    if (count == MAX_TIMES) {
      throw new IllegalArgumentException("expected at most one million values, got more");
    }
    String cell = selection.cell(row);
    long time = cells.nanos(cell);
    unordered |= time < max;
    min = Math.min(min, time);
    max = Math.max(max, time);
    requireInRange(cell);
    nanos = count == nanos.length ? Arrays.copyOf(nanos, 2 * count) : nanos;
    nanos[count++] = time;
    last = row;
    return true;
  }

  private long origin() {
    return kind == TimeColumnKind.ARRIVALS && min > TIMESTAMPS_FROM ? min : 0;
  }

  private void requireInRange(String cell) {
    if (min < 0 || max - origin() > Distribution.MAX_NANOS) {
      throw new IllegalArgumentException(
          (kind == TimeColumnKind.ARRIVALS
                  ? "expected a time within 1000h of the start"
                  : "expected a duration of at most 1000h")
              + ", got '"
              + cell
              + "' in "
              + selection.columnName()
              + ", read "
              + cells.description());
    }
    if (cells.lackDates() && max - min > HALF_A_DAY) {
      throw new IllegalArgumentException(
          "expected a date with '" + cell + "', because the times may pass midnight");
    }
  }

  private List<Duration> arrivals() {
    long origin = origin();
    if (origin > 0) {
      details.add("counted from the earliest");
    }
    if (unordered) {
      details.add("sorted");
    }
    details.add("the last at " + Durations.format(max - origin));
    return Arrays.stream(nanos, 0, count).mapToObj(at -> Duration.ofNanos(at - origin)).toList();
  }

  private List<Duration> durations() {
    details.add("median " + Durations.format(nanos[(count - 1) / 2]));
    int kept = text.length() > LARGE ? Math.min(count, QUANTILES) : count;
    if (kept < count) {
      details.add("reduced to " + kept + " quantiles");
    }
    return IntStream.range(0, kept)
        .mapToObj(i -> Duration.ofNanos(nanos[(int) ((2L * i + 1) * count / (2L * kept))]))
        .toList();
  }

  private List<String> warnings() {
    List<String> warnings = new ArrayList<>();
    if (!selection.alternatives().isEmpty()) {
      warnings.add(
          selection.columnName()
              + " is read, not "
              + WordListFormatter.either(
                  selection.alternatives().stream().map(selection.columns()::name).toList())
              + "; to choose, add the key 'column' beside 'file'");
    }
    if (options.unit().isPresent() && !cells.hadPlainNumbers()) {
      warnings.add("'unit' has no effect, because the column has no numbers without a unit");
    }
    numbers.ambiguity().ifPresent(warnings::add);
    warnings.addAll(selection.filter().unmatched());
    return List.copyOf(warnings);
  }

  private String note() {
    List<String> parts = new ArrayList<>();
    parts.add(selection.columnName() + " " + cells.description());
    if (!selection.filter().isEmpty()) {
      parts.add("of " + rows + " rows those where " + selection.filter().description());
    }
    if (failed > 0) {
      parts.add(
          NumberFormats.count(failed, "failed request")
              + " left out (to keep them, add "
              + selection.failed().optionToKeep(selection.columns())
              + ")");
    }
    if (numbers.hasDecimalCommas()) {
      parts.add("decimal commas");
    }

    int skipped = comments + table.titles().size();
    if (skipped > 0) {
      parts.add(NumberFormats.count(skipped, "line") + " of titles or comments skipped");
    }
    parts.addAll(details);
    return count
        + " "
        + (count == 1 ? kind.plural().replaceFirst("s$", "") : kind.plural())
        + " from "
        + options.name()
        + selection.tool().map(tool -> " (" + tool + ")").orElse("")
        + ": "
        + String.join(", ", parts);
  }
}
