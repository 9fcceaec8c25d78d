package dev.faultline.protocols.stream.invariants;

import dev.faultline.check.FactAssertion;
import dev.faultline.check.RootCauseInvariant;
import dev.faultline.check.Verdicts;
import dev.faultline.check.ViolationMessage;
import dev.faultline.protocols.stream.StreamFact.BackPressured;
import dev.faultline.protocols.stream.StreamFact.JobStarted;
import dev.faultline.protocols.stream.StreamFact.RecordEmitted;
import dev.faultline.protocols.stream.StreamFact.RecordProcessed;
import dev.faultline.protocols.stream.StreamFact.RecordRestored;
import dev.faultline.protocols.stream.config.StreamConfig;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** A source stops when the buffers of a channel are full, and only then. */
final class BackPressureInvariant extends RootCauseInvariant {
  private static final class Channel {
    long inBuffers;

    /** Records from an unaligned checkpoint come first, and occupy no buffer. */
    long restored;
  }

  private final int parallelism;

  /** The records that fit in the buffers at one end of a channel. */
  private final long capacity;

  /** The channels of the latest attempt, by source and then by subtask. */
  private final Channel[] channels;

  private long attempt;

  BackPressureInvariant(StreamConfig config) {
    super(
        "stream/back-pressure",
        "Buffered records delay barriers and hide lag, so their number decides how long aligned checkpoints take under load.",
        List.of(
            JobStarted.class,
            RecordEmitted.class,
            RecordRestored.class,
            RecordProcessed.class,
            BackPressured.class));
    this.parallelism = config.flink().parallelism();
    this.capacity = (long) config.flink().channelBuffers() * config.recordsPerBuffer();
    this.channels = new Channel[parallelism * parallelism];
  }

  @Override
  public void on(Fact fact, NodeId node, Verdicts verdicts) {
    switch (fact) {
      case RecordEmitted emitted when emitted.attempt() == attempt -> onEmitted(emitted, verdicts);
      case RecordProcessed processed when processed.attempt() == attempt -> {
        Channel channel = channel(processed.source(), processed.subtask());
        if (channel.restored > 0) {
          channel.restored--;
        } else {
          channel.inBuffers--;
        }
      }
      case RecordRestored restored when restored.attempt() == attempt ->
          channel(restored.source(), restored.subtask()).restored++;
      case BackPressured pressure when pressure.attempt() == attempt && pressure.blocked() ->
          onBlocked(pressure.source(), verdicts);
      case JobStarted started -> {
        attempt = started.attempt();
        Arrays.setAll(channels, index -> new Channel());
      }
      default -> {}
    }
  }

  private void onEmitted(RecordEmitted emitted, Verdicts verdicts) {
    long records = ++channel(emitted.source(), emitted.subtask()).inBuffers;
    // The record that the task is processing has left its buffer.
    if (records > 2 * capacity + 1) {
      verdicts.violated(
          List.of(verdicts.sighting()),
          "source %d has %d records in flight to subtask %d, but their buffers hold %d",
          emitted.source(),
          records,
          emitted.subtask(),
          2 * capacity);
    }
  }

  private void onBlocked(int source, Verdicts verdicts) {
    if (IntStream.range(0, parallelism)
        .allMatch(subtask -> channel(source, subtask).inBuffers < capacity)) {
      verdicts.violated(
          List.of(verdicts.sighting()),
          ViolationMessage.of(
              "source %d reports back pressure, although each of its channels has a free buffer",
              source));
    }
  }

  private Channel channel(int source, int subtask) {
    return channels[source * parallelism + subtask];
  }

  @Override
  public Optional<FactAssertion> claim(Fact fact, NodeId node) {
    return switch (fact) {
      case RecordEmitted emitted ->
          Optional.of(new FactAssertion("source " + emitted.source(), "reading"));
      case BackPressured pressure ->
          Optional.of(
              new FactAssertion(
                  "source " + pressure.source(), pressure.blocked() ? "stopped" : "reading"));
      default -> Optional.empty();
    };
  }
}
