package dev.faultline.recording;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.trace.EventKind;
import dev.faultline.trace.TraceListener;
import dev.faultline.trace.TypeName;
import dev.faultline.values.NodeId;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TailRecorderTest {
  /** The tail has 500 events. */
  private static final int SERVERS = 10_000;

  private static final int PLANNED_EVENTS = 20_000;

  private final Recording recording = new Recording();
  private final TailRecorder tail = new TailRecorder(recording, SERVERS, PLANNED_EVENTS);
  private int snapshots;

  private record CounterView(long handled) {}

  @BeforeEach
  void start() {
    tail.start(true);
  }

  /** Plays an event in each nanosecond. One node acts rarely, and two act often. */
  private void play(TraceListener tape, int events) {
    long[] handled = new long[3];
    for (int event = 1; event <= events; event++) {
      int index = event % 1_700 == 0 ? 2 : event % 2;
      NodeId node = NodeId.of("n" + index);
      tape.handled(event, event, EventKind.TIMER, node, null, TypeName.of("tick"), null, 0, 0);
      handled[index]++;
      tape.acted(
          event,
          node,
          () -> {
            snapshots++;
            return Optional.of(new CounterView(handled[index]));
          });
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {30, PLANNED_EVENTS, PLANNED_EVENTS + 700})
  void keepsWhatARecordingKeepsThatKnowsTheLength(int events) {
    Recording expected = new Recording();
    expected.keepOnlyEndOf(events, SERVERS);
    play(expected, events);

    play(tail, events);

    assertThat(tail.finish(events)).isTrue();
    assertThat(recording.happenings()).isEqualTo(expected.happenings());
    assertThat(recording.changes()).isEqualTo(expected.changes());
    assertThat(recording.forgotten()).isEqualTo(expected.forgotten());
  }

  @Test
  void takesSnapshotsOnlyNearTheEnd() {
    play(tail, PLANNED_EVENTS);

    assertThat(snapshots).isLessThan(1_000);
  }

  @ParameterizedTest
  @ValueSource(ints = {PLANNED_EVENTS / 2, PLANNED_EVENTS - 300})
  void aRunThatStopsEarlyHasNoCompleteTail(int events) {
    play(tail, events);

    assertThat(tail.finish(events)).isFalse();
  }
}
