package dev.faultline.spark.runtime;

import dev.faultline.campaign.Hang;
import dev.faultline.spark.shared.RemoteTaskRunner;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Divides the seeds of a campaign, or the runs of a sweep, into ranges, runs them on the cluster,
 * and returns their outcomes in order. It holds a bounded number of ranges.
 *
 * <p>A range that is lost with its JVM is halved, and the halves run in JVMs of their own. A single
 * seed is fatal if it loses its own JVM twice, or its executor twice while no other range runs, so
 * a machine that fails for another reason blames no seed.
 */
final class SeedRangeScheduler implements AutoCloseable {
  /** After this many fatal seeds no later one is run, because each takes seconds to confirm. */
  static final int MAX_FATAL = 10;

  /** One range runs and one waits, so that no core is idle while the driver sends the next. */
  private static final int IN_FLIGHT_PER_SLOT = 2;

  /** Bounds the finished ranges that wait for an earlier one. */
  static final int HELD_PER_SLOT = 32;

  private static final int LOSSES_TO_BLAME = 2;
  private static final long POLL_MILLIS = 100;

  /** Consecutive positions, counted from 0. */
  record Range(long from, long size) {
    long end() {
      return from + size;
    }
  }

  /** What became of a range. */
  sealed interface Outcome {}

  record Done(Range range, WorkerResponse answer) implements Outcome {}

  record Fatal(long position, WorkerResponse.Trouble trouble) implements Outcome {}

  /** What the ranges consist of. */
  interface Job {
    WorkerRequest work(Range range);

    /** Is called when a range is first lost, with a reason such as {@code its JVM ended}. */
    void lost(Range range, String reason);

    boolean isCancelled();
  }

  /** What may run beside a range. */
  private enum Isolation {
    SHARED_JVM,
    OWN_JVM,
    /** No other range runs anywhere, because Spark decides which ranges share an executor. */
    EXCLUSIVE
  }

  private static final class Attempt {
    private final Range range;
    private final Isolation isolation;
    private final int losses;
    private @Nullable Outcome outcome;

    Attempt(Range range, Isolation isolation, int losses) {
      this.range = range;
      this.isolation = isolation;
      this.losses = losses;
    }
  }

  private record Arrival(Attempt attempt, RemoteTaskRunner.Reply reply) {}

  private final RemoteTaskRunner tasks;
  private final Job job;
  private final long count;
  private final SeedRangeSizer sizer;
  private final long limitNanos;
  private final long began = System.nanoTime();

  private final NavigableMap<Long, Attempt> held = new TreeMap<>();
  private final List<Attempt> waiting = new ArrayList<>();
  private final Set<Attempt> running = new HashSet<>();
  private final BlockingQueue<Arrival> arrivals = new LinkedBlockingQueue<>();
  private long undivided;
  private boolean isRepeating;

  /** The earliest trouble that arose in a JVM which had run other seeds. */
  private Optional<Fatal> unconfirmed = Optional.empty();

  private long returned;
  private boolean hasReturnedFatal;

  /**
   * @param count the number of positions
   * @param time after which no further range is made
   */
  SeedRangeScheduler(
      RemoteTaskRunner tasks, Job job, long count, SeedRangeSizer sizer, Optional<Duration> time) {
    this.tasks = tasks;
    this.job = job;
    this.count = count;
    this.sizer = sizer;
    this.limitNanos = time.map(Duration::toNanos).orElse(Long.MAX_VALUE);
  }

  /**
   * Waits for the outcome that follows the previous one.
   *
   * @return empty after the last position, at the time limit, or if the job is cancelled
   * @throws IOException if the cluster fails
   */
  Optional<Outcome> next() throws IOException {
    try {
      while (!job.isCancelled()) {
        submit();
        if (held.isEmpty()) {
          break;
        }
        Outcome first = held.firstEntry().getValue().outcome;
        if (first != null) {
          returned = held.pollFirstEntry().getValue().range.end();
          hasReturnedFatal |= first instanceof Fatal;
          isRepeating = false;
          return Optional.of(first);
        }
        Arrival arrival = arrivals.poll(POLL_MILLIS, TimeUnit.MILLISECONDS);
        if (arrival != null && running.remove(arrival.attempt())) {
          receive(arrival.attempt(), arrival.reply());
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted");
    } catch (IOException e) {
      // Ctrl-C stops Spark too.
      if (!job.isCancelled()) {
        throw e;
      }
    }
    return Optional.empty();
  }

  /**
   * Returns the first trouble among the outcomes so far that did not recur in a new JVM, unless a
   * fatal seed may have caused it. It rules out a pass, because one machine would have ended there.
   */
  Optional<Fatal> unexplained() {
    return unconfirmed.filter(
        first -> first.position() < returned && !hasReturnedFatal && !job.isCancelled());
  }

  /** Cancels all ranges, and continues with this one, which begins where the last outcome did. */
  void repeat(Range range) {
    close();
    add(range, Isolation.SHARED_JVM, 0);
    undivided = range.end();
    isRepeating = true;
  }

  private void submit() throws IOException {
    int slots = tasks.slots();
    Optional<Attempt> suspect =
        waiting.stream().filter(SeedRangeScheduler::isExclusive).findFirst();
    if (suspect.isPresent()) {
      if (running.isEmpty()) {
        start(List.of(suspect.get()));
      }
    } else if (running.stream().noneMatch(SeedRangeScheduler::isExclusive)) {
      divide(slots);
      start(waiting.stream().filter(each -> each.isolation == Isolation.SHARED_JVM).toList());
      // Requests that are submitted together also fail together.
      for (Attempt isolated : List.copyOf(waiting)) {
        start(List.of(isolated));
      }
    }
  }

  private static boolean isExclusive(Attempt attempt) {
    return attempt.isolation == Isolation.EXCLUSIVE;
  }

  /** Makes new ranges, several at a time, because each submission costs the driver a Spark job. */
  private void divide(int slots) {
    int inFlight = IN_FLIGHT_PER_SLOT * slots;
    long room =
        Math.min(
            inFlight - running.size() - waiting.size(), (long) HELD_PER_SLOT * slots - held.size());
    long elapsed = System.nanoTime() - began;
    if (isRepeating || elapsed >= limitNanos || room < slots / 2) {
      return;
    }
    for (; room > 0 && undivided < count; room--) {
      long size = sizer.next(count - undivided, inFlight, elapsed, limitNanos - elapsed);
      add(new Range(undivided, size), Isolation.SHARED_JVM, 0);
      undivided += size;
    }
  }

  private void add(Range range, Isolation isolation, int losses) {
    if (range.size() > 0) {
      Attempt attempt = new Attempt(range, isolation, losses);
      held.put(range.from(), attempt);
      waiting.add(attempt);
    }
  }

  private void start(List<Attempt> attempts) throws IOException {
    if (attempts.isEmpty()) {
      return;
    }
    waiting.removeAll(new HashSet<>(attempts));
    running.addAll(attempts);
    tasks.submit(
        attempts.stream()
            .map(each ->
                new RemoteTaskRunner.Request(
                    job.work(each.range).toJson(), each.isolation != Isolation.SHARED_JVM))
            .toList(),
        (index, reply) -> arrivals.add(new Arrival(attempts.get(index), reply)));
  }

  private void receive(Attempt attempt, RemoteTaskRunner.Reply reply) throws IOException {
    switch (reply.status()) {
      case ANSWERED -> answered(attempt, WorkerResponse.parse(reply.text()));
      case JVM_LOST -> {
        suspect(
            attempt.range.end() - 1, "was the last of a range whose JVM was lost: " + reply.text());
        lost(attempt, reply.text(), Isolation.OWN_JVM);
      }
      case EXECUTOR_LOST -> lost(attempt, reply.text(), Isolation.EXCLUSIVE);
      case FAILED -> throw new IOException(reply.text());
    }
  }

  private void answered(Attempt attempt, WorkerResponse answer) throws IOException {
    if (answer.error().isPresent()) {
      throw new IOException(answer.error().get());
    }
    Range range = attempt.range;
    if (answer.trouble().isEmpty()) {
      attempt.outcome = new Done(range, answer);
      if (attempt.isolation == Isolation.SHARED_JVM) {
        sizer.finished(range.size(), answer.nanos());
      }
      return;
    }
    WorkerResponse.Trouble trouble = answer.trouble().get();
    Range seed = new Range(range.from() + trouble.offset(), 1);
    add(new Range(range.from(), trouble.offset()), Isolation.SHARED_JVM, 0);
    add(new Range(seed.end(), range.end() - seed.end()), Isolation.SHARED_JVM, 0);
    // Another seed may have filled the heap, or may hold the lock that this one waits for.
    boolean isOwnFault = trouble.hang().filter(at -> at.cause() != Hang.Cause.WAITS).isPresent();
    boolean wasAlone = range.size() == 1 && attempt.isolation != Isolation.SHARED_JVM;
    if (isOwnFault || wasAlone) {
      blame(seed, trouble);
    } else {
      suspect(seed.from(), trouble.what());
      job.lost(seed, "it " + trouble.what());
      add(seed, Isolation.OWN_JVM, 0);
    }
  }

  private void suspect(long position, String what) {
    if (unconfirmed.isEmpty() || position < unconfirmed.get().position()) {
      String doubt = what + "; this did not recur in a new JVM, so look for static state or a leak";
      unconfirmed = Optional.of(new Fatal(position, WorkerResponse.Trouble.of(0, doubt, false)));
    }
  }

  /** Handles a loss, which shows a seed to be the cause only if it ran with this isolation. */
  private void lost(Attempt attempt, String reason, Isolation conclusive) {
    Range range = attempt.range;
    if (attempt.isolation == Isolation.SHARED_JVM) {
      job.lost(range, reason);
    }
    if (range.size() > 1) {
      long half = range.size() / 2;
      add(new Range(range.from(), half), Isolation.OWN_JVM, 0);
      add(new Range(range.from() + half, range.size() - half), Isolation.OWN_JVM, 0);
    } else if (attempt.isolation.compareTo(conclusive) < 0) {
      add(range, attempt.isolation == Isolation.SHARED_JVM ? Isolation.OWN_JVM : conclusive, 0);
    } else if (attempt.losses + 1 < LOSSES_TO_BLAME) {
      add(range, attempt.isolation, attempt.losses + 1);
    } else {
      // A cluster may also kill JVMs and executors repeatedly because their memory limit is too
      // low.
      boolean isViolation = conclusive == Isolation.OWN_JVM;
      blame(
          range,
          WorkerResponse.Trouble.of(0, "ran alone twice, and each time " + reason, isViolation));
    }
  }

  private void blame(Range seed, WorkerResponse.Trouble trouble) {
    Attempt ended = new Attempt(seed, Isolation.OWN_JVM, 0);
    ended.outcome = new Fatal(seed.from(), trouble);
    held.put(seed.from(), ended);
  }

  /** Cancels all ranges. */
  @Override
  public void close() {
    if (!running.isEmpty()) {
      tasks.cancelAll();
    }
    running.clear();
    waiting.clear();
    held.clear();
  }
}
