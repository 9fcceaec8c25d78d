package dev.faultline.protocols.mapreduce.metrics;

import dev.faultline.diagnostic.Diagnostic;
import dev.faultline.figures.Measurements;
import dev.faultline.figures.Metric;
import dev.faultline.figures.MetricCollector;
import dev.faultline.figures.MetricValue;
import dev.faultline.figures.Panel;
import dev.faultline.figures.Problem;
import dev.faultline.protocols.blocks.FileStatus;
import dev.faultline.protocols.mapreduce.AttemptId;
import dev.faultline.protocols.mapreduce.JobOutcome;
import dev.faultline.protocols.mapreduce.MapReduceClusterSetup;
import dev.faultline.protocols.mapreduce.MapReduceFact;
import dev.faultline.protocols.mapreduce.MasterId;
import dev.faultline.protocols.mapreduce.TaskLocality;
import dev.faultline.protocols.mapreduce.job.JobFunctionException;
import dev.faultline.protocols.mapreduce.job.JobRecordFormatter;
import dev.faultline.protocols.mapreduce.job.JobSettings;
import dev.faultline.protocols.mapreduce.job.KeyValue;
import dev.faultline.protocols.mapreduce.job.SequentialJobOracle;
import dev.faultline.protocols.mapreduce.job.StageDependency;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import dev.faultline.values.NumberFormats;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/** Measures the jobs that start between the warm-up and the end of the load. */
public final class JobMetricCollector implements MetricCollector {
  private static final int RECORDS_SHOWN = 3;

  private final MapReduceClusterSetup cluster;
  private final long warmUp;
  private final long loadEnd;
  private final TaskAttemptHistory log = new TaskAttemptHistory();
  private final List<JobCompletionTimes.Submission> submissions = new ArrayList<>();
  private final BitSet started = new BitSet();
  private final BitSet finished = new BitSet();
  private final SortedMap<Integer, JobOutcome> failures = new TreeMap<>();
  private final TaskFailureCauses causes;
  private int firstMeasuredJob = 1;
  private int masterRestarts;
  private long bytesShuffled;
  private List<FileStatus> lastOutput = List.of();

  public JobMetricCollector(MapReduceClusterSetup cluster, long warmUpNanos, long durationNanos) {
    this.cluster = cluster;
    this.causes = new TaskFailureCauses(cluster.plan());
    this.warmUp = warmUpNanos;
    this.loadEnd = durationNanos;
  }

  @Override
  public List<Metric> metrics() {
    return MapReduceMetrics.ALL;
  }

  @Override
  public void on(Fact fact, NodeId node, long time) {
    if (time >= loadEnd) {
      return;
    }
    if (fact instanceof MapReduceFact.FetchEnded fetch) {
      if (isMeasured(fetch.attempt()) && dependency(fetch.attempt()) == StageDependency.SHUFFLE) {
        bytesShuffled += fetch.bytes();
      }
    } else if (fact instanceof MapReduceFact.MasterStarted(MasterId master)) {
      masterStarted(master, time);
    } else if (fact instanceof MapReduceFact.JobFinished(int job, JobOutcome outcome)) {
      finished.set(job);
      if (outcome != JobOutcome.SUCCEEDED) {
        failures.put(job, outcome);
      }
    } else if (fact instanceof MapReduceFact.OutputRead read) {
      finished.set(read.job());
      lastOutput = read.files();
    } else {
      log.on(fact, node, time);
      causes.on(fact);
    }
  }

  private void masterStarted(MasterId master, long time) {
    if (time < warmUp) {
      firstMeasuredJob = Math.max(firstMeasuredJob, master.job() + 1);
    } else if (master.job() >= firstMeasuredJob) {
      started.set(master.job());
      masterRestarts += master.attempt() > 1 ? 1 : 0;
    }
  }

  @Override
  public void onOperation(long scheduled, long ended, boolean succeeded) {
    if (scheduled >= warmUp) {
      submissions.add(new JobCompletionTimes.Submission(scheduled, ended, succeeded));
    }
  }

  @Override
  public Measurements measure(long end) {
    long until = Math.min(end, loadEnd);
    List<TaskAttemptTimeline> all = log.resolve();
    List<MetricValue> values =
        values(all.stream().filter(attempt -> isMeasured(attempt.id())).toList(), until);
    List<Panel> panels =
        all.isEmpty() ? List.of() : List.of(new GanttChart(cluster, until).of(all));
    return new Measurements(values, panels)
        .withDiagnostics(diagnostics())
        .withInapplicable(inapplicable(values))
        .withProblems(problems(until));
  }

  /** A job that is still running is a problem only if no job before it has ended either. */
  private List<Problem> problems(long until) {
    int failed = failures.tailMap(firstMeasuredJob).size();
    if (failed > 0) {
      return List.of(
          MapReduceMetrics.FAILED_JOBS
              .problem(NumberFormats.count(failed, "job") + " failed")
              .withEquivalentChecks("availability"));
    }
    if (started.isEmpty() || submissions.isEmpty() || started.intersects(finished)) {
      return List.of();
    }
    return new JobCompletionTimes(submissions, until)
        .mean().knownAmount().stream()
            .map(nanos ->
                MapReduceMetrics.JOB_TIME
                    .problem("no job finished")
                    .withLimitBelow(nanos)
                    .withEquivalentChecks("availability", "figure.longestJobTime"))
            .toList();
  }

  private List<MetricValue> values(List<TaskAttemptTimeline> attempts, long until) {
    JobCompletionTimes times = new JobCompletionTimes(submissions, until);
    double slotNanos = slotNanos(attempts, attempt -> true, until);
    double wastedNanos =
        slotNanos(
            attempts,
            attempt ->
                attempt.discarded()
                    || attempt.replaced
                    || failures.containsKey(attempt.id().master().job()),
            until);
    List<TaskAttemptTimeline> backups =
        attempts.stream().filter(attempt -> attempt.scheduled.backup()).toList();
    List<TaskLocality> maps =
        attempts.stream()
            .filter(attempt -> dependency(attempt.id()) == StageDependency.INPUT)
            .map(attempt -> attempt.scheduled.locality())
            .toList();
    return List.of(
        times.mean(),
        times.longest(),
        total(MapReduceMetrics.FAILED_JOBS, failures.tailMap(firstMeasuredJob).size()),
        total(MapReduceMetrics.SLOT_TIME, slotNanos),
        share(MapReduceMetrics.WASTED, wastedNanos, slotNanos),
        total(MapReduceMetrics.BACKUPS_STARTED, backups.size()),
        count(MapReduceMetrics.BACKUPS_WON, backups, TaskAttemptTimeline::completed),
        count(MapReduceMetrics.RECOMPUTED, attempts, attempt -> attempt.recomputes),
        count(MapReduceMetrics.FAILED_ATTEMPTS, attempts, TaskAttemptTimeline::failed),
        total(MapReduceMetrics.MASTER_RESTARTS, masterRestarts),
        share(
            MapReduceMetrics.NODE_LOCAL,
            Collections.frequency(maps, TaskLocality.NODE_LOCAL),
            maps.size()),
        share(
            MapReduceMetrics.OFF_RACK,
            Collections.frequency(maps, TaskLocality.OFF_RACK),
            maps.size()),
        total(MapReduceMetrics.SHUFFLED, (double) bytesShuffled));
  }

  private static double slotNanos(
      List<TaskAttemptTimeline> attempts, Predicate<TaskAttemptTimeline> counts, long until) {
    return attempts.stream()
        .filter(counts)
        .mapToDouble(attempt -> (double) attempt.slotNanos(until))
        .sum();
  }

  private MetricValue count(
      Metric figure, List<TaskAttemptTimeline> attempts, Predicate<TaskAttemptTimeline> counts) {
    return total(figure, (double) attempts.stream().filter(counts).count());
  }

  private MetricValue total(Metric figure, double amount) {
    if (started.isEmpty()) {
      return figure.unmeasured(JobCompletionTimes.NO_JOB);
    }
    return allFinished()
        ? figure.exactly(amount)
        : figure.atLeast(amount, JobCompletionTimes.UNFINISHED);
  }

  /** Waste and remote reads come late in a job, so the share of an unfinished one would mislead. */
  private MetricValue share(Metric figure, double part, double whole) {
    if (!allFinished()) {
      return figure.unmeasured(JobCompletionTimes.UNFINISHED);
    }
    return whole == 0
        ? figure.unmeasured("no task ran in the measured period")
        : figure.exactly(part / whole);
  }

  private boolean allFinished() {
    return submissions.stream().allMatch(job -> job.ended() < loadEnd)
        && started.stream().allMatch(finished::get);
  }

  /** Keeps the summary of an uneventful run short. */
  private List<Metric> inapplicable(List<MetricValue> values) {
    List<Metric> unused =
        new ArrayList<>(
            List.of(
                MapReduceMetrics.FAILED_JOBS,
                MapReduceMetrics.BACKUPS_WON,
                MapReduceMetrics.RECOMPUTED,
                MapReduceMetrics.FAILED_ATTEMPTS,
                MapReduceMetrics.MASTER_RESTARTS,
                MapReduceMetrics.OFF_RACK,
                MapReduceMetrics.SHUFFLED));
    for (MetricValue value : values) {
      if (value.knownAmount().orElse(0.0) > 0) {
        unused.remove(
            value.metric().equals(MapReduceMetrics.BACKUPS_STARTED)
                ? MapReduceMetrics.BACKUPS_WON
                : value.metric());
      }
    }
    if (submissions.size() < 2) {
      unused.add(MapReduceMetrics.LONGEST_JOB_TIME);
    }
    return unused;
  }

  private List<Diagnostic> diagnostics() {
    List<Diagnostic> found = new ArrayList<>();
    if (!lastOutput.isEmpty()
        && !cluster.config().job().function().equals(JobSettings.DEFAULT.function())) {
      output().map(MapReduceDiagnostics.OUTPUT::of).ifPresent(found::add);
    }
    if (!failures.isEmpty()) {
      found.add(
          MapReduceDiagnostics.JOB_FAILED.of(
              "job "
                  + failures.firstKey()
                  + " "
                  + failures.firstEntry().getValue().description()
                  + causes.of(failures.firstKey()).map(cause -> ": " + cause).orElse("")));
    }
    return found;
  }

  /** Files hold only digests, so the records are those of the reference, if the digests agree. */
  private Optional<String> output() {
    SequentialJobOracle reference = new SequentialJobOracle(cluster.plan(), cluster::inputDigest);
    List<KeyValue> records = new ArrayList<>();
    long digest = 0;
    try {
      for (int task = cluster.plan().output().firstTask(); task < cluster.plan().tasks(); task++) {
        records.addAll(reference.output(task));
        digest += reference.digest(task);
      }
    } catch (JobFunctionException reportedByTheChecks) {
      return Optional.empty();
    }
    return digest == lastOutput.stream().mapToLong(FileStatus::digest).sum()
        ? Optional.of("output: " + JobRecordFormatter.abbreviate(records, RECORDS_SHOWN))
        : Optional.empty();
  }

  private boolean isMeasured(AttemptId attempt) {
    return attempt.master().job() >= firstMeasuredJob;
  }

  private StageDependency dependency(AttemptId attempt) {
    return cluster.plan().stageOf(attempt.task()).dependency();
  }
}
