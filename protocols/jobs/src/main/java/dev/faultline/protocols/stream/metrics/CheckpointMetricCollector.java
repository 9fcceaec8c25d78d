package dev.faultline.protocols.stream.metrics;

import dev.faultline.figures.Metric;
import dev.faultline.figures.MetricUnit;
import dev.faultline.figures.MetricValue;
import dev.faultline.figures.Panel;
import dev.faultline.figures.Problem;
import dev.faultline.figures.ProblemThresholds;
import dev.faultline.figures.UnseenLoss;
import dev.faultline.protocols.stream.StreamFact.CheckpointAborted;
import dev.faultline.protocols.stream.StreamFact.CheckpointCompleted;
import dev.faultline.protocols.stream.StreamFact.CheckpointTriggered;
import dev.faultline.protocols.stream.StreamFact.JobStarted;
import dev.faultline.protocols.stream.StreamFact.WindowSnapshot;
import dev.faultline.protocols.stream.StreamJobSetup;
import dev.faultline.protocols.stream.history.JobStatusTracker;
import dev.faultline.trace.Crashed;
import dev.faultline.trace.Fact;
import dev.faultline.values.Durations;
import dev.faultline.values.NodeId;
import dev.faultline.values.NumberFormats;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.LongStream;

/** The checkpoints and restarts of a job. */
final class CheckpointMetricCollector {
  private static final Metric DOWNTIME =
      new Metric("downtime", "job downtime", MetricUnit.NANOSECONDS);
  private static final Metric RESTARTS = new Metric("restarts", "restarts", MetricUnit.COUNT);
  private static final Metric COMPLETED =
      new Metric("checkpoints", "checkpoints", MetricUnit.COUNT);
  private static final Metric EXPIRED =
      new Metric("checkpointsExpired", "checkpoints expired", MetricUnit.COUNT);
  private static final Metric DURATION =
      new Metric("checkpointTime", "longest checkpoint", MetricUnit.NANOSECONDS);
  private static final Metric ALIGNMENT =
      new Metric("alignmentTime", "longest alignment", MetricUnit.NANOSECONDS);
  static final List<Metric> FIGURES =
      List.of(DOWNTIME, RESTARTS, COMPLETED, EXPIRED, DURATION, ALIGNMENT);
  static final List<Metric> OF_CHECKPOINTS = List.of(COMPLETED, EXPIRED, DURATION, ALIGNMENT);

  private static final String RUNNING = "running";
  private static final String NOT_RUNNING = "not running";
  private static final String INCOMPLETE = "incomplete";
  private static final String COMPLETE = "complete";

  private final NodeId jobManager;
  private final MeasuredPeriod period;
  private final JobStatusTracker job;
  private final SortedMap<Long, Long> triggeredAt = new TreeMap<>();
  private final List<Panel.Interval> states = new ArrayList<>();
  private final List<Panel.Interval> checkpoints = new ArrayList<>();
  private boolean running;
  private long stateSince;
  private int starts;
  private int expired;
  private int expiredInWholeRun;
  private long alignment = -1;

  CheckpointMetricCollector(StreamJobSetup setup, MeasuredPeriod period, JobStatusTracker job) {
    this.jobManager = setup.jobManager();
    this.period = period;
    this.job = job;
  }

  void on(Fact fact, NodeId node, long time) {
    starts += fact instanceof JobStarted ? 1 : 0;
    expiredInWholeRun += fact instanceof CheckpointAborted aborted && aborted.expired() ? 1 : 0;
    if (time > period.to()) {
      return;
    }
    switch (fact) {
      case CheckpointTriggered triggered -> triggeredAt.put(triggered.checkpoint(), time);
      case CheckpointCompleted completed -> {
        end(completed.checkpoint(), COMPLETE, time);
        abandonBefore(completed.checkpoint(), time);
      }
      case CheckpointAborted aborted -> {
        end(aborted.checkpoint(), INCOMPLETE, time);
        expired += aborted.expired() && period.contains(time) ? 1 : 0;
      }
      case WindowSnapshot snapshot when period.contains(time) ->
          alignment = Math.max(alignment, snapshot.alignmentNanos());
      case Crashed crashed when node.equals(jobManager) -> abandonBefore(Long.MAX_VALUE, time);
      default -> {}
    }
    if (running != job.isRunning()) {
      states.add(state(time));
      running = job.isRunning();
      stateSince = time;
    }
  }

  private Panel.Interval state(long until) {
    return new Panel.Interval("job", running ? RUNNING : NOT_RUNNING, stateSince, until);
  }

  private void abandonBefore(long checkpoint, long time) {
    List.copyOf(triggeredAt.headMap(checkpoint).keySet())
        .forEach(each -> end(each, INCOMPLETE, time));
  }

  private void end(long checkpoint, String kind, long time) {
    Long start = triggeredAt.remove(checkpoint);
    if (start != null) {
      checkpoints.add(interval(checkpoint, kind, start, time));
    }
  }

  /**
   * A checkpoint that a crash interrupts ends there; the wait for a timeout is not its duration.
   */
  private Panel.Interval interval(long checkpoint, String kind, long from, long until) {
    long to = running || kind.equals(COMPLETE) ? until : Math.max(from, stateSince);
    return new Panel.Interval(
        "checkpoints", kind, from, to, "checkpoint " + checkpoint + ", " + kind);
  }

  /** Returns all checkpoints; those in progress last until the end of the load. */
  private List<Panel.Interval> all(long end) {
    List<Panel.Interval> all = new ArrayList<>(checkpoints);
    triggeredAt.forEach((checkpoint, start) ->
        all.add(interval(checkpoint, INCOMPLETE, start, period.until(end).to())));
    return all;
  }

  List<MetricValue> values(long end) {
    List<Panel.Interval> measured =
        all(end).stream().filter(each -> period.contains(each.to())).toList();
    return List.of(
        downtime(end),
        RESTARTS.exactly(Math.max(0, starts - 1)),
        COMPLETED.exactly(
            (double) measured.stream().filter(each -> each.kind().equals(COMPLETE)).count()),
        EXPIRED.exactly(expired),
        measured.stream()
            .max(Comparator.comparingLong(each -> each.to() - each.from()))
            .map(CheckpointMetricCollector::duration)
            .orElseGet(() -> DURATION.unmeasured("no checkpoint started")),
        alignment < 0
            ? ALIGNMENT.unmeasured("no barrier reached a window")
            : ALIGNMENT.exactly(alignment));
  }

  /** Reconciles the expired checkpoints with the restarts, which cover the whole run. */
  Optional<String> unmeasuredExpiries() {
    return expiredInWholeRun == expired
        ? Optional.empty()
        : Optional.of(
            NumberFormats.count(expiredInWholeRun, "checkpoint")
                + " expired in the whole run, "
                + NumberFormats.count(expired)
                + " in the measured period; restarts are those of the whole run");
  }

  /** Returns the problem of a job that was down. */
  Optional<Problem> outage(long end) {
    return downtime(end)
        .knownAmount()
        .filter(nanos -> nanos > 0)
        .map(nanos -> {
          long total = nanos.longValue();
          Optional<String> failure = describeFailure(end);
          boolean isExpected =
              failure.isEmpty() && !ProblemThresholds.isMost(total, period.overlap(0, end));
          return DOWNTIME
              .problem(
                  failure.orElse(
                      "the job was down for " + Durations.words(Duration.ofNanos(total))))
              .withLimitBelow(nanos)
              .withUnseenLoss(unseenLoss(end, isExpected));
        });
  }

  /** The clients write to the input topic, so their operations succeed while the job is down. */
  private UnseenLoss unseenLoss(long end, boolean isExpected) {
    return new UnseenLoss(
        /* discardedAt= */ List.of(),
        (from, to) -> shareDown(period.within(from, Math.min(to, end))),
        job.permanentFailure().isPresent()
            ? Long.MAX_VALUE
            : outages(period.until(end)).max().orElse(0),
        List.of(DOWNTIME),
        isExpected);
  }

  private double shareDown(MeasuredPeriod part) {
    return (double) outages(part).sum() / Math.max(1, part.to() - part.from());
  }

  private Optional<String> describeFailure(long end) {
    if (job.permanentFailure().isPresent()) {
      return Optional.of("the job failed permanently");
    }
    return !running
            && ProblemThresholds.isNotable(period.overlap(stateSince, end), period.overlap(0, end))
        ? Optional.of("the job was down when the load ended")
        : Optional.empty();
  }

  /** Returns how long each outage of the job lasted within a period. */
  private LongStream outages(MeasuredPeriod part) {
    LongStream ended =
        states.stream()
            .skip(1)
            .filter(each -> each.kind().equals(NOT_RUNNING))
            .mapToLong(each -> part.overlap(each.from(), each.to()));
    return running
        ? ended
        : LongStream.concat(ended, LongStream.of(part.overlap(stateSince, part.to())));
  }

  /** The time before the job first runs is not downtime. */
  private MetricValue downtime(long end) {
    if (states.isEmpty()) {
      return DOWNTIME.unmeasured("the job did not start during the load");
    }
    long nanos = outages(period.until(end)).sum();
    return running
        ? DOWNTIME.exactly(nanos)
        : DOWNTIME.atLeast((double) nanos, "the job was down when the load ended");
  }

  private static MetricValue duration(Panel.Interval longest) {
    double nanos = (double) (longest.to() - longest.from());
    return longest.kind().equals(COMPLETE)
        ? DURATION.exactly(nanos)
        : DURATION.atLeast(nanos, "a checkpoint did not complete");
  }

  Panel panel(long end) {
    List<Panel.Interval> intervals = new ArrayList<>(states);
    intervals.add(state(period.until(end).to()));
    intervals.addAll(all(end));
    return new Panel.Timeline(
        "The job and its checkpoints",
        intervals,
        List.of(RUNNING, NOT_RUNNING, INCOMPLETE, COMPLETE));
  }
}
