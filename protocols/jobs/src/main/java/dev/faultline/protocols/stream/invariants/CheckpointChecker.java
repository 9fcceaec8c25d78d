package dev.faultline.protocols.stream.invariants;

import dev.faultline.check.Sighting;
import dev.faultline.check.ViolationMessage;
import dev.faultline.protocols.stream.StreamFact.JobStarted;
import dev.faultline.protocols.stream.StreamFact.SourceSnapshot;
import dev.faultline.protocols.stream.StreamFact.WindowSnapshot;
import dev.faultline.protocols.stream.StreamJobSetup;
import dev.faultline.protocols.stream.config.CheckpointingMode;
import dev.faultline.protocols.stream.connector.Committable;
import dev.faultline.protocols.stream.connector.SinkFact.SinkSnapshot;
import dev.faultline.protocols.stream.connector.SinkState;
import dev.faultline.protocols.stream.connector.SourceOffset;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Checks that each checkpoint is a consistent cut, and derives the state of a restored attempt. */
final class CheckpointChecker {
  /** The length of each of a source's channels at its barrier. */
  private record SourceCut(List<Integer> emitted, Sighting seen) {}

  /** How far a window subtask had read each of its channels at its snapshot. */
  private record WindowCut(List<Integer> processed, WindowContents windows) {}

  private static final class Cut {
    final JobAttemptStateModel attempt;
    final long[] offsets;
    final SortedMap<Integer, SourceCut> sources = new TreeMap<>();
    final SortedMap<Integer, WindowCut> windows = new TreeMap<>();
    final Map<Integer, SinkState> sinks = new HashMap<>();

    Cut(JobAttemptStateModel attempt) {
      this.attempt = attempt;
      this.offsets = new long[attempt.splits.size()];
    }
  }

  private final StreamJobSetup setup;
  private final StreamInvariants invariants;

  /** The latest complete checkpoint and those after it. */
  private final SortedMap<Long, Cut> cuts = new TreeMap<>();

  private long latest;
  private @Nullable Sighting latestCompletion;

  CheckpointChecker(StreamJobSetup setup, StreamInvariants invariants) {
    this.setup = setup;
    this.invariants = invariants;
  }

  private Cut cut(JobAttemptStateModel attempt, long checkpoint) {
    Cut cut = cuts.computeIfAbsent(checkpoint, id -> new Cut(attempt));
    if (!cut.attempt.equals(attempt)) {
      invariants.consistentCheckpoints.violated(
          ViolationMessage.of(
              "tasks of two different execution attempts of the job took part in checkpoint %s",
              checkpoint));
    }
    return cut;
  }

  void snapshot(JobAttemptStateModel attempt, SourceSnapshot fact, Sighting seen) {
    Cut cut = cut(attempt, fact.checkpoint());
    cut.sources.put(
        fact.source(),
        new SourceCut(
            attempt.subtasks.stream()
                .map(each -> each.inputs.get(fact.source()).records.size())
                .toList(),
            seen));
    for (int partition = 0; partition < cut.offsets.length; partition++) {
      if (setup.sourceOf(partition) == fact.source()) {
        cut.offsets[partition] = attempt.splits.get(partition).nextOffset;
        if (!fact.offsets().contains(new SourceOffset(partition, cut.offsets[partition]))) {
          invariants.consistentCheckpoints.violated(
              "checkpoint "
                  + fact.checkpoint()
                  + " does not store offset "
                  + cut.offsets[partition]
                  + " of input-"
                  + partition
                  + ", at which its barrier was emitted");
        }
      }
    }
  }

  void snapshot(JobAttemptStateModel attempt, WindowSnapshot fact) {
    JobAttemptStateModel.Subtask subtask = attempt.subtasks.get(fact.subtask());
    cut(attempt, fact.checkpoint())
        .windows
        .put(
            fact.subtask(),
            new WindowCut(
                subtask.inputs.stream().map(each -> each.processed).toList(),
                subtask.windows.copy()));
  }

  void snapshot(JobAttemptStateModel attempt, SinkSnapshot fact) {
    cut(attempt, fact.checkpoint()).sinks.put(fact.subtask(), fact.state());
  }

  void completed(long checkpoint, Sighting seen) {
    invariants.consistentCheckpoints.evaluated();
    Cut cut = cuts.get(checkpoint);
    if (checkpoint < latest) {
      invariants.restoresLatest.violated(
          latestCompletion,
          "the job went back to checkpoint "
              + checkpoint
              + " after checkpoint "
              + latest
              + " was complete");
    } else if (cut == null
        || cut.sources.size() + cut.windows.size() + cut.sinks.size() < 3 * setup.parallelism()) {
      invariants.consistentCheckpoints.violated(
          "checkpoint " + checkpoint + " counts as complete without the snapshots of all tasks");
    } else {
      cut.sources.forEach((source, barrier) ->
          cut.windows.forEach((subtask, state) ->
              checkChannel(
                  checkpoint,
                  state.processed().get(source) - barrier.emitted().get(subtask),
                  barrier.seen())));
      cut.attempt.completedCheckpoint = checkpoint;
      latest = checkpoint;
      latestCompletion = seen;
      cuts.headMap(checkpoint).clear();
    }
  }

  private void checkChannel(long checkpoint, int beyondBarrier, Sighting barrier) {
    if (beyondBarrier > 0 && setup.flink().checkpointingMode() == CheckpointingMode.EXACTLY_ONCE) {
      invariants.consistentCheckpoints.violated(
          barrier,
          "the state in checkpoint " + checkpoint + " includes records from after a barrier");
    } else if (beyondBarrier < 0 && !setup.flink().unaligned()) {
      invariants.consistentCheckpoints.violated(
          barrier,
          "the state in checkpoint " + checkpoint + " lacks records from before a barrier");
    }
  }

  /** Returns the state with which an attempt must start. */
  JobAttemptStateModel restore(JobStarted fact, Sighting seen) {
    invariants.restoresLatest.evaluated();
    // A checkpoint can survive a crash of the job manager before it is reported as complete.
    if (fact.checkpoint() != latest) {
      completed(fact.checkpoint(), seen);
    }
    return stateAt(fact.checkpoint());
  }

  /** Returns the state in the latest complete checkpoint. */
  JobAttemptStateModel latestState() {
    return stateAt(latest);
  }

  private JobAttemptStateModel stateAt(long checkpoint) {
    JobAttemptStateModel attempt = new JobAttemptStateModel(setup);
    Cut cut = cuts.get(checkpoint);
    if (cut != null) {
      for (int partition = 0; partition < cut.offsets.length; partition++) {
        attempt.splits.get(partition).nextOffset = cut.offsets[partition];
      }
      cut.windows.forEach((subtask, state) -> restoreSubtask(attempt, cut, subtask, state));
    }
    return attempt;
  }

  /** The records that an unaligned barrier overtook return to their channels. */
  private static void restoreSubtask(
      JobAttemptStateModel attempt, Cut cut, int subtask, WindowCut state) {
    attempt.subtasks.get(subtask).windows = state.windows().copy();
    cut.sources.forEach((source, barrier) -> {
      for (int i = state.processed().get(source); i < barrier.emitted().get(subtask); i++) {
        attempt
            .channel(source, subtask)
            .records
            .add(cut.attempt.channel(source, subtask).records.get(i));
      }
    });
  }

  /** Returns the transactions that a sink subtask has stored in the latest complete checkpoint. */
  List<Committable> committables(int subtask) {
    Cut cut = cuts.get(latest);
    return cut == null ? List.of() : cut.sinks.getOrDefault(subtask, SinkState.INITIAL).pending();
  }
}
