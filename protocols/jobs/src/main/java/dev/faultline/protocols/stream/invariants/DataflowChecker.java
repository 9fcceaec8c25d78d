package dev.faultline.protocols.stream.invariants;

import dev.faultline.check.ViolationMessage;
import dev.faultline.protocols.stream.StreamFact.LateRecord;
import dev.faultline.protocols.stream.StreamFact.RecordEmitted;
import dev.faultline.protocols.stream.StreamFact.RecordProcessed;
import dev.faultline.protocols.stream.StreamFact.WatermarkAdvanced;
import dev.faultline.protocols.stream.StreamJobSetup;
import dev.faultline.protocols.stream.connector.Event;
import dev.faultline.protocols.stream.connector.SinkFact.ResultWritten;
import dev.faultline.protocols.stream.connector.WindowResult;
import dev.faultline.protocols.stream.history.EventWindowAssigner;
import dev.faultline.protocols.stream.history.KeyedWindow;
import dev.faultline.protocols.stream.history.TopicHistory;
import dev.faultline.protocols.stream.history.WindowedEventSet;
import java.util.List;
import java.util.Optional;

/** Follows each record from the input topic through its channel and windows into results. */
final class DataflowChecker {

  private final StreamJobSetup setup;
  private final TopicHistory topics;
  private final StreamInvariants invariants;
  private final EventWindowAssigner windows;
  private final WindowedEventSet late;

  DataflowChecker(StreamJobSetup setup, TopicHistory topics, StreamInvariants invariants) {
    this.setup = setup;
    this.topics = topics;
    this.invariants = invariants;
    this.windows = EventWindowAssigner.of(setup.config().window());
    this.late = new WindowedEventSet(setup);
  }

  void emitted(JobAttemptStateModel attempt, RecordEmitted fact) {
    Event event = fact.event();
    JobAttemptStateModel.Split split = attempt.splits.get(event.partition());
    if (topics.loss().isEmpty()) {
      checkIsNextInLog(event, split.nextOffset);
    }
    if (fact.subtask() != setup.subtaskOf(event.key())) {
      invariants.recordsInOrder.violated(
          StreamFactSummarizer.describe(event) + " went to a subtask that does not own its key");
    }
    attempt.channel(fact.source(), fact.subtask()).records.add(event);
    split.emittedAt = fact.nanoTime();
    split.nextOffset = event.offset() + 1;
    split.idle = false;
    split.maxTimestamp = Math.max(split.maxTimestamp, event.timestamp());
  }

  private void checkIsNextInLog(Event event, long next) {
    if (event.offset() != next) {
      invariants.recordsInOrder.violated(
          ViolationMessage.of(
              "a source emitted %s instead of the record at offset %s",
              StreamFactSummarizer.describe(event), next));
    } else if (next >= topics.endOffset(event.partition())
        || !event.equals(topics.event(event.partition(), next))) {
      invariants.recordsInOrder.violated(
          StreamFactSummarizer.describe(event) + " differs from what Kafka has committed");
    }
  }

  void processed(JobAttemptStateModel attempt, RecordProcessed fact) {
    invariants.recordsInOrder.evaluated();
    Event event = fact.event();
    JobAttemptStateModel.Subtask subtask = attempt.subtasks.get(fact.subtask());
    JobAttemptStateModel.Channel channel = subtask.inputs.get(fact.source());
    if (channel.processed == channel.records.size()
        || !channel.records.get(channel.processed).equals(event)) {
      invariants.recordsInOrder.violated(
          "subtask "
              + fact.subtask()
              + " processed "
              + StreamFactSummarizer.describe(event)
              + ", which was not the next in its channel");
      return;
    }
    channel.processed++;
    checkFired(subtask);
    for (long end : windows.endsOf(event)) {
      if (end - 1 <= subtask.watermark) {
        late.add(event, end);
      } else {
        subtask.windows.add(event, end);
      }
    }
  }

  void dropped(LateRecord fact) {
    if (!wasLate(fact.event(), fact.windowEnd())) {
      invariants.windowResults.violated(
          ViolationMessage.of(
              "%s was dropped as late before the watermark had passed its window",
              StreamFactSummarizer.describe(fact.event())));
    }
  }

  void advanced(JobAttemptStateModel attempt, WatermarkAdvanced fact) {
    JobAttemptStateModel.Subtask subtask = attempt.subtasks.get(fact.subtask());
    checkFired(subtask);
    subtask.watermark = fact.watermark();
  }

  void written(JobAttemptStateModel attempt, ResultWritten fact) {
    invariants.windowResults.evaluated();
    WindowResult result = fact.result();
    KeyedWindow window = KeyedWindow.of(result);
    JobAttemptStateModel.Subtask subtask = attempt.subtasks.get(fact.subtask());
    List<Event> expected = subtask.windows.remove(window);
    if (result.end() - 1 > subtask.watermark) {
      invariants.windowResults.violated(window + " fired before the watermark had passed it");
    } else if (expected.isEmpty() || result.start() != result.end() - windows.size()) {
      invariants.windowResults.violated(window + " fired, but no such window was open");
    } else if (!expected.equals(result.events())) {
      invariants.windowResults.violated(
          ViolationMessage.of(
              "%s fired with the wrong records: it received %d, and its result has %d",
              window, expected.size(), result.events().size()));
    }
  }

  private void checkFired(JobAttemptStateModel.Subtask subtask) {
    KeyedWindow due = subtask.windows.due(subtask.watermark);
    if (due != null) {
      invariants.windowResults.violated(due + " did not fire when the watermark passed it");
    }
  }

  /** Returns whether an event came after the watermark had passed a window, in any attempt. */
  boolean wasLate(Event event, long windowEnd) {
    return late.contains(event, windowEnd);
  }

  /** Says what the attempt still has to do with the input so far. */
  Optional<String> backlog(JobAttemptStateModel attempt) {
    for (int partition = 0; partition < attempt.splits.size(); partition++) {
      JobAttemptStateModel.Split split = attempt.splits.get(partition);
      if (split.nextOffset < topics.endOffset(partition)) {
        return Optional.of("the job has not read input-" + partition + " to its end");
      }
    }
    for (JobAttemptStateModel.Subtask subtask : attempt.subtasks) {
      if (subtask.inputs.stream().anyMatch(channel -> channel.processed < channel.records.size())) {
        return Optional.of("records remain in a channel");
      }
      if (subtask.windows.due(subtask.watermark) != null) {
        return Optional.of("a window has not fired although the watermark has passed it");
      }
    }
    return Optional.empty();
  }
}
