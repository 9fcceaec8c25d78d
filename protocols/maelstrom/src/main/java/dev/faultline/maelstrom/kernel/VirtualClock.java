package dev.faultline.maelstrom.kernel;

import dev.faultline.maelstrom.linux.Errno;
import dev.faultline.maelstrom.linux.ErrnoException;
import dev.faultline.maelstrom.linux.Vdso;
import java.time.Duration;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The time of a node. It never goes back, and is ahead of the simulation while the node works or
 * lets a short wait pass.
 */
public final class VirtualClock {
  /** The deadline of a wait without a timeout. */
  public static final long NEVER = Long.MAX_VALUE;

  /** The uptime of the machine at time zero. Runtimes subtract from the monotonic clock. */
  private static final long UPTIME_NANOS = Duration.ofDays(30).toNanos();

  /** A longer timeout is a way to say "no timeout". */
  private static final long LONGEST_TIMEOUT_NANOS = Duration.ofDays(3650).toNanos();

  private long now = Long.MIN_VALUE;
  private long wallClockOffset;
  private long cpuNanos;

  /** The process whose vDSO has the current time. */
  private @Nullable TracedProcess published;

  /** The clocks that a program can read. */
  public enum Source {
    WALL,
    MONOTONIC,
    CPU;

    /** Returns the clock of a {@code clockid_t}. */
    public static Source of(int id) {
      return switch (id) {
        case 0, 5, 8, 11 -> WALL; // REALTIME, its COARSE and ALARM forms, and TAI
        case 1, 4, 6, 7, 9 -> MONOTONIC; // with RAW, COARSE, and both forms of BOOTTIME
        case 2, 3 -> CPU;
        default -> {
          if (id >= 0) {
            throw new ErrnoException(Errno.EINVAL);
          }
          yield CPU; // of a particular thread or process
        }
      };
    }
  }

  /** Returns the time on the clock of the simulated node. */
  public long now() {
    return now;
  }

  public long read(Source source) {
    return switch (source) {
      case WALL -> now + wallClockOffset;
      case MONOTONIC -> now + UPTIME_NANOS;
      case CPU -> cpuNanos;
    };
  }

  /** Returns the deadline of a timeout that starts now. */
  public long after(long nanos) {
    return nanos >= LONGEST_TIMEOUT_NANOS ? NEVER : now + nanos;
  }

  /** Returns the deadline at which a clock shows a reading, unless it is set before then. */
  public long when(Source source, long reading) {
    return after(Math.max(0, reading - Math.max(0, read(source))));
  }

  public long remaining(long deadline) {
    return deadline == NEVER ? LONGEST_TIMEOUT_NANOS : Math.max(0, deadline - now);
  }

  void synchronize(long nanoTime, long wallClockNanos) {
    advanceTo(nanoTime);
    wallClockOffset = wallClockNanos - nanoTime;
  }

  void advanceTo(long time) {
    now = Math.max(now, time);
    invalidatePublished();
  }

  /** Lets a thread read the time from its vDSO, and accounts for all the readings that it can. */
  void publish(TracedThread thread) {
    if (published != thread.process()) {
      long[] times = new long[Vdso.CLOCKS];
      Arrays.setAll(times, id -> Source.of(id) == Source.CPU ? 0 : read(Source.of(id)));
      Vdso.setClocks(thread.tracee().memory(), times);
      spend(Vdso.READINGS * Vdso.NANOS_PER_READING);
      published = thread.process();
    }
  }

  /** Notes that no vDSO has the current time. */
  void invalidatePublished() {
    published = null;
  }

  /** Accounts for work. */
  void spend(long nanos) {
    now += nanos;
    cpuNanos += nanos;
    invalidatePublished();
  }
}
