package dev.faultline.work;

import dev.faultline.engine.Engine;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Measures the workers of one machine through all its lives. It adds up over time whenever
 * something changes, so it schedules nothing and misses nothing between two looks.
 */
public final class LoadMeter {
  /** More jobs at once are not told apart. */
  private static final int MOST_JOBS = 64;

  private final Engine engine;
  private final Period period;
  private final List<ServerLoad.Slice> slices = new ArrayList<>();
  private final long[] nanosWithJobs = new long[MOST_JOBS + 1];

  // As it has been since the last change.
  private long since;
  private int workers = 1;
  private int waiting;
  private int busy;
  private boolean down;
  private long busyNanos;

  // Of the present window.
  private long windowStart;
  private long windowArrived;
  private double windowUtilised;
  private double windowWaiting;
  private long windowDownNanos;

  // Since the warm-up.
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

  /** A life has so many workers. */
  void staffed(int count) {
    catchUp();
    workers = count;
    down = false;
  }

  /** The life is over, and its jobs are lost. */
  void crashed(int jobs) {
    lost += counted(jobs);
    holds(0, 0);
    down = true;
  }

  /** So many jobs are there from now on. */
  void holds(int nowWaiting, int nowBusy) {
    catchUp();
    waiting = nowWaiting;
    busy = nowBusy;
  }

  void arrived() {
    catchUp();
    windowArrived += engine.now() < period.until() ? 1 : 0;
    arrived += counted(1);
  }

  void begun(long waited) {
    begun += counted(1);
    delayed += counted(Long.signum(waited));
    waitedNanos += (double) counted(waited);
  }

  void served() {
    served += counted(1);
  }

  void shed() {
    shed += counted(1);
  }

  void cancelled() {
    cancelled += counted(1);
  }

  private long counted(long amount) {
    return period.contains(engine.now()) ? amount : 0;
  }

  /** For how long workers have had a job since the run began, taken together. */
  long busyNanos() {
    catchUp();
    return busyNanos;
  }

  /** The same for an average worker. */
  public long busyNanosEach() {
    return busyNanos() / workers;
  }

  /** The share of the measured time so far in which an average worker was busy. */
  public double utilisation() {
    catchUp();
    return utilisedNanos / Math.max(1, period.overlap(0, engine.now()));
  }

  private void catchUp() {
    long now = engine.now();
    long until = Math.min(now, period.until());
    if (since < until) {
      addToWindows(until);
      addToWhole(until - Math.max(since, period.from()));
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

  private void addToWhole(long nanos) {
    if (nanos > 0) {
      utilisedNanos += (double) nanos * busy / workers;
      waitingNanos += (double) nanos * waiting;
      longestQueue = Math.max(longestQueue, waiting);
      nanosWithJobs[Math.min(waiting + busy, MOST_JOBS)] += nanos;
    }
  }

  /** What was measured until now. */
  public ServerLoad load(NodeId server) {
    catchUp();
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
