package dev.faultline.program.io;

import dev.faultline.program.bridge.JdkInternals;
import dev.faultline.program.kernel.FileDescriptorTarget;
import dev.faultline.program.kernel.SimulatedKernel;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** An instance of epoll(7): level-triggered, optionally one-shot. */
final class Epoll extends FileDescriptorTarget {

  private static final int ONESHOT = 1 << 30;

  private final class Watch implements Runnable {
    final int number;
    final FileDescriptorTarget descriptor;
    final int events;

    Watch(int number, FileDescriptorTarget descriptor, int events) {
      this.number = number;
      this.descriptor = descriptor;
      this.events = events;
    }

    int ready() {
      return descriptor.isClosed() ? 0 : descriptor.poll(events);
    }

    @Override
    public void run() {
      if (descriptor.isClosed()) {
        watches.remove(number);
      } else if (ready() != 0) {
        candidates.put(number, this);
        changed();
      }
    }
  }

  private final Map<Integer, Watch> watches = new HashMap<>();

  /**
   * The watches that were ready when they last changed, so that polling does not visit idle ones.
   */
  private final Map<Integer, Watch> candidates = new LinkedHashMap<>();

  Epoll(SimulatedKernel kernel) {
    super(kernel);
  }

  void watch(int number, FileDescriptorTarget descriptor, int events) {
    unwatch(number);
    Watch watch = new Watch(number, descriptor, events);
    watches.put(number, watch);
    descriptor.addListener(watch);
    watch.run();
  }

  void unwatch(int number) {
    Watch watch = watches.remove(number);
    if (watch != null) {
      watch.descriptor.removeListener(watch);
      candidates.remove(number);
    }
  }

  @Override
  protected void release() {
    List.copyOf(watches.keySet()).forEach(this::unwatch);
  }

  @Override
  protected int readyEvents() {
    if (!candidates.isEmpty()) {
      candidates.values().removeIf(watch -> watch.ready() == 0);
    }
    return candidates.isEmpty() ? 0 : POLLIN;
  }

  /** Fills an array of {@code struct epoll_event} after a poll, and returns its length. */
  int collect(long address, int capacity) {
    int size = JdkInternals.epollEventSize();
    int count = Math.min(capacity, candidates.size());
    ByteBuffer array =
        JdkInternals.memory(address, (long) count * size).order(ByteOrder.nativeOrder());
    for (int i = 0; i < count; i++) {
      Watch watch = candidates.values().iterator().next();
      array
          .putInt(i * size, watch.ready())
          .putInt(i * size + JdkInternals.epollDescriptorOffset(), watch.number);
      candidates.remove(watch.number);
      if ((watch.events & ONESHOT) != 0) {
        unwatch(watch.number);
      } else {
        candidates.put(watch.number, watch);
      }
    }
    return count;
  }
}
