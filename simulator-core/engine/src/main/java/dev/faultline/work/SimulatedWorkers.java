package dev.faultline.work;

import dev.faultline.engine.Engine;
import dev.faultline.engine.Event;
import dev.faultline.engine.Receiver;
import dev.faultline.engine.Slowdown;
import dev.faultline.random.Distribution;
import dev.faultline.values.Require;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A worker pool in virtual time. Each busy worker has one entry in the event queue, which is
 * rescheduled when the speed of its machine changes.
 */
public final class SimulatedWorkers<J> implements Workers<J> {
  private final WorkHost host;
  private final Engine engine;
  private final WorkerSettings settings;
  private final Jobs<J> jobs;
  private final LoadMeter meter;
  private final Runnable requireAlive;
  private final long busyBefore;
  private final Deque<QueuedJob<J>> queue = new ArrayDeque<>();

  /** The workers so far; created lazily, as a pool may have thousands that are never busy. */
  private final List<Worker> workers = new ArrayList<>();

  private final Deque<Worker> idle = new ArrayDeque<>();
  private int busy;
  private long begun;
  private double begunNanos;

  private record QueuedJob<J>(J job, long since, long timeout) {}

  /**
   * Creates one incarnation's pool; {@code requireAlive} throws if that incarnation may not act.
   * The meter belongs to the machine and outlives the pool.
   */
  public SimulatedWorkers(
      WorkHost host,
      Engine engine,
      WorkerSettings settings,
      Jobs<J> jobs,
      LoadMeter meter,
      Runnable requireAlive) {
    this.host = host;
    this.engine = engine;
    this.settings = settings;
    this.jobs = jobs;
    this.meter = meter;
    this.requireAlive = requireAlive;
    meter.workersStarted(settings.workers());
    this.busyBefore = meter.busyNanos();
  }

  @Override
  public void submit(J job, long timeoutNanos) {
    requireAlive.run();
    Objects.requireNonNull(job, "the submitted job must not be null");
    meter.arrived();
    if (busy < settings.workers() && queue.isEmpty()) {
      begin(job, 0);
    } else {
      enqueue(new QueuedJob<>(job, engine.now(), timeoutNanos));
    }
    meter.setJobCounts(queue.size(), busy);
  }

  private void enqueue(QueuedJob<J> newcomer) {
    dropExpired();
    if (!jobs.mayWait(newcomer.job(), queue.size())) {
      shed(newcomer, Jobs.Shed.FULL);
      return;
    }
    queue.addLast(newcomer);
    if (queue.size() > settings.queue().most()) {
      shed(isLifo() ? queue.removeFirst() : queue.removeLast(), Jobs.Shed.FULL);
    }
  }

  private void beginNext() {
    dropExpired();
    while (!queue.isEmpty() && busy < settings.workers()) {
      QueuedJob<J> next = isLifo() ? queue.removeLast() : queue.removeFirst();
      if (jobs.isWithdrawn(next.job())) {
        shed(next, Jobs.Shed.EXPIRED);
        dropExpired();
      } else {
        begin(next.job(), engine.now() - next.since());
      }
    }
  }

  private boolean isLifo() {
    return settings.policy() == QueuePolicy.LIFO;
  }

  private void dropExpired() {
    while (settings.policy() == QueuePolicy.DROP_EXPIRED
        && !queue.isEmpty()
        && hasExpired(queue.getFirst())) {
      shed(queue.removeFirst(), Jobs.Shed.EXPIRED);
    }
  }

  private boolean hasExpired(QueuedJob<J> waiting) {
    return engine.now() - waiting.since() >= waiting.timeout();
  }

  private void shed(QueuedJob<J> waiting, Jobs.Shed why) {
    if (jobs.isWithdrawn(waiting.job())) {
      meter.cancelled();
    } else {
      meter.shed();
    }
    jobs.shed(waiting.job(), why);
  }

  private void begin(J job, long waitedNanos) {
    busy++;
    meter.begun(waitedNanos);
    long nanos = jobs.begin(job);
    Require.atLeast(0, "the work of a job", nanos);
    begun++;
    begunNanos += (double) nanos;
    Worker worker = idle.poll();
    if (worker == null) {
      worker = new Worker();
      workers.add(worker);
    }
    worker.take(job, nanos);
  }

  private final class Worker implements Receiver, Runnable {
    private @Nullable J job;
    private long cause;

    /** Whether the job's duration is still running; its completion handler may be queued longer. */
    private boolean working;

    /** The work remaining at {@code since}, in nanoseconds at normal speed. */
    private long remainingNanos;

    private long since;
    private double slowness;
    private @Nullable Event end;

    void take(J next, long nanos) {
      job = next;
      cause = host.currentEvent();
      remainingNanos = nanos;
      working = true;
      resume();
    }

    void resume() {
      if (working && remainingNanos > 0) {
        host.workScheduled();
      }
      if (working && !host.isPaused()) {
        since = engine.now();
        slowness = host.slowness();
        end = engine.schedule(since + Slowdown.stretched(remainingNanos, slowness), this);
        end.cause = cause;
      }
    }

    void suspend() {
      if (end != null) {
        Engine.defuse(end);
        end = null;
        remainingNanos = Math.max(0, remainingNanos - (long) ((engine.now() - since) / slowness));
      }
    }

    @Override
    public void fire(Event event) {
      end = null;
      working = false;
      host.workDone(event, this);
    }

    @Override
    public void run() {
      J done = Objects.requireNonNull(job);
      job = null;
      busy--;
      idle.push(this);
      meter.served();
      beginNext();
      meter.setJobCounts(queue.size(), busy);
      jobs.done(done);
    }
  }

  /** Reschedules running jobs after the machine was slowed, restored, paused or resumed. */
  public void paceChanged() {
    for (Worker worker : workers) {
      worker.suspend();
      worker.resume();
    }
  }

  /** Discards all jobs because the incarnation has ended. */
  public void crash() {
    workers.forEach(Worker::suspend);
    meter.crashed(queue.size() + busy);
  }

  /** Estimates the time to finish all current jobs, using the mean duration for queued ones. */
  public long backlogNanos() {
    double waiting = begun == 0 ? 0 : queue.size() * begunNanos / begun / settings.workers();
    long longest =
        workers.stream()
            .filter(worker -> worker.working)
            .mapToLong(worker -> worker.remainingNanos)
            .max()
            .orElse(0);
    return (long) Math.min(waiting + longest, Distribution.MAX_NANOS);
  }

  public long begun() {
    return begun;
  }

  @Override
  public int waiting() {
    return queue.size();
  }

  @Override
  public int busy() {
    return busy;
  }

  @Override
  public long busyNanos() {
    return meter.busyNanos() - busyBefore;
  }
}
