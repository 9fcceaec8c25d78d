package dev.faultline.maelstrom.supervisor;

import dev.faultline.simulation.external.ExternalProcessSupervisor;
import dev.faultline.simulation.external.FallbackHangTimeout;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;

/** Passes the hang timeout of a command or test to the runs that wait for a node's process. */
public final class HangTimeouts implements ExternalProcessSupervisor {
  private static final AtomicReference<FallbackHangTimeout> FALLBACK =
      new AtomicReference<>(FallbackHangTimeout.INITIAL);

  /** The timeout of each thread that waits, by its id. */
  private static final Map<Long, Duration> WAITING = new ConcurrentHashMap<>();

  @Override
  public boolean takeOver(long threadId, Duration hangTimeout) {
    FALLBACK.updateAndGet(before -> before.after(hangTimeout));
    return WAITING.replace(threadId, hangTimeout) != null;
  }

  static void beginWait() {
    WAITING.put(Thread.currentThread().threadId(), FALLBACK.get().duration());
  }

  static Duration current() {
    return WAITING.getOrDefault(Thread.currentThread().threadId(), FALLBACK.get().duration());
  }

  static void endWait() {
    WAITING.remove(Thread.currentThread().threadId());
  }
}
