package dev.faultline.protocols.mapreduce.invariants;

import dev.faultline.check.ViolationMessage;
import dev.faultline.network.Locality;
import dev.faultline.protocols.mapreduce.MapReduceClusterSetup;
import dev.faultline.protocols.mapreduce.MapReduceFact.AttemptScheduled;
import dev.faultline.protocols.mapreduce.TaskLocality;
import dev.faultline.protocols.mapreduce.invariants.JobMasterStateModel.TaskView;
import dev.faultline.protocols.mapreduce.job.Stage;
import dev.faultline.protocols.mapreduce.job.StageDependency;
import dev.faultline.values.Durations;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A slot goes to the nearest task, and a task leaves its input only after the locality wait. */
final class DataLocalityInvariant implements JobMasterDecisionCheck {
  /** Limits the search for a nearer task, which would otherwise be quadratic in large jobs. */
  private static final int MAX_COMPARED = 32;

  private final MapReduceClusterSetup cluster;
  private final Function<NodeId, Locality> rackOf;

  DataLocalityInvariant(MapReduceClusterSetup cluster, Function<NodeId, Locality> rackOf) {
    this.cluster = cluster;
    this.rackOf = rackOf;
  }

  @Override
  public @Nullable ViolationMessage objection(
      AttemptScheduled scheduled, TaskView task, JobMasterStateModel master) {
    TaskLocality actual = locality(task, scheduled.worker(), master);
    if (actual != scheduled.locality()) {
      return ViolationMessage.of(
          "the locality that the job master reports for it (node-local, rack-local or off-rack) is wrong");
    }
    if (steps(actual) == 0 || scheduled.backup() || task.failures > 0) {
      return null;
    }
    long wait = steps(actual) * cluster.config().localityWait().toNanos();
    if (scheduled.waitedNanos() < wait) {
      return ViolationMessage.of(
          "the task has waited only %s for a worker closer to the input, and must wait %s",
          Durations.format(scheduled.waitedNanos()), Durations.format(wait));
    }
    // All maps become runnable together, so a nearer one has waited at least as long.
    Stage stage = task.stage.plan;
    boolean nearerWaits =
        stage.dependency() == StageDependency.INPUT
            && task.stage.unscheduled.stream()
                .limit(MAX_COMPARED)
                .anyMatch(other ->
                    steps(locality(master.task(stage, other), scheduled.worker(), master))
                        < steps(actual));
    return nearerWaits
        ? ViolationMessage.of("a waiting task has its input closer to that worker")
        : null;
  }

  private static int steps(TaskLocality locality) {
    return switch (locality) {
      case NODE_LOCAL, NO_PREFERENCE -> 0;
      case RACK_LOCAL -> 1;
      case OFF_RACK -> 2;
    };
  }

  private TaskLocality locality(TaskView task, NodeId worker, JobMasterStateModel master) {
    Stage stage = task.stage.plan;
    return switch (stage.dependency()) {
      case SHUFFLE -> TaskLocality.NO_PREFERENCE;
      case INPUT -> nearest(master.input.get(task.partition).locations(), worker);
      case NARROW ->
          nearest(
              stage.parents().stream()
                  .flatMap(parent -> Stream.ofNullable(master.task(parent, task.partition).holder))
                  .toList(),
              worker);
    };
  }

  private TaskLocality nearest(List<NodeId> holders, NodeId worker) {
    if (holders.contains(worker)) {
      return TaskLocality.NODE_LOCAL;
    }
    for (NodeId holder : holders) {
      if (rackOf.apply(holder).equals(rackOf.apply(worker))) {
        return TaskLocality.RACK_LOCAL;
      }
    }
    return TaskLocality.OFF_RACK;
  }
}
