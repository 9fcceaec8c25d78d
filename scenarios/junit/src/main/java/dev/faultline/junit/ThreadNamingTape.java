package dev.faultline.junit;

import dev.faultline.trace.EventKind;
import dev.faultline.trace.TraceEntry;
import dev.faultline.trace.TraceListener;
import dev.faultline.trace.TypeName;
import dev.faultline.values.NodeId;
import dev.faultline.values.NumberFormats;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Names the current thread after the node and the virtual time of each handler, as in {@code n2 at
 * 0.301 s}. Debuggers and the default patterns of loggers show that name.
 */
final class ThreadNamingTape implements TraceListener, AutoCloseable {
  private final Thread thread = Thread.currentThread();
  private final String ownName = thread.getName();

  @Override
  public void handled(
      long event,
      long time,
      EventKind kind,
      NodeId node,
      @Nullable NodeId peer,
      TypeName type,
      @Nullable Object content,
      long cause,
      long message) {
    thread.setName(node + " at " + NumberFormats.moment(time));
  }

  @Override
  public void acted(long event, NodeId node, Supplier<Optional<Record>> view) {}

  @Override
  public void reported(TraceEntry.Reported fact) {}

  @Override
  public void sent(
      long event, long time, NodeId from, NodeId to, String type, Object content, long number) {}

  @Override
  public void lost(TraceEntry.Lost message) {}

  /** Restores the thread's own name, until the next handler. */
  @Override
  public void close() {
    thread.setName(ownName);
  }

  /** Runs work under another name, so that its log lines cannot be taken for the test's own run. */
  static <T> T named(String name, Supplier<T> work) {
    try (ThreadNamingTape restorer = new ThreadNamingTape()) {
      restorer.thread.setName(name);
      return work.get();
    }
  }
}
