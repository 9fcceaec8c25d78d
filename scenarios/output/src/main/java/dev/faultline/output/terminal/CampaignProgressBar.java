package dev.faultline.output.terminal;

import dev.faultline.campaign.CampaignSettings;
import dev.faultline.campaign.SeedCounts;
import dev.faultline.values.NumberFormats;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import me.tongfei.progressbar.ProgressBar;
import me.tongfei.progressbar.ProgressBarBuilder;
import org.jspecify.annotations.Nullable;

/** A campaign's progress bar. It appears on a terminal after two seconds, until it is closed. */
public final class CampaignProgressBar implements AutoCloseable {
  private static final int UPDATE_MILLIS = 150;
  private static final int BAR = 20;
  private static final int ROOM_FOR_BAR = 72;

  private final TerminalStyle ink;
  private final boolean shown;
  private final long goal;
  private final Optional<Duration> time;
  private final long began = System.nanoTime();
  private volatile State latest = new State(0, 0, 0, 0);
  private @Nullable ProgressBar bar;

  /** The counts of finished seeds, failed seeds and distinct failure signatures so far. */
  record State(long seeds, long failed, int groups, long simulatedNanos) {}

  /** Creates a bar that is shown only if {@code interactive}, meaning stderr is a terminal. */
  public CampaignProgressBar(CampaignSettings settings, TerminalStyle ink, boolean interactive) {
    this.ink = ink;
    this.shown = interactive;
    this.goal = settings.seeds().count();
    this.time = settings.time();
  }

  /** Updates the bar after a seed has finished. */
  public void at(SeedCounts counts, int groups, long simulatedNanos) {
    latest = new State(counts.total(), counts.failed(), groups, simulatedNanos);
    if (shown && bar == null && System.nanoTime() - began > DelayedProgressBar.DELAY_NANOS) {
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

  /** Returns the counts so far, for a line of text. */
  public String describeCounts() {
    State state = latest;
    return NumberFormats.count(state.seeds(), "seed") + ", " + failures(state);
  }

  /** Renders the bar, dropping the least important parts if the terminal is narrow. */
  String line(State state, long elapsed, int width) {
    OptionalLong left = left(state, elapsed);
    List<String> parts = new ArrayList<>();
    parts.add(NumberFormats.count(state.seeds(), "seed"));
    parts.add(failures(state));
    left.ifPresent(nanos -> parts.add(NumberFormats.span(nanos) + " left"));
    if (state.seeds() > 0) {
      parts.add(NumberFormats.rate(state.seeds() / (elapsed / 1e9)));
    }
    parts.add(NumberFormats.span(state.simulatedNanos()) + " simulated");
    StringBuilder line = new StringBuilder(left.isEmpty() ? "" : done(elapsed, left, width));
    for (String part : parts) {
      String next = line.isEmpty() ? part : (ink.unicode() ? " · " : " | ") + part;
      if (line.length() + next.length() < width) {
        line.append(next);
      }
    }
    return line.toString();
  }

  /** Formats the percentage done, with a bar if there is room. */
  private String done(long elapsed, OptionalLong left, int width) {
    double share = elapsed / (double) Math.max(1, elapsed + left.getAsLong());
    String percent = Math.round(Math.floor(100 * share)) + " %";
    if (width < ROOM_FOR_BAR) {
      return percent;
    }
    int full = (int) (BAR * share);
    String done = (ink.unicode() ? "█" : "#").repeat(full);
    return done + (ink.unicode() ? "░" : ".").repeat(BAR - full) + " " + percent;
  }

  private static String failures(State state) {
    if (state.failed() == 0) {
      return "no failure";
    }
    return NumberFormats.count(state.failed(), "failure")
        + (state.groups() > 1 ? " of " + state.groups() + " kinds" : "");
  }

  /** Estimates the nanoseconds until all seeds have run or the time limit is reached. */
  private OptionalLong left(State state, long elapsed) {
    long seeds =
        state.seeds() == 0 || goal == Long.MAX_VALUE
            ? Long.MAX_VALUE
            : (long) ((double) elapsed / state.seeds() * (goal - state.seeds()));
    long clock = time.map(limit -> Math.max(0, limit.toNanos() - elapsed)).orElse(Long.MAX_VALUE);
    long nanos = Math.min(seeds, clock);
    return nanos == Long.MAX_VALUE ? OptionalLong.empty() : OptionalLong.of(nanos);
  }

  /** Erases the bar. The next update draws it again. */
  @Override
  public void close() {
    if (bar != null) {
      ProgressBarRenderer.erase(bar);
      bar = null;
    }
  }
}
