package dev.faultline.comparison;

import dev.faultline.comparison.RankedFigure.Sample;
import dev.faultline.reports.plot.SeedSpread;
import dev.faultline.scenario.tree.WordListFormatter;
import dev.faultline.values.NumberFormats;
import dev.faultline.values.Rounding;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * A difference between systems that seeds alone do not explain: each of those ahead is better in
 * the figure than each of those behind.
 *
 * @param coversAll whether every system is ahead or behind
 */
public record Lead<T>(RankedFigure figure, List<T> ahead, List<T> behind, boolean coversAll) {
  private static final int MAX_NAMES = 3;
  private static final double NOTABLE_P50_RATIO = 2;

  /** The p99 of one system varies more than fourfold between seeds; see {@link RankedFigure}. */
  private static final double NOTABLE_P99_RATIO = 5;

  /** Returns the lead in the most important figure that has one. */
  public static <T> Optional<Lead<T>> among(List<T> systems, Function<T, List<Sample>> samples) {
    List<Entry<T>> entries =
        systems.stream().map(system -> new Entry<>(system, samples.apply(system))).toList();
    if (entries.size() < 2 || entries.stream().anyMatch(entry -> entry.seeds().isEmpty())) {
      return Optional.empty();
    }
    return Stream.of(RankedFigure.values())
        .flatMap(figure -> in(figure, entries).stream())
        .findFirst();
  }

  /**
   * Returns what follows "no clear winner" if there is no lead. It states a large difference in
   * availability that seeds may explain, or else the largest in latency, so that the sentence does
   * not suggest equal figures.
   */
  public static <T> String noWinnerDetail(List<T> systems, Function<T, List<Sample>> samples) {
    List<List<Sample>> measured =
        systems.stream().map(samples).filter(seeds -> !seeds.isEmpty()).toList();
    DoubleSummaryStatistics shares =
        measured.stream().mapToDouble(Lead::availability).summaryStatistics();
    if (shares.getMax() - shares.getMin() > RankedFigure.LARGE_LOST_SHARE) {
      return ", although availability ranges from "
          + NumberFormats.percent(shares.getMin(), Rounding.DOWN)
          + " to "
          + NumberFormats.percent(shares.getMax(), Rounding.DOWN);
    }
    String detail = " in availability or latency";
    double largest = 0;
    for (RankedFigure figure : List.of(RankedFigure.P50, RankedFigure.P99)) {
      DoubleSummaryStatistics nanos =
          measured.stream().mapToDouble(figure::cost).filter(Double::isFinite).summaryStatistics();
      double notable = figure == RankedFigure.P50 ? NOTABLE_P50_RATIO : NOTABLE_P99_RATIO;
      if (nanos.getMax() > Math.max(notable, largest) * nanos.getMin()) {
        largest = nanos.getMax() / nanos.getMin();
        detail =
            ", although "
                + figure.name().toLowerCase(Locale.ROOT)
                + " ranges from "
                + NumberFormats.duration(Math.round(nanos.getMin()))
                + " to "
                + NumberFormats.duration(Math.round(nanos.getMax()));
      }
    }
    return detail;
  }

  /** One minus the lost share could round down to another figure than the tables show. */
  private static double availability(List<Sample> seeds) {
    return SeedSpread.aroundMean(
            seeds.stream().mapToDouble(seed -> (double) seed.succeeded() / (double) seed.due()))
        .middle();
  }

  private record Entry<T>(T system, List<Sample> seeds) {}

  private static <T> Optional<Lead<T>> in(RankedFigure figure, List<Entry<T>> entries) {
    List<Entry<T>> sorted =
        entries.stream()
            .sorted(Comparator.comparingDouble(entry -> figure.cost(entry.seeds())))
            .toList();
    int size = sorted.size();
    for (int split = 1; split < size; split++) {
      if (separates(figure, sorted.subList(0, split).reversed(), sorted.subList(split, size))) {
        return Optional.of(of(figure, sorted.subList(0, split), sorted.subList(split, size), true));
      }
    }
    // The ends of a gradual series can differ although no two neighbours do.
    // Here one pair suffices, so the limits grow with the number of pairs.
    List<Entry<T>> best = sorted.subList(0, 1);
    long pairs = (long) size * (size - 1) / 2;
    List<Entry<T>> behind =
        sorted.stream()
            .filter(entry -> figure.separates(best.getFirst().seeds(), entry.seeds(), pairs))
            .toList();
    return behind.isEmpty() ? Optional.empty() : Optional.of(of(figure, best, behind, false));
  }

  private static <T> boolean separates(
      RankedFigure figure, List<Entry<T>> ahead, List<Entry<T>> behind) {
    return ahead.stream()
        .allMatch(
            one -> behind.stream().allMatch(other -> figure.separates(one.seeds(), other.seeds())));
  }

  private static <T> Lead<T> of(
      RankedFigure figure, List<Entry<T>> ahead, List<Entry<T>> behind, boolean coversAll) {
    return new Lead<>(
        figure,
        ahead.stream().map(Entry::system).toList(),
        behind.stream().map(Entry::system).toList(),
        coversAll);
  }

  /** Returns a clause such as {@code p2c has a lower p99 than the others}. */
  public String describe(Function<T, String> name) {
    return names(ahead.stream().map(name).toList())
        + (ahead.size() == 1 ? " has " : " have ")
        + figure.advantage()
        + " than "
        + (coversAll && behind.size() > 1
            ? "the others"
            : names(behind.stream().map(name).toList()));
  }

  /** Joins the first names, and counts the others: {@code a, b and 3 others}. */
  public static String names(List<String> names) {
    List<String> shown = new ArrayList<>(names);
    if (names.size() > MAX_NAMES) {
      shown.subList(MAX_NAMES - 1, names.size()).clear();
      shown.add(NumberFormats.count(names.size() - shown.size(), "other"));
    }
    return WordListFormatter.all(shown);
  }
}
