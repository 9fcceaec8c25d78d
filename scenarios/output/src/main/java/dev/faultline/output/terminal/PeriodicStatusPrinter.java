package dev.faultline.output.terminal;

import dev.faultline.campaign.ProgressMonitor;
import java.time.Duration;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Prints the status of slow work from time to time, in lines, which a pipe shows too. */
public final class PeriodicStatusPrinter implements ProgressMonitor.Task {

  /** The intervals grow up to this, so that long work does not fill the log of a CI job. */
  private static final Duration MAX_INTERVAL = Duration.ofMinutes(1);

  private final Consumer<String> out;
  private final Supplier<String> status;
  private final long originNanos;
  private final Thread timer;
  private boolean isClosed;

  /** Prints first after a delay; {@code out} and {@code status} are called on another thread. */
  public PeriodicStatusPrinter(Consumer<String> out, Duration delay, Supplier<String> status) {
    this(out, delay, status, System.nanoTime());
  }

  /** Prints times since this {@link System#nanoTime}, which the phases of one job share. */
  public PeriodicStatusPrinter(
      Consumer<String> out, Duration delay, Supplier<String> status, long originNanos) {
    this.originNanos = originNanos;
    this.out = out;
    this.status = status;
    this.timer = Thread.ofPlatform().name("progress").daemon().unstarted(() -> printAfter(delay));
    timer.start();
  }

  private void printAfter(Duration delay) {
    long began = System.nanoTime();
    try {
      Thread.sleep(delay);
      while (true) {
        print();
        long third = Duration.ofNanos(System.nanoTime() - began).toMillis() / 3;
        Thread.sleep(Math.min(MAX_INTERVAL.toMillis(), Math.max(delay.toMillis(), third)));
      }
    } catch (InterruptedException ignored) {
      // The work has ended.
    }
  }

  private synchronized void print() {
    if (!isClosed) {
      Duration elapsed = Duration.ofNanos(System.nanoTime() - originNanos);
      out.accept("after " + elapsed.toSeconds() + " s: " + status.get());
    }
  }

  /** Ignores the share: the status says how far the work is. */
  @Override
  public void at(double share) {}

  @Override
  public synchronized void close() {
    isClosed = true;
    timer.interrupt();
  }
}
