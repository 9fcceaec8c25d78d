package dev.faultline.node;

import dev.faultline.engine.Engine;
import dev.faultline.engine.Event;
import dev.faultline.engine.Receiver;
import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/**
 * The FIFO queue of work that waits for a machine. Handlers run one at a time, each after its
 * service time and in a separate step. None runs while the machine is paused.
 */
final class MachineWorkQueue implements Receiver {
  /** The kind of handler that an inbox entry runs. */
  enum Work {
    MESSAGE,
    TIMER,
    SYNC,
    SYNC_FAILED,
    CALL
  }

  private record Entry(Event event, Work work) {}

  private final Machine<?> machine;
  private final ProcessingSpeed speed;
  private final World world;
  private final Engine engine;
  private final Deque<Entry> waiting = new ArrayDeque<>();
  private @Nullable Entry inService;
  private @Nullable Event serviceEnd;
  private long serviceEndTime;
  private boolean serviceOver;

  /** The number of entries served, across all incarnations. */
  private long served;

  private long servedNanos;

  /** The part of {@link #servedNanos} that lies in the measurement period. */
  private long busyNanos;

  MachineWorkQueue(Machine<?> machine, ProcessingSpeed speed, World world) {
    this.machine = machine;
    this.speed = speed;
    this.world = world;
    this.engine = world.engine();
  }

  /** Queues a due event and serves the queue; returns true if it is dropped as the node is down. */
  boolean offer(Event event, Work work) {
    if (!machine.isUp()) {
      return true;
    }
    event.keep();
    waiting.add(new Entry(event, work));
    machine.updateIsFree();
    drain();
    return false;
  }

  /** Runs the handler of at most one waiting event now, and starts the service time of the next. */
  void drain() {
    if (!isEmpty()) {
      machine.count(NodeActivityKind.QUEUED_HANDLER);
    }
    boolean handled = false;
    if (serviceOver && !machine.isPaused()) {
      finishService();
      handled = true;
    }
    while (!waiting.isEmpty() && inService == null && !machine.isPaused()) {
      Entry next = waiting.remove();
      long serviceNanos = speed.serviceNanos(next.work(), world, machine.key());
      if (serviceNanos > speed.delayPerHandler()) {
        machine.workScheduled();
      }
      served++;
      servedNanos = Math.min(servedNanos, Long.MAX_VALUE - serviceNanos) + serviceNanos;
      if (serviceNanos > 0 || handled) {
        busyNanos += world.measured().overlap(engine.now(), engine.now() + serviceNanos);
        inService = next;
        scheduleEnd(engine.now() + serviceNanos);
        return;
      }
      complete(next);
      handled = true;
    }
    machine.updateIsFree();
  }

  private void scheduleEnd(long time) {
    serviceEndTime = time;
    serviceEnd = engine.schedule(time, this);
  }

  /** Shortens the current service time, so that it ends no later than if it started now. */
  void shortenService() {
    if (inService == null || serviceEnd == null) {
      return;
    }
    long soonest = engine.now() + speed.serviceNanos(inService.work(), world, machine.key());
    if (soonest < serviceEndTime) {
      Engine.defuse(serviceEnd);
      scheduleEnd(soonest);
    }
  }

  /** Estimates the time to serve the queue and {@code arriving} more messages at the mean rate. */
  long backlogNanos(long arriving) {
    long each = served == 0 || !speed.hasServiceTime() ? 0 : servedNanos / served;
    return (long) ((double) (waiting.size() + arriving) * each);
  }

  /** Returns the busy fraction of the measurement period so far; 0 without a service time. */
  double utilisation() {
    long elapsed = world.measured().overlap(0, engine.now());
    return speed.hasServiceTime() && elapsed > 0
        ? Math.min(1, (double) busyNanos / (double) elapsed)
        : 0;
  }

  int waiting() {
    return waiting.size();
  }

  long served() {
    return served;
  }

  /** Returns the total service time so far. */
  long servedNanos() {
    return servedNanos;
  }

  /** Returns whether nothing is queued or in service. */
  boolean isEmpty() {
    return waiting.isEmpty() && inService == null;
  }

  /** Ends the service time of the current entry. */
  @Override
  public void fire(Event event) {
    if (event != serviceEnd) {
      return;
    }
    serviceEnd = null;
    serviceOver = true;
    drain();
  }

  private void finishService() {
    Entry done = inService;
    inService = null;
    serviceOver = false;
    if (done != null) {
      complete(done);
    }
  }

  private void complete(Entry entry) {
    HandlerRunner.work(machine, entry.event(), entry.work());
    engine.release(entry.event());
  }

  /** Discards all entries, and returns their number. */
  int clear() {
    int discarded = waiting.size() + (inService == null ? 0 : 1);
    waiting.forEach(entry -> engine.release(entry.event()));
    waiting.clear();
    if (inService != null) {
      engine.release(inService.event());
      inService = null;
    }
    if (serviceEnd != null) {
      Engine.defuse(serviceEnd);
      serviceEnd = null;
    }
    serviceOver = false;
    return discarded;
  }
}
