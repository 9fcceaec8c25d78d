package dev.faultline.reports.page;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.fault.FaultKind;
import dev.faultline.fault.FaultSpan;
import dev.faultline.recording.Happening.Step;
import dev.faultline.recording.Recording;
import dev.faultline.reports.story.Story;
import dev.faultline.reports.story.Story.Opening;
import dev.faultline.reports.story.Story.Picture;
import dev.faultline.trace.EventKind;
import dev.faultline.trace.TypeName;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** What of a run is left out, and that the page says so. An event a microsecond here. */
class PageEventSelectorTest {
  private static final NodeId N1 = NodeId.of("n1");

  /** A run of timers, with a crash at one event. */
  private static Recording recording(int events, int crashAt) {
    Recording recording = new Recording();
    for (int event = 1; event <= events; event++) {
      boolean crash = event == crashAt;
      EventKind kind = crash ? EventKind.FAULT : EventKind.TIMER;
      TypeName type = TypeName.of(crash ? "crash" : "tick");
      recording.handled(event, event * 1_000L, kind, N1, crash ? N1 : null, type, null, 0, 0);
    }
    return recording;
  }

  private static FaultSpan crash(int at) {
    return new FaultSpan(
        "f", FaultKind.CRASH, "crash n1", List.of(N1), at * 1_000L, at * 2_000L, "");
  }

  private static Story story(Long... events) {
    return new Story(
        Opening.FACTS,
        "It broke",
        "",
        "",
        List.of(),
        new Picture(
            new TreeSet<>(List.of(events)),
            List.of(N1),
            "",
            List.of(),
            List.of(),
            "",
            List.of(),
            List.of(),
            List.of()));
  }

  private static List<Long> kept(Recording recording, PageEventSelector selection) {
    return recording.steps().stream().filter(selection::keeps).map(Step::event).toList();
  }

  @Test
  @DisplayName("of a short run nothing is left out, and nothing is said")
  void whole() {
    Recording recording = recording(2_000, 50);
    PageEventSelector selection =
        new PageEventSelector(recording, List.of(story(7L)), List.of(crash(50)), 1);

    assertThat(kept(recording, selection)).hasSize(2_000);
    assertThat(selection.details(1)).isTrue();
    assertThat(selection.notes()).isEmpty();
  }

  @Test
  @DisplayName(
      "of a long run the end is kept, and before it the explanation and what followed faults")
  void cut() {
    Recording recording = recording(260_000, 1_000);
    PageEventSelector selection =
        new PageEventSelector(recording, List.of(story(7L)), List.of(crash(1_000)), 1);

    List<Long> kept = kept(recording, selection);
    assertThat(kept).hasSize(1 + 100 + 250_000);
    assertThat(kept.subList(0, 3)).containsExactly(7L, 1_000L, 1_001L);
    assertThat(kept.get(101)).isEqualTo(10_001L);
    assertThat(selection.details(7)).isTrue();
    assertThat(selection.details(1_050)).isTrue();
    assertThat(selection.details(252_000)).isFalse();
    assertThat(selection.details(252_001)).isTrue();
    assertThat(selection.notes())
        .satisfiesExactly(
            note -> assertThat(note).contains("260 000", "250 000", "faults"),
            note -> assertThat(note).contains("8 000", "stories"));
  }

  @Test
  @DisplayName("hundreds of faults do not keep the whole run, and the page says so")
  void manyFaults() {
    Recording recording = new Recording();
    List<FaultSpan> faults = new ArrayList<>();
    for (int event = 1; event <= 100_000; event++) {
      boolean crash = event % 100 == 0;
      EventKind kind = crash ? EventKind.FAULT : EventKind.TIMER;
      TypeName type = TypeName.of(crash ? "crash" : "tick");
      recording.handled(event, event * 1_000L, kind, N1, crash ? N1 : null, type, null, 0, 0);
      if (crash) {
        faults.add(crash(event));
      }
    }
    PageEventSelector selection = new PageEventSelector(recording, List.of(story()), faults, 1);

    assertThat(recording.steps().stream().filter(step -> selection.details(step.event())))
        .hasSize(50 * 100 + 8_000);
    assertThat(selection.notes()).singleElement().asString().contains("50 of the faults");
  }

  @Test
  @DisplayName("runs that share a page share its room")
  void shared() {
    Recording recording = recording(60_000, 1_000);
    PageEventSelector alone = new PageEventSelector(recording, List.of(story()), List.of(), 1);
    PageEventSelector oneOfFive = new PageEventSelector(recording, List.of(story()), List.of(), 5);

    assertThat(kept(recording, alone)).hasSize(60_000);
    assertThat(kept(recording, oneOfFive)).hasSize(50_000);
    assertThat(oneOfFive.notes()).anyMatch(note -> note.contains("50 000"));
  }
}
