package dev.faultline.output.terminal;

import dev.faultline.explore.search.SearchLimits;
import dev.faultline.explore.search.SearchListener;
import dev.faultline.values.NumberFormats;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import me.tongfei.progressbar.ProgressBar;
import me.tongfei.progressbar.ProgressBarBuilder;
import org.jspecify.annotations.Nullable;

/**
 * Shows the progress of an exhaustive search: one updating line on a terminal, and otherwise a line
 * from time to time. The number of states is unknown in advance, so the bar shows how near the
 * search is to its nearest limit.
 */
public final class SearchProgress implements SearchListener, AutoCloseable {
  private static final int UPDATE_MILLIS = 150;
  private static final int BAR = 10;

  private final SearchLimits limits;
  private final TerminalStyle ink;
  private final BooleanSupplier cancelled;
  private final Optional<PeriodicStatusPrinter> lines;
  private final long began = System.nanoTime();
  private volatile State latest = new State(0, 0, 0);
  private @Nullable ProgressBar bar;
  private boolean isClosed;

  record State(long states, int depth, long bytes) {}

  /**
   * @param pipe receives the lines; empty if stderr is a terminal
   */
  public SearchProgress(
      SearchLimits limits,
      TerminalStyle ink,
      Optional<Consumer<String>> pipe,
      BooleanSupplier cancelled) {
    this.limits = limits;
    this.ink = ink;
    this.cancelled = cancelled;
    this.lines =
        pipe.map(out ->
            new PeriodicStatusPrinter(
                out, RunProgressReporter.FIRST_DELAY, () -> String.join(", ", parts(latest))));
  }

  @Override
  public synchronized void progress(long states, int depth, long bytes) {
    latest = new State(states, depth, bytes);
    if (lines.isEmpty()
        && !isClosed
        && bar == null
        && System.nanoTime() - began > DelayedProgressBar.DELAY_NANOS) {
      bar =
          new ProgressBarBuilder()
              .setRenderer((progress, width) -> line(latest, System.nanoTime() - began, width))
              .setUpdateIntervalMillis(UPDATE_MILLIS)
              .continuousUpdate()
              .clearDisplayOnFinish()
              .setConsumer(ProgressBarRenderer.ofProcess())
              .build();
    }
  }

  @Override
  public boolean isCancelled() {
    return cancelled.getAsBoolean();
  }

  private static List<String> parts(State state) {
    return List.of(
        NumberFormats.count(state.states(), "state"),
        "depth " + state.depth(),
        NumberFormats.count(state.bytes() / 1_000_000) + " MB");
  }

  /** Renders the line, without its last parts if the terminal is narrow. */
  String line(State state, long elapsed, int width) {
    double ofMemory = (double) state.bytes() / limits.bytes();
    double ofStates = (double) state.states() / limits.states();
    double ofTime = limits.time().map(time -> (double) elapsed / time.toNanos()).orElse(0.0);
    double share = Math.max(ofMemory, Math.max(ofStates, ofTime));
    String limit = share == ofMemory ? "memory" : share == ofStates ? "state" : "time";
    int full = (int) (BAR * Math.min(1, share));
    String separator = ink.unicode() ? " · " : " | ";
    String line =
        String.join(separator, parts(state))
            + separator
            + (ink.unicode() ? "█" : "#").repeat(full)
            + (ink.unicode() ? "░" : ".").repeat(BAR - full)
            + " "
            + (int) (100 * Math.min(1, share))
            + " % of the "
            + limit
            + " limit";
    while (line.length() >= width && line.contains(separator)) {
      line = line.substring(0, line.lastIndexOf(separator));
    }
    return line;
  }

  @Override
  public synchronized void close() {
    isClosed = true;
    lines.ifPresent(PeriodicStatusPrinter::close);
    if (bar != null) {
      ProgressBarRenderer.erase(bar);
    }
  }
}
