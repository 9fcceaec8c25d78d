package dev.faultline.protocols.mapreduce.invariants;

import dev.faultline.check.NamedInvariant;
import dev.faultline.check.Verdicts;
import dev.faultline.check.ViolationMessage;
import dev.faultline.protocols.blocks.placement.PlacementPolicy;
import dev.faultline.protocols.mapreduce.AttemptId;
import dev.faultline.protocols.mapreduce.MapReduceClusterSetup;
import dev.faultline.protocols.mapreduce.MapReduceFact.AttemptComputed;
import dev.faultline.protocols.mapreduce.MapReduceFact.AttemptStarted;
import dev.faultline.protocols.mapreduce.MapReduceFact.AttemptStopped;
import dev.faultline.protocols.mapreduce.MapReduceFact.FetchEnded;
import dev.faultline.protocols.mapreduce.MapReduceFact.FetchRepeated;
import dev.faultline.protocols.mapreduce.MapReduceFact.FetchStarted;
import dev.faultline.protocols.mapreduce.job.Stage;
import dev.faultline.protocols.mapreduce.job.StageDependency;
import dev.faultline.trace.Crashed;
import dev.faultline.trace.Fact;
import dev.faultline.values.Durations;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.List;

/** A worker keeps to its slots and parallel copies, and an attempt transfers all of its input. */
final class WorkerLimitsInvariant extends NamedInvariant {
  private static final class Slot {
    final AttemptId attempt;
    int fetches;
    long fetchedBytes;

    Slot(AttemptId attempt) {
      this.attempt = attempt;
    }
  }

  private final MapReduceClusterSetup cluster;
  private final List<List<Slot>> slotsByWorker = new ArrayList<>();

  WorkerLimitsInvariant(MapReduceClusterSetup cluster) {
    super(
        JobFactSummarizer.GROUP,
        "worker-limits",
        "A worker that exceeds its slots or parallel copies, or transfers the wrong amount of data, makes the measured time of a job wrong.",
        List.of(
            AttemptStarted.class,
            FetchStarted.class,
            FetchRepeated.class,
            FetchEnded.class,
            AttemptComputed.class,
            AttemptStopped.class,
            Crashed.class));
    this.cluster = cluster;
    cluster.workers().forEach(worker -> slotsByWorker.add(new ArrayList<>()));
  }

  @Override
  public void on(Fact fact, NodeId node, Verdicts verdicts) {
    int worker = cluster.storage().indexOf(node);
    if (worker == PlacementPolicy.NONE) {
      return;
    }
    List<Slot> slots = slotsByWorker.get(worker);
    if (fact instanceof FetchStarted fetch) {
      if (++slotOf(fetch.attempt(), slots, verdicts).fetches > cluster.hadoop().parallelCopies()) {
        violated(
            verdicts,
            ViolationMessage.of(
                "%s exceeds its limit of %s parallel shuffle fetches",
                fetch.attempt(), cluster.hadoop().parallelCopies()));
      }
    } else if (fact instanceof FetchRepeated fetch) {
      checkTimeout(fetch, verdicts);
    } else if (fact instanceof FetchEnded fetch) {
      Slot slot = slotOf(fetch.attempt(), slots, verdicts);
      slot.fetches--;
      slot.fetchedBytes += fetch.bytes();
    } else if (fact instanceof AttemptStarted(AttemptId attempt)) {
      slots.add(new Slot(attempt));
      if (slots.size() > cluster.config().slots()) {
        violated(
            verdicts,
            ViolationMessage.of(
                "%s runs %s attempts at once, but has only %s slots",
                node, slots.size(), cluster.config().slots()));
      }
    } else if (fact instanceof AttemptComputed computed) {
      checkBytes(slotOf(computed.attempt(), slots, verdicts), verdicts);
    } else if (fact instanceof AttemptStopped stopped) {
      slots.remove(slotOf(stopped.attempt(), slots, verdicts));
    } else {
      slots.clear();
    }
  }

  private static Slot slotOf(AttemptId attempt, List<Slot> slots, Verdicts verdicts) {
    for (Slot slot : slots) {
      if (slot.attempt.equals(attempt)) {
        return slot;
      }
    }
    violated(
        verdicts,
        ViolationMessage.of(
            "%s is still active, although it holds no slot on its worker", attempt));
    return new Slot(attempt);
  }

  private void checkTimeout(FetchRepeated fetch, Verdicts verdicts) {
    if (fetch.waitedNanos() >= cluster.hadoop().fetchTimeout().toNanos()) {
      violated(
          verdicts,
          ViolationMessage.of(
              "a fetch of %s has not timed out after %s, although the fetch timeout is %s",
              fetch.attempt(),
              Durations.format(fetch.waitedNanos()),
              Durations.format(cluster.hadoop().fetchTimeout())));
    }
  }

  private void checkBytes(Slot slot, Verdicts verdicts) {
    Stage stage = cluster.plan().stageOf(slot.attempt.task());
    // Each output's share is rounded up to a whole byte.
    if (stage.dependency() != StageDependency.INPUT
        && Math.abs(slot.fetchedBytes - stage.inputBytes()) > stage.firstTask()) {
      violated(
          verdicts,
          ViolationMessage.of(
              "%s computed its output after fetching %s bytes, but its input has %s bytes",
              slot.attempt, slot.fetchedBytes, stage.inputBytes()));
    }
  }
}
