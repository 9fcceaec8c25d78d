package dev.faultline.work;

import dev.faultline.engine.Engine;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Measures the load on one machine's workers across all its incarnations. It integrates over time
 * on every change instead of sampling, so it schedules no events and misses nothing.
 */
public final class LoadMeter {
  /** The last bucket of the histogram of concurrent jobs; it also counts all higher numbers. */
  private static final int MAX_JOBS = 64;

  private final Engine engine;
  private final Period period;
  private final List<ServerLoad.Slice> slices = new ArrayList<>();
  private final long[] nanosWithJobs = new long[MAX_JOBS + 1];

  // The state since the last change.
  private long since;
  private int workers = 1;
  private int waiting;
  private int busy;
  private boolean down;
  private long busyNanos;

  // Totals for the current window.
  private long windowStart;
  private long windowArrived;
  private double windowUtilised;
  private double windowWaiting;
  private long windowDownNanos;

  // Totals since the end of the warm-up.
  private double utilisedNanos;
  private double waitingNanos;
  private long longestQueue;
  private long arrived;
  private long served;
  private long shed;
  private long cancelled;
  private long lost;
  private long begun;
  private long delayed;
  private double waitedNanos;

  public LoadMeter(Engine engine, Period period) {
    this.engine = engine;
    this.period = period;
  }

  /** Records that a new incarnation has started this many workers. */
  void workersStarted(int count) {
    accumulate();
    workers = count;
    down = false;
  }

  /** Records a crash that lost this many jobs. */
  void crashed(int jobs) {
    lost += ifMeasured(jobs);
    setJobCounts(0, 0);
    down = true;
  }

  /** Records the new numbers of queued and running jobs. */
  void setJobCounts(int nowWaiting, int nowBusy) {
    accumulate();
    waiting = nowWaiting;
    busy = nowBusy;
  }

  void arrived() {
    accumulate();
    windowArrived += engine.now() < period.until() ? 1 : 0;
    arrived += ifMeasured(1);
  }

  void begun(long waited) {
    begun += ifMeasured(1);
    delayed += ifMeasured(Long.signum(waited));
    waitedNanos += (double) ifMeasured(waited);
  }

  void served() {
    served += ifMeasured(1);
  }

  void shed() {
    shed += ifMeasured(1);
  }

  void cancelled() {
    cancelled += ifMeasured(1);
  }

  private long ifMeasured(long amount) {
    return period.contains(engine.now()) ? amount : 0;
  }

  /** Returns the total busy time of all workers since the run began. */
  long busyNanos() {
    accumulate();
    return busyNanos;
  }

  /** Returns the mean busy time per worker since the run began. */
  public long busyNanosEach() {
    return busyNanos() / workers;
  }

  /** Returns the fraction of the measurement period so far in which the average worker was busy. */
  public double utilisation() {
    accumulate();
    return utilisedNanos / Math.max(1, period.overlap(0, engine.now()));
  }

  private void accumulate() {
    long now = engine.now();
    long until = Math.min(now, period.until());
    if (since < until) {
      addToWindows(until);
      addToTotals(until - Math.max(since, period.from()));
    }
    busyNanos += (now - since) * busy;
    since = now;
  }

  private void addToWindows(long until) {
    long from = since;
    while (until >= windowStart + period.window()) {
      windowStart += period.window();
      addToWindow(windowStart - from);
      slices.add(slice(period.window()));
      windowArrived = 0;
      windowUtilised = 0;
      windowWaiting = 0;
      windowDownNanos = 0;
      from = windowStart;
    }
    addToWindow(until - from);
  }

  private void addToWindow(long nanos) {
    windowUtilised += (double) nanos * busy / workers;
    windowWaiting += (double) nanos * waiting;
    windowDownNanos += down ? nanos : 0;
  }

  private ServerLoad.Slice slice(long length) {
    return new ServerLoad.Slice(
        windowArrived,
        windowUtilised / length,
        windowWaiting / length,
        1 - (double) windowDownNanos / length);
  }

  private void addToTotals(long nanos) {
    if (nanos > 0) {
      utilisedNanos += (double) nanos * busy / workers;
      waitingNanos += (double) nanos * waiting;
      longestQueue = Math.max(longestQueue, waiting);
      nanosWithJobs[Math.min(waiting + busy, MAX_JOBS)] += nanos;
    }
  }

  public ServerLoad load(NodeId server) {
    accumulate();
    long until = Math.min(engine.now(), period.until());
    long length = Math.max(1, until - period.from());
    List<ServerLoad.Slice> overTime = new ArrayList<>(slices);
    if (until > windowStart) {
      overTime.add(slice(until - windowStart));
    }
    return new ServerLoad(
        server.name(),
        workers,
        new ServerLoad.Requests(
            arrived, served, shed, lost, begun, delayed, waitedNanos, cancelled),
        utilisation(),
        waitingNanos / length,
        longestQueue,
        atLeast(length),
        overTime);
  }

  private List<Double> atLeast(long length) {
    List<Double> shares = new ArrayList<>();
    for (long left = Arrays.stream(nanosWithJobs).sum();
        left > 0;
        left -= nanosWithJobs[shares.size() - 1]) {
      shares.add((double) left / length);
    }
    return shares;
  }
}
