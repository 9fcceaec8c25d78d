package dev.faultline.output.terminal;

import dev.faultline.check.Verdict;
import dev.faultline.comparison.GaugeTimePerWrite;
import dev.faultline.comparison.Measures;
import dev.faultline.comparison.Side;
import dev.faultline.execution.CompletedRun;
import dev.faultline.execution.FaultTime;
import dev.faultline.history.FaultObservations;
import dev.faultline.metrics.ErrorBudget;
import dev.faultline.metrics.Latency;
import dev.faultline.reports.page.Overview;
import dev.faultline.reports.problems.UncheckedProblems;
import dev.faultline.values.NumberFormats;
import dev.faultline.values.Rounding;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The table of {@code compare}, with one row of figures per run. */
public final class ComparisonTable {
  private static final String NONE = "-";
  private static final int WIDTH = 100;

  /** The maximum width with extra columns, such as gauges, or with a count of problems. */
  private static final int WIDTH_WITH_MORE = 120;

  private static final int GAP = 2;
  private static final String PER_OPERATION = "per op";
  private static final List<String> ABOVE =
      List.of("", "latency", "", "", "available", "longest", "messages", "syncs");
  private static final List<String> HEADINGS =
      List.of("", "p50", "p99", "max", "", "outage", PER_OPERATION, PER_OPERATION);

  private final TerminalStyle ink;
  private final List<Side> sides;
  private final List<List<String>> cells = new ArrayList<>();

  private ComparisonTable(TerminalStyle ink, List<Side> sides) {
    this.ink = ink;
    this.sides = sides;
  }

  public static String of(List<Side> sides, TerminalStyle ink) {
    ComparisonTable table = withAllColumns(sides, ink);
    boolean hasMore =
        table.cells.getFirst().size() > ABOVE.size() + 1
            || sides.stream().anyMatch(side -> !side.run().uncheckedProblems().isEmpty());
    return table.text(table.width() + GAP <= (hasMore ? WIDTH_WITH_MORE : WIDTH));
  }

  /** Adds the table with the limits of its figures, and without the columns that say least. */
  static void writeConcise(Rows rows, List<Side> sides, TerminalStyle ink) {
    ComparisonTable table = withAllColumns(sides, ink);
    table.removeColumns(column -> column.get(1).equals("max"));
    table.removeColumns(ComparisonTable::isBlank);
    table.addLimits();
    for (String cost : List.of("syncs", "messages")) {
      if (table.width() > Rows.WIDTH) {
        table.removeColumns(column -> column.getFirst().equals(cost));
      }
    }
    table.cells.removeIf(row -> row.stream().allMatch(String::isEmpty));
    table
        .text(table.width() <= Rows.WIDTH)
        .lines()
        .forEach(line -> rows.line(0, line.stripTrailing()));
    legend(sides).ifPresent(legend -> rows.line(GAP, ink.faint(legend)));
  }

  /**
   * Returns the table for a page, with all its columns.
   *
   * @param link makes the row of a side from its cells
   */
  public static Overview.Table forPage(
      List<Side> sides, BiFunction<Integer, List<String>, Overview.Row> link) {
    ComparisonTable table = withAllColumns(sides, TerminalStyle.PAGE);
    table.removeColumns(ComparisonTable::isBlank);
    table.addLimits();
    List<List<String>> cells = table.cells;
    List<String> headings =
        new ArrayList<>(
            IntStream.range(0, cells.getFirst().size())
                .mapToObj(i -> (cells.get(0).get(i) + " " + cells.get(1).get(i)).strip())
                .toList());
    headings.set(0, "run");
    headings.set(headings.size() - 1, "verdict");
    List<Overview.Row> rows = new ArrayList<>();
    Optional.of(cells.get(2))
        .filter(limits -> !limits.getFirst().isEmpty())
        .map(Overview.Row::of)
        .ifPresent(rows::add);
    IntStream.range(0, sides.size()).forEach(i -> rows.add(link.apply(i, cells.get(3 + i))));
    return new Overview.Table("Runs", headings, rows, legend(sides).stream().toList(), true);
  }

  private static boolean isBlank(List<String> column) {
    return column.stream().skip(2).allMatch(cell -> cell.equals(NONE) || cell.equals("0.0"));
  }

  private static Optional<String> legend(List<Side> sides) {
    List<String> parts = new ArrayList<>();
    if (sides.stream().anyMatch(side -> side.measures().availability().share() < 1)) {
      parts.add("latency is that of successful operations");
    }
    if (sides.stream().anyMatch(side -> side.longestOutage().isPartial())) {
      parts.add("an outage's % is the share of the load it hit");
    }
    return parts.isEmpty() ? Optional.empty() : Optional.of(String.join("; ", parts));
  }

  /** Removes columns of figures; the test is given the cells of one, from the top. */
  private void removeColumns(Predicate<List<String>> isLeftOut) {
    for (int i = cells.getFirst().size() - 2; i > 0; i--) {
      int column = i;
      if (isLeftOut.test(cells.stream().map(row -> row.get(column)).toList())) {
        cells.forEach(row -> row.remove(column));
      }
    }
  }

  private void addLimits() {
    List<String> row = new ArrayList<>(Collections.nCopies(cells.getFirst().size(), ""));
    for (GateLimit limit :
        GateLimit.common(sides.stream().map(side -> side.run().scenario()).toList())) {
      int column =
          limit.figure().equals(GateLimit.AVAILABILITY)
              ? cells.getFirst().indexOf("available")
              : cells.get(1).indexOf(limit.figure());
      if (column > 0) {
        row.set(0, "limit");
        row.set(column, limit.cell());
      }
    }
    cells.add(2, row);
  }

  private static ComparisonTable withAllColumns(List<Side> sides, TerminalStyle ink) {
    ComparisonTable table = new ComparisonTable(ink, sides);
    List<String> levels =
        sides.stream()
            .flatMap(side -> side.measures().levels().stream())
            .map(GaugeTimePerWrite::heading)
            .distinct()
            .toList();
    table.add(ABOVE, levels, "");
    table.add(HEADINGS, Collections.nCopies(levels.size(), PER_OPERATION), "");
    for (Side side : sides) {
      List<String> spent = levels.stream().map(level -> level(side.measures(), level)).toList();
      String work = side.doesDifferentWork() ? ", different work" : "";
      table.add(cells(side), spent, verdict(side.run()) + work);
    }
    if (sides.stream().anyMatch(side -> side.run().result().readings().isAboutLoad())) {
      table.addMeans();
    }
    if (sides.stream().anyMatch(side -> writesLost(side).orElse(0L) > 0)) {
      table.addColumn("writes", "lost", side -> writesLost(side).map(NumberFormats::count));
    }
    table.addColumn(
        "error",
        "budget",
        side ->
            ErrorBudget.of(side.run().result().ending())
                .flatMap(ErrorBudget::worst)
                .map(ErrorBudget.Usage::describe));
    for (String verb : FaultTime.verbs(sides.stream().flatMap(ComparisonTable::faultTimes))) {
      table.addColumn(
          "time to",
          verb,
          side ->
              Optional.of(
                  FaultTime.worst(verb, faultTimes(side)).describe(NumberFormats::duration)));
    }
    return table;
  }

  private static Stream<FaultTime> faultTimes(Side side) {
    return FaultTime.of(side.run().result()).stream();
  }

  private static Optional<Long> writesLost(Side side) {
    return side.run()
        .result()
        .readings()
        .symptoms()
        .writesLost()
        .map(FaultObservations.Counts::total);
  }

  /** Inserts a column before the verdicts, unless no run has its figure. */
  private void addColumn(String above, String heading, Function<Side, Optional<String>> cell) {
    List<Optional<String>> figures = sides.stream().map(cell).toList();
    if (figures.stream().allMatch(Optional::isEmpty)) {
      return;
    }
    int column = cells.getFirst().size() - 1;
    cells.get(0).add(column, above);
    cells.get(1).add(column, heading);
    for (int i = 0; i < sides.size(); i++) {
      cells.get(i + 2).add(column, figures.get(i).orElse(NONE));
    }
  }

  /** Inserts the mean as the first latency column. */
  private void addMeans() {
    cells.get(0).add(2, "");
    cells.get(1).add(1, "mean");
    for (int i = 0; i < sides.size(); i++) {
      cells.get(i + 2).add(1, duration(sides.get(i).measures().meanLatency()));
    }
  }

  private void add(List<String> usual, List<String> levels, String verdict) {
    cells.add(
        Stream.of(usual, levels, List.of(verdict))
            .flatMap(List::stream)
            .collect(Collectors.toCollection(ArrayList::new)));
  }

  private static List<String> cells(Side side) {
    Measures measures = side.measures();
    return List.of(
        side.name(),
        latency(measures, Latency::p50),
        latency(measures, Latency::p99),
        latency(measures, Latency::max),
        availability(measures),
        measures.longestOutage() == 0 ? NONE : side.longestOutage().describe(),
        number(measures.messagesPerOperation()),
        number(measures.syncsPerOperation()));
  }

  /** Formats a gauge as time per operation, or as a dash if no node reports it. */
  private static String level(Measures measures, String heading) {
    return measures.levels().stream()
        .filter(level -> level.heading().equals(heading))
        .flatMap(level -> level.nanosPerOperation().stream())
        .findFirst()
        .map(nanos -> nanos == 0 ? "0 s" : NumberFormats.duration(nanos))
        .orElse(NONE);
  }

  private static String latency(Measures measures, ToLongFunction<Latency> quantile) {
    return duration(measures.latency().map(quantile::applyAsLong));
  }

  /** Formats a duration, or a dash if nothing was measured. */
  static String duration(Optional<Long> nanos) {
    return nanos.map(NumberFormats::duration).orElse(NONE);
  }

  /** Formats the availability, or a dash if no operation was scheduled. */
  static String availability(Measures measures) {
    return measures.availability().due() == 0
        ? NONE
        : NumberFormats.percent(measures.availability().share(), Rounding.DOWN);
  }

  /** Formats a number with one decimal place. */
  static String number(Optional<Double> number) {
    return number.map(value -> String.format(Locale.ROOT, "%.1f", value)).orElse(NONE);
  }

  /** The verdict of a run, and whether it was expected. */
  static String verdict(CompletedRun run) {
    String word = run.result().verdict().name();
    if (!run.errors().isEmpty()) {
      return word + ", " + NumberFormats.count(run.errors().size(), "error");
    }
    if (run.result().verdict() == Verdict.PASS) {
      int problems = run.uncheckedProblems().all().size();
      return problems == 0 ? word : word + ", " + NumberFormats.count(problems, "problem");
    }
    return run.asExpected() ? word + ", as expected" : word;
  }

  private int[] widths() {
    int[] widths = new int[cells.getFirst().size()];
    for (List<String> row : cells) {
      for (int i = 0; i < row.size(); i++) {
        widths[i] = Math.max(widths[i], row.get(i).length());
      }
    }
    return widths;
  }

  private int width() {
    return IntStream.of(widths()).map(width -> width + GAP).sum();
  }

  /** Unless the names are {@code inline}, each gets a line of its own. */
  private String text(boolean inline) {
    int[] widths = widths();
    widths[0] = inline ? widths[0] : GAP;
    StringBuilder text = new StringBuilder();
    for (int i = 0; i < cells.size(); i++) {
      String name = cells.get(i).getFirst();
      if (!inline && !name.isEmpty()) {
        text.append(" ".repeat(GAP)).append(ink.legible(ink.strong(name))).append('\n');
      }
      text.append(line(i, widths, inline)).append('\n');
    }
    return text.toString();
  }

  private String line(int index, int[] widths, boolean inline) {
    List<String> row = cells.get(index);
    StringBuilder line = new StringBuilder(" ".repeat(GAP));
    String name = inline ? row.getFirst() : "";
    line.append(ink.strong(name)).append(" ".repeat(widths[0] - name.length()));
    for (int i = 1; i < row.size() - 1; i++) {
      line.append(" ".repeat(GAP + widths[i] - row.get(i).length())).append(row.get(i));
    }
    String last = row.getLast();
    line.append(last.isEmpty() ? "" : " ".repeat(GAP) + coloured(index, last));
    return ink.legible(line.toString());
  }

  private String coloured(int index, String verdict) {
    CompletedRun run = sides.get(index - (cells.size() - sides.size())).run();
    return coloured(run, verdict, ink);
  }

  /** Colours text according to a run's verdict and whether it was expected. */
  static String coloured(CompletedRun run, String word, TerminalStyle ink) {
    return coloured(run, run.uncheckedProblems(), word, ink);
  }

  static String coloured(
      CompletedRun run, UncheckedProblems problems, String word, TerminalStyle ink) {
    if (run.asExpected()) {
      return problems.isEmpty() ? ink.good(word) : ink.doubtful(word);
    }
    return run.result().verdict() == Verdict.UNDECIDED ? ink.doubtful(word) : ink.bad(word);
  }
}
