package dev.faultline.output.terminal;

import dev.faultline.servicelevel.PhaseFigures;
import dev.faultline.servicelevel.ServiceLevels;
import dev.faultline.values.NumberFormats;
import dev.faultline.values.Rounding;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Optional;

/** Gives availability and p50 by the region of the clients, if the regions differ in them. */
final class ClientRegionFormatter {
  private static final int SHOWN = 6;
  private static final double NOTABLE_RATIO = 1.5;
  private static final long NOTABLE_DIFFERENCE = 1_000_000;

  /** The median of fewer operations can differ that much by chance. */
  private static final int MIN_SAMPLE = 20;

  private record Region(String name, PhaseFigures figures) {
    double share() {
      return figures.availability().orElseThrow();
    }

    Optional<Long> p50() {
      return figures.percentile(50);
    }
  }

  private ClientRegionFormatter() {}

  /** Returns an item for each region, the worst first; none if they are alike. */
  static List<String> of(ServiceLevels levels, long warmUp, double availability) {
    List<Region> regions =
        levels.clientRegions().stream()
            .map(name ->
                new Region(
                    name, PhaseFigures.of(levels, Optional.of(name), warmUp, Long.MAX_VALUE)))
            .filter(region -> region.figures().availability().isPresent())
            .toList();
    boolean showsShare =
        regions.stream()
            .anyMatch(region ->
                AvailabilityPrinter.differs(
                    region.share(),
                    region.figures().succeeded() + region.figures().lost(),
                    availability));
    boolean showsLatency = differInLatency(regions);
    if (!showsShare && !showsLatency) {
      return List.of();
    }
    List<String> items = new ArrayList<>();
    regions.stream()
        .sorted(
            Comparator.comparingDouble((Region region) -> showsShare ? region.share() : 0)
                .thenComparingLong(region -> -region.p50().orElse(0L)))
        .limit(SHOWN)
        .forEach(region -> items.add(item(region, showsShare)));
    if (regions.size() > SHOWN) {
      items.add(NumberFormats.count(regions.size() - SHOWN) + " more");
    }
    return items;
  }

  private static boolean differInLatency(List<Region> regions) {
    LongSummaryStatistics medians =
        regions.stream()
            .filter(region -> region.figures().latencies().count() >= MIN_SAMPLE)
            .mapToLong(region -> region.p50().orElseThrow())
            .summaryStatistics();
    return medians.getCount() > 1
        && (double) medians.getMax() >= NOTABLE_RATIO * (double) medians.getMin()
        && medians.getMax() - medians.getMin() >= NOTABLE_DIFFERENCE;
  }

  private static String item(Region region, boolean showsShare) {
    List<String> figures = new ArrayList<>();
    if (showsShare || region.p50().isEmpty()) {
      figures.add(NumberFormats.percent(region.share(), Rounding.DOWN) + " ok");
    }
    region.p50().ifPresent(nanos -> figures.add("p50 " + NumberFormats.duration(nanos)));
    return region.name() + ": " + String.join(", ", figures);
  }
}
