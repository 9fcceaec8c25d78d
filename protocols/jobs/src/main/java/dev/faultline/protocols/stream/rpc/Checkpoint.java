package dev.faultline.protocols.stream.rpc;

import dev.faultline.protocols.stream.StreamJobSetup;
import dev.faultline.protocols.stream.connector.Event;
import dev.faultline.protocols.stream.connector.SinkState;
import dev.faultline.protocols.stream.connector.SourceOffset;
import dev.faultline.protocols.stream.connector.WindowResult;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/** The state of all tasks of a job, by subtask index. */
public record Checkpoint(long id, List<SourceState> sources, List<WindowState> windows) {
  /** The snapshot of a source, with the unsent records that an unaligned barrier overtook. */
  public record SourceState(List<SourceOffset> offsets, List<Event> inFlight) {
    public SourceState {
      offsets = List.copyOf(offsets);
      inFlight = List.copyOf(inFlight);
    }
  }

  /** The snapshot of a window subtask, with the input that unaligned barriers overtook. */
  public record WindowState(List<WindowResult> open, SinkState sink, List<Event> inFlight) {
    public WindowState {
      open = List.copyOf(open);
      inFlight = List.copyOf(inFlight);
    }
  }

  public Checkpoint {
    sources = List.copyOf(sources);
    windows = List.copyOf(windows);
  }

  /** Returns the state of a new job, which reads each partition from its beginning. Its id is 0. */
  public static Checkpoint initial(StreamJobSetup setup) {
    return new Checkpoint(
        0,
        IntStream.range(0, setup.parallelism()).mapToObj(source -> initial(setup, source)).toList(),
        Collections.nCopies(
            setup.parallelism(), new WindowState(List.of(), SinkState.INITIAL, List.of())));
  }

  private static SourceState initial(StreamJobSetup setup, int source) {
    return new SourceState(
        IntStream.range(0, setup.cluster().inputPartitions())
            .filter(partition -> setup.sourceOf(partition) == source)
            .mapToObj(partition -> new SourceOffset(partition, 0))
            .toList(),
        List.of());
  }

  /** Returns the offsets of all sources, ordered by partition. */
  public List<SourceOffset> offsets() {
    return sources.stream()
        .flatMap(source -> source.offsets().stream())
        .sorted(Comparator.comparingInt(SourceOffset::partition))
        .toList();
  }
}
