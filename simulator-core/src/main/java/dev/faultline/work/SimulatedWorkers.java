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
 * Workers in virtual time. Each that has a job has one entry in the queue of events, which is made
 * anew when its machine changes pace.
 */
public final class SimulatedWorkers<J> implements Workers<J> {
  private final WorkHost host;
  private final Engine engine;
  private final WorkerSettings settings;
  private final Jobs<J> jobs;
  private final LoadMeter meter;
  private final Runnable requireAlive;
  private final long busyBefore;
  private final Deque<Waiting<J>> queue = new ArrayDeque<>();

  /** Made as they are needed: there may be thousands, and few at work. */
  private final List<Worker> workers = new ArrayList<>();

  private final Deque<Worker> idle = new ArrayDeque<>();
  private int busy;
  private long begun;
  private double begunNanos;

  private record Waiting<J>(J job, long since, long patience) {}

  /**
   * @param meter that of the machine, which outlives these
   * @param requireAlive throws when the life that they belong to may not act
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
    meter.staffed(settings.workers());
    this.busyBefore = meter.busyNanos();
  }

  @Override
  public void submit(J job, long patienceNanos) {
    requireAlive.run();
    Objects.requireNonNull(job, "there is no job to submit");
    meter.arrived();
    if (busy < settings.workers() && queue.isEmpty()) {
      begin(job, 0);
    } else {
      enqueue(new Waiting<>(job, engine.now(), patienceNanos));
    }
    meter.holds(queue.size(), busy);
  }

  private void enqueue(Waiting<J> newcomer) {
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
      Waiting<J> next = isLifo() ? queue.removeLast() : queue.removeFirst();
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

  private boolean hasExpired(Waiting<J> waiting) {
    return engine.now() - waiting.since() >= waiting.patience();
  }

  private void shed(Waiting<J> waiting, Jobs.Shed why) {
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

    /** False once the time is over, while the handler that says so may still have to wait. */
    private boolean working;

    /** What was left at {@code since}, nanoseconds of a machine that nothing slows. */
    private long left;

    private long since;
    private double slowness;
    private @Nullable Event end;

    void take(J next, long nanos) {
      job = next;
      cause = host.currentEvent();
      left = nanos;
      working = true;
      goOn();
    }

    void goOn() {
      if (working && !host.isPaused()) {
        since = engine.now();
        slowness = host.slowness();
        end = engine.schedule(since + Slowdown.stretched(left, slowness), this);
        end.cause = cause;
      }
    }

    void halt() {
      if (end != null) {
        Engine.defuse(end);
        end = null;
        left = Math.max(0, left - (long) ((engine.now() - since) / slowness));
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
      meter.holds(queue.size(), busy);
      jobs.done(done);
    }
  }

  /** The machine is slower or faster now, was paused or goes on. */
  public void paceChanged() {
    for (Worker worker : workers) {
      worker.halt();
      worker.goOn();
    }
  }

  /** The life is over, and its jobs are lost. */
  public void crash() {
    workers.forEach(Worker::halt);
    meter.crashed(queue.size() + busy);
  }

  /** About how long it takes to do what is here, if jobs that wait are like those so far. */
  public long backlogNanos() {
    double waiting = begun == 0 ? 0 : queue.size() * begunNanos / begun / settings.workers();
    long longest =
        workers.stream()
            .filter(worker -> worker.working)
            .mapToLong(worker -> worker.left)
            .max()
            .orElse(0);
    return (long) Math.min(waiting + longest, Distribution.MAX_NANOS);
  }

  /** How many jobs its workers have begun. */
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
