package dev.faultline.program.kernel;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/** What a file descriptor refers to: a file, a socket, a pipe or an epoll instance. */
public abstract class FileDescriptorTarget {

  // The events of poll(2).
  public static final int POLLIN = 1;
  public static final int POLLOUT = 4;
  public static final int POLLERR = 8;
  public static final int POLLHUP = 16;

  // The results of sun.nio.ch.IOStatus.
  public static final int EOF = -1;
  public static final int WOULD_BLOCK = -2;

  private final WaitQueue waiters;
  private final List<Runnable> listeners = new ArrayList<>();
  private boolean isBlocking = true;
  private boolean isClosed;

  protected FileDescriptorTarget(SimulatedKernel kernel) {
    this.waiters = new WaitQueue(kernel);
  }

  /** Reads without waiting for data; returns a count, {@link #EOF} or {@link #WOULD_BLOCK}. */
  public int read(ByteBuffer target) throws IOException {
    throw new IOException("Bad file descriptor");
  }

  /** Writes without waiting for room; returns a count or {@link #WOULD_BLOCK}. */
  public int write(ByteBuffer source) throws IOException {
    throw new IOException("Bad file descriptor");
  }

  protected int readyEvents() {
    return POLLIN | POLLOUT;
  }

  protected void release() {}

  /** Returns those of the events that are ready, and any error. */
  public final int poll(int events) {
    return isClosed ? POLLHUP : readyEvents() & (events | POLLERR | POLLHUP);
  }

  public final int await(int events, long timeoutNanos) {
    waiters.await(() -> poll(events) != 0, timeoutNanos);
    return poll(events);
  }

  public final void awaitIfBlocking(int events) {
    if (isBlocking) {
      await(events, WaitQueue.FOREVER);
    }
  }

  public final void setBlocking(boolean blocking) {
    isBlocking = blocking;
  }

  public final void addListener(Runnable listener) {
    listeners.add(listener);
  }

  public final void removeListener(Runnable listener) {
    listeners.remove(listener);
  }

  /** Makes waiting threads and listeners poll again. */
  public final void changed() {
    waiters.wakeAll();
    listeners.forEach(Runnable::run);
  }

  public final boolean isClosed() {
    return isClosed;
  }

  public final void close() {
    if (!isClosed) {
      isClosed = true;
      release();
      changed();
    }
  }
}
