package dev.faultline.reality;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;

/** Measures nginx and the simulator, and writes both into the page on calibration. */
public final class RealityBenchmark {
  private static final String HEADING = "## Real nginx\n";

  private static final String SECTION =
      """

      `src-test/benchmark reality` writes this section. It starts nginx, here %s on %d cores, with one worker, no retries and mock servers on
      loopback, and gives it and the simulator the same 30 s of requests: Poisson arrivals, exponential work of 10 ms, 40 %% load, one worker
      in each of five servers. The slow server takes twice as long. A killed one is down for 12 s, and each of the rolling restart is killed for 2 s.
      Three of ten servers are killed for 16 s, with `max_fails=3 fail_timeout=2s`; the other stories have no passive checks.

      Each cell is nginx, measured once on an otherwise idle machine, and then the simulator, the mean of five seeds. The row of the slow
      server is the mean of five such runs, each with another slow server, because under round robin the p99 depends on which fifth of the
      requests it gets (141 to 209 ms by Lindley's recursion). The target is the failed share within 2 points, and p50 and p99 of the
      successes within 15 %%.

      | story | method | failed | p50, ms | p99, ms | target |
      |---|---|--:|--:|--:|---|
      %s
      The methods are ranked best first: by failed share if nginx's shares differ by more than a point, and otherwise by p99.
      Methods whose p99 are a millisecond or two apart can come in either order.

      | story | nginx | simulator |
      |---|---|---|
      %s
      """;

  private record Row(Method method, Figures real, Figures simulated) {}

  private RealityBenchmark() {}

  /** Takes the page, and a folder for nginx's files. */
  public static void main(String[] arguments)
      throws IOException, InterruptedException, ExecutionException {
    Path folder = Path.of(arguments[1]).toAbsolutePath();
    Story first = Story.all().getFirst();
    // Lets the JVM compile the mocks and the load generator.
    RealRun.of(first, first.requests().subList(0, 1_500), Method.ROUND_ROBIN, folder);
    StringBuilder figures = new StringBuilder();
    StringBuilder rankings = new StringBuilder();
    for (Story story : Story.all()) {
      List<Row> rows = meanOfRounds(story, folder);
      rows.forEach(row -> figures.append(line(story, row)));
      rankings.append(
          "| %s | %s | %s |\n"
              .formatted(story.name(), ranking(rows, Row::real), ranking(rows, Row::simulated)));
    }
    String section =
        HEADING
            + SECTION.formatted(
                Nginx.version(), Runtime.getRuntime().availableProcessors(), figures, rankings);
    Path page = Path.of(arguments[0]);
    String text = Files.readString(page);
    Files.writeString(page, text.replace(sectionOf(text), section));
    System.out.print(section);
  }

  /** The part of the page that this benchmark writes. */
  private static String sectionOf(String page) {
    int from = page.indexOf(HEADING);
    return page.substring(from, page.indexOf("\n## ", from) + 1);
  }

  private static List<Row> meanOfRounds(Story story, Path folder)
      throws InterruptedException, ExecutionException {
    List<Row> all = new ArrayList<>();
    for (Story round : story.rounds()) {
      all.addAll(measure(round, folder));
    }
    List<Row> means = new ArrayList<>();
    for (Method method : Method.values()) {
      List<Row> rounds = all.stream().filter(row -> row.method() == method).toList();
      means.add(
          new Row(
              method,
              Figures.mean(rounds.stream().map(Row::real).toList()),
              Figures.mean(rounds.stream().map(Row::simulated).toList())));
    }
    return means;
  }

  /** The methods run side by side, so that a disturbance of the machine meets them all. */
  private static List<Row> measure(Story story, Path folder)
      throws InterruptedException, ExecutionException {
    List<Future<Figures>> real = new ArrayList<>();
    try (ExecutorService threads = Executors.newCachedThreadPool()) {
      for (Method method : Method.values()) {
        real.add(
            threads.submit(
                () -> RealRun.of(story, story.requests(), method, folder.resolve(method.policy))));
      }
    }
    List<Row> rows = new ArrayList<>();
    for (Method method : Method.values()) {
      rows.add(new Row(method, real.get(rows.size()).get(), SimulatedRun.of(story, method)));
    }
    return rows;
  }

  private static String line(Story story, Row row) {
    return String.format(
        Locale.ROOT,
        "| %s | %s | %.1f %% · %.1f %% | %.1f · %.1f | %.0f · %.0f | %s |\n",
        story.name(),
        row.method().title,
        row.real().failedPercent(),
        row.simulated().failedPercent(),
        row.real().p50Millis(),
        row.simulated().p50Millis(),
        row.real().p99Millis(),
        row.simulated().p99Millis(),
        row.simulated().isCloseTo(row.real()) ? "met" : "**missed**");
  }

  private static String ranking(List<Row> rows, Function<Row, Figures> side) {
    var failed = rows.stream().mapToDouble(row -> row.real().failedPercent()).summaryStatistics();
    ToDoubleFunction<Figures> figure =
        failed.getMax() - failed.getMin() > 1 ? Figures::failedPercent : Figures::p99Millis;
    return rows.stream()
        .sorted(Comparator.comparingDouble(row -> figure.applyAsDouble(side.apply(row))))
        .map(row -> row.method().title)
        .collect(Collectors.joining(", "));
  }
}
