package dev.faultline.protocols.mapreduce.invariants;

import dev.faultline.check.ViolationMessage;
import dev.faultline.network.Locality;
import dev.faultline.protocols.blocks.BlockFact;
import dev.faultline.protocols.kit.CheckedProperty;
import dev.faultline.protocols.kit.PropertyChecker;
import dev.faultline.protocols.mapreduce.MapReduceClusterSetup;
import dev.faultline.protocols.mapreduce.MapReduceFact.AttemptEnded;
import dev.faultline.protocols.mapreduce.MapReduceFact.AttemptScheduled;
import dev.faultline.protocols.mapreduce.MapReduceFact.FetchFailed;
import dev.faultline.protocols.mapreduce.MapReduceFact.InputLocated;
import dev.faultline.protocols.mapreduce.MapReduceFact.JobFailed;
import dev.faultline.protocols.mapreduce.MapReduceFact.OutputLost;
import dev.faultline.protocols.mapreduce.MapReduceFact.SlotLeftFree;
import dev.faultline.protocols.mapreduce.MapReduceFact.StageSearched;
import dev.faultline.protocols.mapreduce.MapReduceFact.TaskRecovered;
import dev.faultline.protocols.mapreduce.MapReduceFact.WorkerLost;
import dev.faultline.protocols.mapreduce.MapReduceFact.WorkerRegistered;
import dev.faultline.protocols.mapreduce.MapReduceFact.WorkerSilent;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a view of each job master, and checks each of its decisions against the state before it.
 */
final class JobMasterChecker extends PropertyChecker {
  private static final List<Class<? extends Fact>> OBSERVED =
      List.of(
          BlockFact.TopologyLoaded.class,
          InputLocated.class,
          TaskRecovered.class,
          WorkerRegistered.class,
          WorkerSilent.class,
          WorkerLost.class,
          SlotLeftFree.class,
          StageSearched.class,
          AttemptScheduled.class,
          AttemptEnded.class,
          FetchFailed.class,
          OutputLost.class,
          JobFailed.class);

  private record Check(JobMasterDecisionCheck rule, CheckedProperty property) {}

  private final MapReduceClusterSetup cluster;
  private final List<Check> checks = new ArrayList<>();
  private final Map<NodeId, JobMasterStateModel> byHost = new LinkedHashMap<>();
  private List<Locality> workerLocations = List.of();

  JobMasterChecker(MapReduceClusterSetup cluster) {
    super(OBSERVED);
    this.cluster = cluster;
    declare(
        new TaskSchedulingInvariant(cluster),
        "scheduling",
        "A task that runs needlessly or too early takes a slot from one that the job is waiting for, and waiting reduces can block all maps.");
    declare(
        new DataLocalityInvariant(cluster, this::rackOf),
        "locality",
        "A task that runs away from its input without need loads the network, which is the scarcest resource of a large job.");
    declare(
        new SpeculativeExecutionInvariant(cluster),
        "backup-limits",
        "Backups compete with other attempts for slots, disks and the network. Beyond their limits they slow a job down.");
    declare(
        new FailureHandlingInvariant(cluster),
        "failure-handling",
        "Giving up too early discards good work or fails a healthy job. Keeping what is lost makes other tasks wait for it.");
  }

  private void declare(JobMasterDecisionCheck rule, String name, String reason) {
    checks.add(
        new Check(
            rule,
            property("mapreduce/" + name, reason)
                .mayBeIdle()
                .claims((fact, node) ->
                    OBSERVED.contains(fact.getClass())
                        ? JobFactSummarizer.of(fact)
                        : Optional.empty())));
  }

  private Locality rackOf(NodeId worker) {
    return workerLocations.get(cluster.storage().indexOf(worker));
  }

  @Override
  protected void check(Fact fact, NodeId node) {
    if (fact instanceof BlockFact.TopologyLoaded topology) {
      workerLocations = topology.dataNodes();
    } else if (fact instanceof InputLocated located) {
      byHost.put(node, new JobMasterStateModel(cluster.plan(), located));
    } else if (fact instanceof FetchFailed failed) {
      for (JobMasterStateModel master : byHost.values()) {
        if (master.id.equals(failed.attempt().master())) {
          failed.tasks().forEach(task -> master.tasks.get(task).fetchFailures++);
        }
      }
    } else {
      JobMasterStateModel master = Objects.requireNonNull(byHost.get(node));
      for (Check check : checks) {
        ViolationMessage violation = violation(check, fact, master);
        if (violation != null) {
          check.property().violated(violation);
        }
      }
      master.apply(fact);
    }
  }

  private static @Nullable ViolationMessage violation(
      Check check, Fact decision, JobMasterStateModel master) {
    if (decision instanceof AttemptScheduled scheduled && check.rule().appliesTo(scheduled)) {
      check.property().evaluated();
      ViolationMessage objection =
          check.rule().objection(scheduled, master.task(scheduled.attempt()), master);
      return objection == null
          ? null
          : objection.withPrefix(
              scheduled.attempt() + " was scheduled on " + scheduled.worker() + " although ");
    }
    return check.rule().violation(decision, master);
  }
}
