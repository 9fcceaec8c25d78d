package dev.faultline.output.terminal;

import dev.faultline.campaign.ProgressMonitor;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import me.tongfei.progressbar.ProgressBar;
import me.tongfei.progressbar.ProgressBarBuilder;
import me.tongfei.progressbar.ProgressBarStyle;
import org.jspecify.annotations.Nullable;

/** A progress bar that appears when something takes over two seconds, and is then cleared. */
public final class DelayedProgressBar implements ProgressMonitor.Task {
  static final long DELAY_NANOS = TimeUnit.SECONDS.toNanos(2);
  private static final int STEPS = 1000;
  private static final int UPDATE_MILLIS = 150;

  private final String task;
  private final TerminalStyle ink;
  private final boolean shown;
  private final long began = System.nanoTime();
  private @Nullable ProgressBar bar;

  /** Creates a bar that is shown only if {@code interactive}, meaning stderr is a terminal. */
  public DelayedProgressBar(String task, TerminalStyle ink, boolean interactive) {
    this.task = task;
    this.ink = ink;
    this.shown = interactive;
  }

  @Override
  public void at(double share) {
    long elapsed = System.nanoTime() - began;
    if (!shown || elapsed < DELAY_NANOS) {
      return;
    }
    long step = (long) (share * STEPS);
    if (bar == null) {
      bar = start(step, Duration.ofNanos(elapsed));
    }
    bar.stepTo(step);
  }

  private ProgressBar start(long step, Duration elapsed) {
    return new ProgressBarBuilder()
        .setTaskName(task)
        .setInitialMax(STEPS)
        .startsFrom(step, elapsed)
        .setStyle(ink.unicode() ? ProgressBarStyle.UNICODE_BLOCK : ProgressBarStyle.ASCII)
        .setUpdateIntervalMillis(UPDATE_MILLIS)
        .clearDisplayOnFinish()
        .setConsumer(ProgressBarRenderer.ofProcess())
        .setUnit(" %", STEPS / 100)
        .build();
  }

  @Override
  public void close() {
    if (bar != null) {
      ProgressBarRenderer.erase(bar);
      bar = null;
    }
  }
}
