package dev.faultline.maelstrom.syscall;

import dev.faultline.maelstrom.kernel.Call;
import dev.faultline.maelstrom.kernel.VirtualClock;
import dev.faultline.maelstrom.linux.Errno;
import dev.faultline.maelstrom.linux.ErrnoException;
import java.nio.ByteBuffer;

/** The layouts of a time in a program's memory: seconds and a fraction. */
enum TimeStructs {
  TIMESPEC(1),
  TIMEVAL(1000);

  static final int BYTES = 2 * Long.BYTES;
  static final long NANOS_PER_SECOND = 1_000_000_000;

  private final long unitNanos;

  TimeStructs(long unitNanos) {
    this.unitNanos = unitNanos;
  }

  /** Returns nanoseconds, or the largest long if they do not fit. */
  long read(Call call, long address) {
    ByteBuffer time = call.memory().read(address, BYTES);
    long seconds = time.getLong(0);
    long fraction = time.getLong(Long.BYTES);
    if (seconds < 0 || fraction < 0 || fraction >= NANOS_PER_SECOND) {
      throw new ErrnoException(Errno.EINVAL);
    }
    return seconds >= Long.MAX_VALUE / NANOS_PER_SECOND - unitNanos
        ? Long.MAX_VALUE
        : seconds * NANOS_PER_SECOND + fraction * unitNanos;
  }

  /** Writes a time, unless the address is null. */
  void write(Call call, long address, long nanos) {
    if (address != 0) {
      call.memory()
          .writeLongs(address, nanos / NANOS_PER_SECOND, nanos % NANOS_PER_SECOND / unitNanos);
    }
  }

  /** Returns the deadline of a relative timeout, which is null for none. */
  long deadline(Call call, long address, VirtualClock clock) {
    return address == 0 ? VirtualClock.NEVER : clock.after(read(call, address));
  }
}
