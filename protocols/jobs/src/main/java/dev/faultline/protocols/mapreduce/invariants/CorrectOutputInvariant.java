package dev.faultline.protocols.mapreduce.invariants;

import dev.faultline.check.NamedInvariant;
import dev.faultline.check.Verdicts;
import dev.faultline.check.ViolationMessage;
import dev.faultline.protocols.blocks.FileStatus;
import dev.faultline.protocols.mapreduce.AttemptId;
import dev.faultline.protocols.mapreduce.JobPaths;
import dev.faultline.protocols.mapreduce.MapReduceClusterSetup;
import dev.faultline.protocols.mapreduce.MapReduceFact.AttemptComputed;
import dev.faultline.protocols.mapreduce.MapReduceFact.OutputRead;
import dev.faultline.protocols.mapreduce.job.JobFunctionException;
import dev.faultline.protocols.mapreduce.job.JobPlan;
import dev.faultline.protocols.mapreduce.job.JobRecordFormatter;
import dev.faultline.protocols.mapreduce.job.KeyValue;
import dev.faultline.protocols.mapreduce.job.SequentialJobOracle;
import dev.faultline.protocols.mapreduce.job.Stage;
import dev.faultline.protocols.mapreduce.job.StageDependency;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Every attempt, and the files that a client finds, agree with a sequential execution. */
final class CorrectOutputInvariant extends NamedInvariant {
  private static final int SHOWN = 6;

  private static final String EXAMPLE = ". Example: ";

  private final MapReduceClusterSetup cluster;
  private final JobPlan plan;
  private final SequentialJobOracle reference;

  CorrectOutputInvariant(MapReduceClusterSetup cluster) {
    super(
        JobFactSummarizer.GROUP,
        "correct-output",
        "Users write a job as if it ran sequentially. Its result must not depend on which attempts ran, failed or finished first.",
        List.of(AttemptComputed.class, OutputRead.class));
    this.cluster = cluster;
    this.plan = cluster.plan();
    this.reference = new SequentialJobOracle(plan, cluster::inputDigest);
  }

  @Override
  public boolean mayBeIdle() {
    return false;
  }

  @Override
  public void on(Fact fact, NodeId node, Verdicts verdicts) {
    try {
      if (fact instanceof AttemptComputed computed) {
        checkAttempt(computed, verdicts);
      } else if (fact instanceof OutputRead read) {
        checkFiles(read, verdicts);
      }
    } catch (JobFunctionException e) {
      verdicts.violated(
          List.of(verdicts.sighting()),
          ViolationMessage.of("a function of the job fails on the generated input")
              .withDetails(EXAMPLE + e.getMessage()));
    }
  }

  private void checkAttempt(AttemptComputed computed, Verdicts verdicts) {
    AttemptId attempt = computed.attempt();
    Stage stage = plan.stageOf(attempt.task());
    int inputs = 0;
    for (Stage parent : stage.parents()) {
      inputs += stage.dependency() == StageDependency.SHUFFLE ? parent.tasks() : 1;
    }
    if (stage.dependency() == StageDependency.INPUT
        && computed.blockDigest() != cluster.inputDigest(plan.partitionOf(attempt.task()))) {
      violated(verdicts, "%s read other data than its block of the input", attempt);
    } else if (computed.fetchedOutputs() != inputs) {
      violated(
          verdicts,
          "%s used %s outputs of earlier tasks instead of %s",
          attempt,
          computed.fetchedOutputs(),
          inputs);
    } else if (computed.outputDigest() != reference.digest(attempt.task())) {
      verdicts.violated(List.of(verdicts.sighting()), wrongRecords(attempt));
    }
  }

  private ViolationMessage wrongRecords(AttemptId attempt) {
    int task = attempt.task();
    ViolationMessage message =
        ViolationMessage.of("%s computed other records than a sequential execution", attempt);
    return reference
        .orderDependence(task)
        .map(found ->
            message
                .withSuffix(", and its reducer depends on the order of the values")
                .withDetails(
                    EXAMPLE
                        + "for the key '"
                        + JobRecordFormatter.abbreviate(found.key())
                        + "' in "
                        + plan.taskName(task)
                        + ", "
                        + call(found.values(), found.output())
                        + ", but "
                        + call(found.otherValues(), found.otherOutput())))
        .orElseGet(() ->
            message
                .withSuffix(
                    "; either its input was wrong or a function of the job is not deterministic")
                .withDetails(
                    EXAMPLE
                        + "in "
                        + plan.taskName(task)
                        + ", which should emit "
                        + JobRecordFormatter.abbreviate(reference.output(task), SHOWN)));
  }

  private static String call(List<String> values, List<KeyValue> output) {
    return JobRecordFormatter.abbreviate(values, SHOWN)
        + " gives "
        + JobRecordFormatter.abbreviate(output, SHOWN);
  }

  private void checkFiles(OutputRead read, Verdicts verdicts) {
    Stage stage = plan.output();
    int filesPerTask = cluster.config().filesPerTask();
    if (read.files().size() != stage.tasks() * filesPerTask) {
      violated(
          verdicts,
          "job %s succeeded with %s output files instead of %s",
          read.job(),
          read.files().size(),
          stage.tasks() * filesPerTask);
      return;
    }
    Map<Integer, List<FileStatus>> partitions =
        read.files().stream()
            .collect(Collectors.groupingBy(file -> JobPaths.partitionOf(file.path())));
    for (int partition = 0; partition < stage.tasks(); partition++) {
      List<FileStatus> files = partitions.getOrDefault(partition, List.of());
      // The size of each file is rounded up.
      long excessBytes = files.stream().mapToLong(FileStatus::length).sum() - stage.outputBytes();
      if (files.stream().mapToLong(FileStatus::digest).sum()
              != reference.digest(stage.firstTask() + partition)
          || files.stream().anyMatch(FileStatus::open)
          || excessBytes < 0
          || excessBytes > filesPerTask) {
        violated(
            verdicts,
            "partition %s of the output of job %s differs from that of a sequential execution",
            partition,
            read.job());
        return;
      }
    }
  }
}
