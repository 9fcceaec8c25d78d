package com.example.workqueue;

import com.example.workqueue.Message.Task;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/** The decisions on which exactly-once processing depends. Each flaw overrides one. */
class Rules {
  /** An expired task keeps its place, since workers take all tasks up to a row's for booked. */
  void requeue(Map<Long, Task> queue, long task) {}

  /** The holder of a recovered lease may be gone, so it needs a new timeout. */
  Set<Long> leasesToRearm(Set<Long> recovered) {
    return recovered;
  }

  /** Completed tasks have left the queue, but their numbers stay used. */
  long lastTask(Broker.Compacted snapshot) {
    return snapshot.lastTask();
  }

  boolean isBooked(long task, Message.Row row) {
    return task <= row.task();
  }

  /** A fence is a promise to the new holder, which outlives a restart of the store. */
  void raiseFence(
      ResultStore.Event event,
      Consumer<ResultStore.Event> log,
      Consumer<ResultStore.Event> memory) {
    log.accept(event);
  }

  /** A fence shows that another worker has begun the task, not that it will finish. */
  boolean completesWhenFenced() {
    return false;
  }

  static final class RequeueAtBack extends Rules {
    @Override
    void requeue(Map<Long, Task> queue, long task) {
      Task expired = queue.remove(task);
      if (expired != null) {
        queue.put(task, expired);
      }
    }
  }

  static final class TimeoutsNotRearmed extends Rules {
    @Override
    Set<Long> leasesToRearm(Set<Long> recovered) {
      return Set.of();
    }
  }

  static final class CounterFromQueue extends Rules {
    @Override
    long lastTask(Broker.Compacted snapshot) {
      return snapshot.queue().stream().mapToLong(Task::number).max().orElse(0);
    }
  }

  static final class WatermarkOffByOne extends Rules {
    @Override
    boolean isBooked(long task, Message.Row row) {
      return task < row.task();
    }
  }

  static final class VolatileFence extends Rules {
    @Override
    void raiseFence(
        ResultStore.Event event,
        Consumer<ResultStore.Event> log,
        Consumer<ResultStore.Event> memory) {
      memory.accept(event);
    }
  }

  static final class FencedMeansDone extends Rules {
    @Override
    boolean completesWhenFenced() {
      return true;
    }
  }
}
