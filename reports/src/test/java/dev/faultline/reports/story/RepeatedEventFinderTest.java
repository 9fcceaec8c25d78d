package dev.faultline.reports.story;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.recording.Recording;
import dev.faultline.reports.story.RepeatedEventFinder.Repetition;
import dev.faultline.reports.story.Story.Gap;
import dev.faultline.trace.Fact;
import dev.faultline.trace.TraceEntry.Reported;
import dev.faultline.values.NodeId;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** What nodes did again and again. */
class RepeatedEventFinderTest {
  private static final NodeId N1 = NodeId.of("n1");

  private record GaveUp() implements Fact {}

  @Test
  @DisplayName("a habit has its time, also when a long recording has forgotten the event")
  void time() {
    Recording recording = new Recording();
    recording.reported(new Reported(7, 700, N1, new GaveUp()));
    recording.reported(new Reported(9, 900, N1, new GaveUp()));

    RepeatedEventFinder repetitions = new RepeatedEventFinder(recording, new Gap(500, 1_000, ""));

    assertThat(repetitions.facts()).extracting(Repetition::since).containsExactly(700L);
    assertThat(repetitions.facts())
        .extracting(Repetition::sentence)
        .containsExactly("gave up (2 times in all)");
  }
}
