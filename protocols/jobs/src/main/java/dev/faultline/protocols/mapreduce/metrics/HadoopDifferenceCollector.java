package dev.faultline.protocols.mapreduce.metrics;

import dev.faultline.diagnostic.Diagnostic;
import dev.faultline.diagnostic.DiagnosticCollector;
import dev.faultline.protocols.blocks.placement.PlacementPolicy;
import dev.faultline.protocols.mapreduce.AttemptId;
import dev.faultline.protocols.mapreduce.JobOutcome;
import dev.faultline.protocols.mapreduce.MapReduceClusterSetup;
import dev.faultline.protocols.mapreduce.MapReduceFact.AttemptEnded;
import dev.faultline.protocols.mapreduce.MapReduceFact.AttemptScheduled;
import dev.faultline.protocols.mapreduce.MapReduceFact.FetchEnded;
import dev.faultline.protocols.mapreduce.MapReduceFact.FetchFailed;
import dev.faultline.protocols.mapreduce.MapReduceFact.FetchRepeated;
import dev.faultline.protocols.mapreduce.MapReduceFact.JobFinished;
import dev.faultline.protocols.mapreduce.MapReduceFact.MasterLost;
import dev.faultline.protocols.mapreduce.MapReduceFact.MasterSilent;
import dev.faultline.protocols.mapreduce.MapReduceFact.MasterStarted;
import dev.faultline.protocols.mapreduce.MapReduceFact.OutputLost;
import dev.faultline.protocols.mapreduce.MapReduceFact.WorkerLost;
import dev.faultline.protocols.mapreduce.MapReduceFact.WorkerUnregistered;
import dev.faultline.trace.Crashed;
import dev.faultline.trace.Fact;
import dev.faultline.values.Durations;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Names the differences from Hadoop that can make a run's result too optimistic. */
public final class HadoopDifferenceCollector implements DiagnosticCollector {
  /** YARN's liveness monitors look for expired nodes this often in each expiry interval. */
  private static final int CHECKS_PER_EXPIRY = 3;

  /** The share of a job's time from which what is omitted needs a note. */
  private static final double NOTABLE_SHARE = 0.25;

  /** Containers that are granted this late hardly delay a job. */
  private static final long TOLERATED_SILENCE_NANOS = Duration.ofSeconds(10).toNanos();

  private final MapReduceClusterSetup cluster;
  private final long durationNanos;
  private final Set<Diagnostic> found = new LinkedHashSet<>();
  private boolean isJobRunning;
  private long jobStartedAt;
  private long lastScheduledAt;
  private boolean hadSilentSource;

  // None is iterated.
  private final Set<NodeId> unregistered = new HashSet<>();
  private final Set<NodeId> stoppedWorkers = new HashSet<>();
  private final Map<AttemptId, ReducerHealth> reducers = new HashMap<>();

  public HadoopDifferenceCollector(MapReduceClusterSetup cluster, long durationNanos) {
    this.cluster = cluster;
    this.durationNanos = durationNanos;
  }

  @Override
  public List<Class<? extends Fact>> observes() {
    return List.of(
        MasterStarted.class,
        JobFinished.class,
        FetchEnded.class,
        FetchFailed.class,
        FetchRepeated.class,
        OutputLost.class,
        MasterSilent.class,
        WorkerLost.class,
        MasterLost.class,
        Crashed.class,
        WorkerUnregistered.class,
        AttemptScheduled.class,
        AttemptEnded.class);
  }

  @Override
  public void on(Fact fact, NodeId node, long time) {
    if (time >= durationNanos) {
      return;
    }
    switch (fact) {
      case MasterStarted started -> {
        jobStartedAt = isJobRunning ? jobStartedAt : time;
        isJobRunning = true;
        stoppedWorkers.clear();
      }
      case AttemptScheduled scheduled -> lastScheduledAt = time;
      case MasterSilent silent
          when lastScheduledAt > time - silent.silentNanos() + TOLERATED_SILENCE_NANOS ->
          found.add(
              MapReduceDiagnostics.RESOURCE_MANAGER
                  .of(
                      "attempts started while the master could not reach the resource manager; YARN grants no containers then, so the job takes longer")
                  .withSubject("unreachable"));
      case FetchRepeated repeated ->
          hadSilentSource |= repeated.waitedNanos() > cluster.hadoop().fetchTimeout().toNanos() / 2;
      case OutputLost lost when lost.fetchFailures() > 0 && hadSilentSource ->
          found.add(
              MapReduceDiagnostics.FETCH_FAILURES
                  .of(
                      "maps ran again after fetches from a silent worker timed out; Hadoop's reducers report those only after repeated failures, so the job can wait until the worker expires")
                  .withSubject("map"));
      case AttemptEnded ended -> reducers.remove(ended.attempt());
      case WorkerUnregistered left -> unregistered.add(node);
      case FetchEnded ended -> healthOf(ended.attempt()).fetched(ended.outputs());
      case FetchFailed failed -> {
        if (healthOf(failed.attempt()).failed(failed.tasks())) {
          found.add(
              MapReduceDiagnostics.FETCH_FAILURES
                  .of(
                      "a reducer could not fetch much of its input, which counts only against the maps here; in Hadoop it also fails itself (Exceeded MAX_FAILED_UNIQUE_FETCHES), so the job can fail, and sooner")
                  .withSubject("reducer"));
        }
      }
      case JobFinished finished -> {
        if (isJobRunning
            && finished.outcome() == JobOutcome.SUCCEEDED
            && omitsMuchOf(time - jobStartedAt)) {
          found.add(
              MapReduceDiagnostics.TASK_OVERHEAD
                  .of(
                      "the job can take a quarter longer or more in Hadoop: times omit the start of containers and the merging of spills")
                  .withRemedy("add them as a task's overhead"));
        }
        isJobRunning = false;
      }
      case WorkerLost lost when !lost.restarted() ->
          expired("worker", cluster.hadoop().workerExpiry());
      case WorkerLost lost -> {
        if (!unregistered.remove(lost.suspect())) {
          found.add(
              MapReduceDiagnostics.FAILURE_DETECTION
                  .of(
                      "the restart of a worker was noticed at once; YARN waits for its expiry, unless yarn.nodemanager.address has a fixed port")
                  .withSubject("restart"));
        }
      }
      case MasterLost lost when !lost.exited() ->
          expired("job master", cluster.hadoop().masterExpiry());
      case Crashed() when isJobRunning && node.equals(cluster.resourceManager()) ->
          found.add(
              MapReduceDiagnostics.RESOURCE_MANAGER
                  .of(
                      "the job continued without the resource manager; YARN grants no containers meanwhile, and loses the job in a restart unless yarn.resourcemanager.recovery.enabled is set")
                  .withSubject("down"));
      case Crashed() when cluster.storage().indexOf(node) != PlacementPolicy.NONE ->
          workerStopped(node);
      default -> {}
    }
  }

  private boolean omitsMuchOf(long jobNanos) {
    return !cluster.config().job().statesOverhead()
        && OmittedJobTime.nanos(cluster) >= NOTABLE_SHARE * (double) jobNanos;
  }

  private void workerStopped(NodeId worker) {
    stoppedWorkers.add(worker);
    if (isJobRunning && 2 * stoppedWorkers.size() >= cluster.workers().size()) {
      found.add(
          MapReduceDiagnostics.MASTER_HOST.of(
              "the job master outlived half of the workers or more; Hadoop's runs on one of them, so the job can take longer or fail"));
    }
  }

  private ReducerHealth healthOf(AttemptId attempt) {
    return reducers.computeIfAbsent(
        attempt, first -> new ReducerHealth(cluster.plan().stageOf(first.task())));
  }

  private void expired(String role, Duration expiry) {
    found.add(
        MapReduceDiagnostics.FAILURE_DETECTION
            .of(
                "YARN would notice the expired "
                    + role
                    + " up to "
                    + Durations.words(expiry.dividedBy(CHECKS_PER_EXPIRY))
                    + " later, at its next check")
            .withSubject(role));
  }

  @Override
  public List<Diagnostic> diagnose(long end) {
    return List.copyOf(found);
  }
}
