package dev.faultline.work;

import dev.faultline.engine.Engine;
import dev.faultline.engine.Event;
import dev.faultline.engine.Receiver;
import dev.faultline.random.Distribution;
import dev.faultline.values.Require;
import java.util.PriorityQueue;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The CPU of one container. Its jobs share the cores that the host allots equally (processor
 * sharing), and a job uses at most one. With a limit, all jobs stop when the quota of the current
 * period is used up, and continue in the next period (CFS bandwidth control).
 */
public final class ContainerCpu implements Receiver {
  /** The default of {@code cpu.cfs_period_us}, and of the kubelet. */
  static final long PERIOD_NANOS = 100_000_000;

  private final WorkHost machine;
  private final Engine engine;
  private final HostCpu host;
  private final double weight;
  private final int parallelism;
  private final CpuUsageAccumulator meter;
  private final double quotaNanos;

  /** The job that completes first. It is kept outside the queue, as it is usually the only one. */
  private @Nullable Job first;

  private final PriorityQueue<Job> later = new PriorityQueue<>(1);
  private int jobs;

  /** The work that a job would have received by {@code since} if it had always been running. */
  private double progress;

  private long since;
  private int demand;
  private double cores;
  private double workPerNano;
  private long submitted;
  private double usedNanos;
  private long periodEnd;
  private double quotaLeft;
  private boolean isThrottled;
  private @Nullable Event next;

  /** A job that is complete when {@code progress} reaches {@code finish}. */
  private record Job(double finish, long number, long cause, Runnable done)
      implements Comparable<Job> {
    @Override
    public int compareTo(Job other) {
      return finish != other.finish
          ? Double.compare(finish, other.finish)
          : Long.compare(number, other.number);
    }
  }

  /** Creates the CPU of a container; {@code phase}, any number, offsets its quota periods. */
  public ContainerCpu(
      WorkHost machine,
      Engine engine,
      HostCpu host,
      CpuLimits limits,
      CpuUsageAccumulator meter,
      long phase) {
    this.machine = machine;
    this.engine = engine;
    this.host = host;
    this.weight = limits.weight();
    this.parallelism = limits.parallelism();
    this.meter = meter;
    this.quotaNanos =
        limits.limitCores() < limits.parallelism()
            ? limits.limitCores() * PERIOD_NANOS
            : Double.POSITIVE_INFINITY;
    this.quotaLeft = quotaNanos;
    this.periodEnd = Math.floorMod(phase, PERIOD_NANOS);
  }

  /** Starts a job that needs so much CPU time; {@code done} runs as a handler of the container. */
  public void run(long nanos, Runnable done) {
    Require.atLeast(0, "the work of a job", nanos);
    if (nanos > 0) {
      machine.workScheduled();
    }
    settle();
    add(new Job(progress + (double) nanos, submitted++, machine.currentEvent(), done));
    updateDemand();
  }

  private void add(Job job) {
    if (first == null) {
      first = job;
    } else if (job.compareTo(first) < 0) {
      later.add(first);
      first = job;
    } else {
      later.add(job);
    }
    jobs++;
  }

  /** Returns the CPU time that the container has used so far. */
  public long usedNanos() {
    return (long) (usedNanos + cores * (double) (engine.now() - since));
  }

  /** Returns by how many the jobs in progress outnumber the cores that they share. */
  public int excessJobs() {
    return Math.max(0, jobs - (int) Math.ceil(cores));
  }

  /** Estimates the CPU time that the jobs in progress still need. */
  public long backlogNanos() {
    double done = progress + workPerNano * (double) (engine.now() - since);
    return Stream.concat(Stream.ofNullable(first), later.stream())
        .mapToLong(job -> (long) Math.max(0, job.finish() - done))
        .sum();
  }

  /** Applies a change of the machine's speed, a pause or the end of a pause. */
  public void paceChanged() {
    if (jobs > 0) {
      machine.workScheduled();
    }
    settle();
    updateDemand();
  }

  /** Discards all jobs, because the process has ended. */
  public void clear() {
    settle();
    first = null;
    later.clear();
    jobs = 0;
    updateDemand();
  }

  @Override
  public void fire(Event event) {
    next = null;
    settle();
    Job done = first != null && first.finish() - progress < 1 ? first : null;
    if (done != null) {
      first = --jobs == 0 ? null : later.remove();
    }
    updateDemand();
    if (done != null) {
      event.cause = done.cause();
      machine.workDone(event, done.done());
    }
  }

  /** Accounts for the time since the last change, during which all rates were constant. */
  private void settle() {
    long now = engine.now();
    if (jobs > 0) {
      double elapsed = (double) (now - since);
      progress += elapsed * workPerNano;
      usedNanos += elapsed * cores;
      quotaLeft -= elapsed * cores;
      meter.add(since, now, cores, isThrottled);
    } else {
      progress = 0; // keeps the precision in long runs
    }
    since = now;
    if (now >= periodEnd) {
      periodEnd += ((now - periodEnd) / PERIOD_NANOS + 1) * PERIOD_NANOS;
      quotaLeft = quotaNanos;
    }
  }

  private void updateDemand() {
    int before = demand;
    isThrottled = quotaLeft < 1;
    demand = isThrottled || machine.isPaused() ? 0 : Math.min(jobs, parallelism);
    host.demandChanged(this, before);
  }

  /** Sets the cores that the container uses from now on, and schedules its next change. */
  void allot(double allotted) {
    settle();
    cores = allotted;
    workPerNano = jobs == 0 ? 0 : allotted / jobs / machine.slowness();
    if (next != null) {
      Engine.defuse(next);
      next = null;
    }
    if (first != null && !machine.isPaused()) {
      next = engine.schedule(since + nanosToNextChange(first), this);
    }
  }

  /** Returns the time until the first job completes, the quota is used up or the period ends. */
  private long nanosToNextChange(Job job) {
    double work = job.finish() - progress;
    double wait = work < 1 ? 0 : Math.min(work / workPerNano, (double) Distribution.MAX_NANOS);
    if (Double.isFinite(quotaNanos)) {
      wait = Math.min(wait, (double) (periodEnd - since));
      wait = cores > 0 ? Math.min(wait, Math.max(0, quotaLeft) / cores) : wait;
    }
    return (long) Math.ceil(wait);
  }

  int demand() {
    return demand;
  }

  double weight() {
    return weight;
  }

  double cores() {
    return cores;
  }
}
