package dev.faultline.protocols.stream.invariants;

import dev.faultline.protocols.stream.StreamJobSetup;
import dev.faultline.protocols.stream.connector.Event;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The state that one attempt must have, as it follows from the records that it has handled. */
final class JobAttemptStateModel {
  /** Stands for no timestamp and no watermark; subtracting a duration from it does not overflow. */
  static final long NONE = Long.MIN_VALUE / 2;

  /** An input partition at its source. */
  static final class Split {
    long nextOffset;
    long maxTimestamp = NONE;
    boolean idle;

    /** When its latest record was emitted, on the clock of the task manager. */
    long emittedAt;
  }

  /** The watermark and status of a channel once this many of its records have been read. */
  record Progress(int afterRecords, long watermark, boolean idle) {}

  /** All records from one source to one window subtask. */
  static final class Channel {
    final List<Event> records = new ArrayList<>();
    int processed;

    /** The earliest progress that the reader can still be at. */
    Progress read = new Progress(0, NONE, false);

    final Deque<Progress> unread = new ArrayDeque<>();

    Progress latest() {
      return unread.isEmpty() ? read : unread.getLast();
    }

    /** Moves to the next progress if at most this many records precede it. */
    boolean readProgress(int maxRecords) {
      if (unread.isEmpty() || unread.getFirst().afterRecords() > maxRecords) {
        return false;
      }
      read = unread.removeFirst();
      return true;
    }
  }

  /** A window subtask with its channels, one for each source. */
  static final class Subtask {
    final List<Channel> inputs;
    WindowContents windows = new WindowContents();
    long watermark = NONE;

    Subtask(int sources) {
      this.inputs = Stream.generate(Channel::new).limit(sources).toList();
    }
  }

  final List<Split> splits;
  final List<Subtask> subtasks;

  /** The latest of its checkpoints that was completed or restored, or 0. */
  long completedCheckpoint;

  JobAttemptStateModel(StreamJobSetup setup) {
    int parallelism = setup.parallelism();
    this.splits = Stream.generate(Split::new).limit(setup.cluster().inputPartitions()).toList();
    this.subtasks = Stream.generate(() -> new Subtask(parallelism)).limit(parallelism).toList();
  }

  Channel channel(int source, int subtask) {
    return subtasks.get(subtask).inputs.get(source);
  }

  boolean hasEmitted(Event event) {
    return event.offset() < splits.get(event.partition()).nextOffset;
  }

  /** Returns the records that wait in channels. */
  Set<Event> inFlight() {
    return subtasks.stream()
        .flatMap(subtask -> subtask.inputs.stream())
        .flatMap(channel -> channel.records.stream().skip(channel.processed))
        .collect(Collectors.toSet());
  }
}
