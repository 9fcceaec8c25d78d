package dev.faultline.protocols.stream.invariants;

import dev.faultline.check.FactAssertion;
import dev.faultline.protocols.kafka.KafkaFact.Committed;
import dev.faultline.protocols.stream.StreamFact.CheckpointCompleted;
import dev.faultline.protocols.stream.StreamFact.CheckpointTriggered;
import dev.faultline.protocols.stream.StreamFact.JobStarted;
import dev.faultline.protocols.stream.StreamFact.LateRecord;
import dev.faultline.protocols.stream.StreamFact.PartitionIdle;
import dev.faultline.protocols.stream.StreamFact.RecordEmitted;
import dev.faultline.protocols.stream.StreamFact.RecordProcessed;
import dev.faultline.protocols.stream.StreamFact.SourceSnapshot;
import dev.faultline.protocols.stream.StreamFact.StatusEmitted;
import dev.faultline.protocols.stream.StreamFact.WatermarkAdvanced;
import dev.faultline.protocols.stream.StreamFact.WatermarkEmitted;
import dev.faultline.protocols.stream.StreamFact.WindowSnapshot;
import dev.faultline.protocols.stream.connector.Event;
import dev.faultline.protocols.stream.connector.SinkFact.CommitRefused;
import dev.faultline.protocols.stream.connector.SinkFact.CommitStarted;
import dev.faultline.protocols.stream.connector.SinkFact.PreCommitted;
import dev.faultline.protocols.stream.connector.SinkFact.ResultWritten;
import dev.faultline.protocols.stream.connector.SinkFact.SinkSnapshot;
import dev.faultline.protocols.stream.history.KeyedWindow;
import dev.faultline.trace.Fact;
import org.jspecify.annotations.Nullable;

/** Says what a fact asserts, for the explanation of a violation. */
final class StreamFactSummarizer {
  private StreamFactSummarizer() {}

  static @Nullable FactAssertion ofCheckpoint(Fact fact) {
    return switch (fact) {
      case CheckpointTriggered triggered -> checkpoint(triggered.checkpoint(), false);
      case SourceSnapshot snapshot -> checkpoint(snapshot.checkpoint(), false);
      case WindowSnapshot snapshot -> checkpoint(snapshot.checkpoint(), false);
      case SinkSnapshot snapshot -> checkpoint(snapshot.checkpoint(), false);
      case PreCommitted preCommit -> checkpoint(preCommit.transaction().checkpoint(), false);
      case CommitStarted commit -> checkpoint(commit.transaction().checkpoint(), true);
      case CommitRefused refusal -> checkpoint(refusal.transaction().checkpoint(), true);
      case CheckpointCompleted completed -> checkpoint(completed.checkpoint(), true);
      case JobStarted started -> checkpoint(started.checkpoint(), true);
      default -> null;
    };
  }

  private static FactAssertion checkpoint(long id, boolean isComplete) {
    return new FactAssertion("checkpoint " + id, isComplete ? "complete" : "in progress");
  }

  static @Nullable FactAssertion ofLatestCheckpoint(Fact fact) {
    return switch (fact) {
      case CheckpointCompleted completed ->
          new FactAssertion("the latest checkpoint", "number " + completed.checkpoint());
      case JobStarted started ->
          new FactAssertion("the latest checkpoint", "number " + started.checkpoint());
      default -> null;
    };
  }

  static @Nullable FactAssertion ofData(Fact fact) {
    return switch (fact) {
      case RecordEmitted emitted -> new FactAssertion(describe(emitted.event()), "emitted");
      case RecordProcessed processed -> new FactAssertion(describe(processed.event()), "processed");
      case LateRecord late -> new FactAssertion(describe(late.event()), "late");
      case WatermarkAdvanced advanced ->
          new FactAssertion(
              "the watermark of subtask " + advanced.subtask(), advanced.watermark() + " ms");
      case WatermarkEmitted emitted ->
          new FactAssertion(
              "the watermark of source " + emitted.source(), emitted.watermark() + " ms");
      case StatusEmitted status ->
          new FactAssertion("source " + status.source(), status.idle() ? "idle" : "active");
      case PartitionIdle idle -> new FactAssertion("input-" + idle.partition(), "idle");
      case ResultWritten written ->
          new FactAssertion(KeyedWindow.of(written.result()).toString(), "fired");
      case Committed commit -> new FactAssertion(commit.partition().name(), "committed");
      default -> null;
    };
  }

  static String describe(Event event) {
    return "the record at offset " + event.offset() + " of input-" + event.partition();
  }
}
