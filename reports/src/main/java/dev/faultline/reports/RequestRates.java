package dev.faultline.reports;

import dev.faultline.history.OperationSummary;
import dev.faultline.metrics.Availability;
import dev.faultline.metrics.Windows;
import dev.faultline.reports.plot.ChartStyle;
import dev.faultline.reports.plot.StepRenderer.SeriesStyle;
import dev.faultline.simulation.RunResult;
import dev.faultline.work.Period;
import dev.faultline.work.ServerLoad;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.function.IntToLongFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Request rates: offered load, attempts and goodput per second, for each window of a run's fault
 * phase. It holds no reference to the run.
 *
 * @param window the window length, in virtual nanoseconds
 * @param until the end of the last window
 * @param offered operations, by their scheduled time
 * @param attempts requests that reached servers, including retries and hedges; empty if no server
 *     has workers
 * @param goodput successful operations, by their completion time
 */
public record RequestRates(
    long window,
    long until,
    List<Double> offered,
    List<Double> attempts,
    List<Double> goodput,
    List<OperationSummary.Span> faults) {
  /** At most one in this many time windows may have an attempt rate above the top of the axis. */
  private static final int WINDOWS_PER_CLIPPED_PEAK = 30;

  /** The three plotted request rates, in drawing order from back to front. */
  public enum Line {
    ATTEMPTS,
    OFFERED,
    GOODPUT;

    public String label() {
      return this == ATTEMPTS ? "attempts at servers" : name().toLowerCase(Locale.ROOT);
    }

    public SeriesStyle style() {
      return switch (this) {
        case ATTEMPTS -> new SeriesStyle(ChartStyle.GAUGE_LINE, 1.6f, false);
        case OFFERED -> new SeriesStyle(ChartStyle.BLACK, 1.1f, false);
        case GOODPUT -> new SeriesStyle(ChartStyle.GREEN, 1.6f, true);
      };
    }
  }

  /** Returns the request rates of a run, in the time windows that the run was configured with. */
  public static RequestRates of(RunResult result) {
    Period period = result.readings().period();
    ChartTimeWindows timeline = timeline(period.window(), result.measured());
    List<Availability.Counts> counts = timeline.counts(result);
    List<ServerLoad> servers = result.readings().servers();
    IntToLongFunction arrived =
        i -> servers.stream().mapToLong(server -> server.overTime().get(i).arrived()).sum();
    return new RequestRates(
        period.window(),
        result.measured(),
        rates(timeline, i -> counts.get(i).due()),
        servers.isEmpty() ? List.of() : rates(timeline, arrived),
        rates(timeline, i -> counts.get(i).completed()),
        result.faults().stream()
            .filter(fault -> fault.skipped().isEmpty())
            .map(fault ->
                new OperationSummary.Span(fault.from(), Math.min(fault.spent(), result.measured())))
            .toList());
  }

  private static ChartTimeWindows timeline(long window, long until) {
    return new ChartTimeWindows(new Windows(window, (int) Math.ceilDiv(until, window)), until);
  }

  public ChartTimeWindows timeline() {
    return timeline(window, until);
  }

  private static List<Double> rates(ChartTimeWindows timeline, IntToLongFunction count) {
    return IntStream.range(0, timeline.windows().count())
        .mapToObj(i -> LoadMeasure.rate(count, i, timeline.windows().length(), timeline.until()))
        .toList();
  }

  public List<Double> values(Line line) {
    return switch (line) {
      case ATTEMPTS -> attempts;
      case OFFERED -> offered;
      case GOODPUT -> goodput;
    };
  }

  /**
   * Returns the axis maximum. It ignores brief peaks of attempts, such as the burst that a server
   * receives after a pause, because they would flatten the rest.
   */
  public double height() {
    double lasting =
        attempts.stream()
            .sorted(Comparator.reverseOrder())
            .skip(attempts.size() / WINDOWS_PER_CLIPPED_PEAK)
            .findFirst()
            .orElse(0.0);
    return Stream.concat(offered.stream(), goodput.stream()).reduce(lasting, Math::max);
  }
}
