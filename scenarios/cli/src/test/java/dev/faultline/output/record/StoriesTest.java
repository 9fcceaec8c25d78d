package dev.faultline.output.record;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.check.Sighting;
import dev.faultline.check.Violation;
import dev.faultline.fault.FaultSpan;
import dev.faultline.history.Operation;
import dev.faultline.reports.story.Story;
import dev.faultline.reports.story.Story.Bar;
import dev.faultline.reports.story.Story.Mark;
import dev.faultline.reports.story.Story.Opening;
import dev.faultline.reports.story.Story.Step;
import dev.faultline.values.NodeId;
import java.util.Comparator;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Stories of real failures name the culprits. */
@Tag("system")
class StoriesTest {
  private static final Comparator<Step> BY_TIME = Comparator.comparingLong(Step::time);

  private static List<Step> culprits(Story story) {
    return story.steps().stream().filter(Step::culprit).toList();
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "raft/flaw-r01-commit-by-counting, 10",
    "raft/flaw-r04-forgotten-vote, 8",
    "two-phase-commit/flaw-t02-told-early, 10",
    "two-phase-commit/flaw-t04-abandoned, 13",
    "paxos/flaw-p02-own-value, 8",
    "generals/signed-two-traitors-of-four, 11"
  })
  @DisplayName("a story has few steps, in order, and all its events are in the picture")
  void steps(String name, int most) {
    Story story = Told.library(name).story();

    assertThat(story.steps()).hasSizeBetween(2, most).isSortedAccordingTo(BY_TIME);
    assertThat(story.reason()).isNotEmpty();
    List<Long> told =
        culprits(story).stream().flatMap(step -> step.events().stream()).distinct().toList();
    assertThat(story.picture().events()).containsAll(told);
  }

  @Test
  @DisplayName("facts that contradict each other are its culprits, with what they say differently")
  void facts() {
    Told run = Told.library("two-phase-commit/flaw-t02-told-early");
    Violation violation = run.violation();
    Story story = run.story();

    assertThat(story.opening()).isEqualTo(Opening.FACTS);
    assertThat(story.headline()).isEqualTo(violation.message());
    assertThat(story.picture().marks())
        .filteredOn(Mark::culprit)
        .extracting(Mark::event)
        .containsExactlyElementsOf(violation.evidence().stream().map(Sighting::event).toList());
    assertThat(story.picture().contradiction()).isEqualTo("commit ≠ abort");
    for (Sighting seen : violation.evidence()) {
      assertThat(culprits(story))
          .anyMatch(step ->
              step.events().contains(seen.event()) && step.text().contains(seen.node().name()));
    }
  }

  @Test
  @DisplayName(
      "nodes that did the same share a sentence, which has all its events and their period")
  void merged() {
    Told run = Told.library("raft/flaw-r01-commit-by-counting");

    assertThat(run.story().steps())
        .anySatisfy(step -> {
          assertThat(step.text())
              .startsWith("n4 and n1 appended entry 16")
              .endsWith("; last event at 1.771 s.");
          assertThat(step.time()).isBetween(1_764_000_000L, 1_765_000_000L);
          assertThat(step.events()).hasSize(2).isSorted();
        });
  }

  @Test
  @DisplayName("operations that contradict each other are its culprits, with who answered them")
  void operations() {
    Told run = Told.library("raft/flaw-r24-read-without-quorum");
    List<Operation> contradicting = run.violation().operations();
    Story story = run.story();

    assertThat(story.opening()).isEqualTo(Opening.OPERATIONS);
    assertThat(story.picture().operations())
        .filteredOn(Bar::culprit)
        .extracting(Bar::operation)
        .containsExactlyElementsOf(contradicting);
    assertThat(culprits(story)).hasSize(contradicting.size());
    for (Operation operation : contradicting) {
      assertThat(culprits(story))
          .anyMatch(step ->
              step.time() >= operation.invoked()
                  && step.time() <= operation.completed()
                  && step.text().startsWith(operation.client().name())
                  && step.text().matches(".*\\bn[1-3]\\b.*"));
    }
    assertThat(story.steps()).anyMatch(step -> step.text().contains("cuts"));
  }

  @Test
  @DisplayName("of a system that stands still it tells since when, and which fault struck")
  void outage() {
    Told run = Told.library("two-phase-commit/flaw-t04-abandoned");
    Story story = run.story();

    assertThat(story.opening()).isEqualTo(Opening.OUTAGE);
    assertThat(story.picture().gaps())
        .singleElement()
        .satisfies(gap -> assertThat(gap.to()).isEqualTo(run.violation().time()));
    assertThat(story.steps()).anyMatch(step -> step.text().startsWith("n1 crashes"));
  }

  @ParameterizedTest(name = "{0}: {1}")
  @CsvSource({
    "raft/flaw-r07-old-vote, delay Vote",
    "raft/flaw-r28-lease-of-a-slow-clock, clock n1 -40%",
    "raft/flaw-r33-stale-leader, cuts n4–n1"
  })
  @DisplayName("a fault that began before the story and goes on is told, whomever it names")
  void lasting(String name, String told) {
    assertThat(Told.library(name).story().steps()).anyMatch(step -> step.text().contains(told));
  }

  @Test
  @DisplayName(
      "of a lock that changed hands often it tells the two holders, the pause and the expiry")
  void pausedHolder() {
    Story story =
        Told.text(
                """
                duration: 20s
                system: { protocol: redlock, nodes: { servers: 1, resources: 1 }, config: { lease: 2s } }
                workload: { service: locks, clients: 3, rate: 7/s, keys: { count: 1 }, work: 100ms, timeout: 9s }
                faults:
                  - { on: { fact: Locked, node: c2, nth: 7, after: 20ms }, for: 4s, pause: { target: c2 } }
                """)
            .story();

    assertThat(story.steps())
        .extracting(step -> step.text().replaceAll(" = \\d+| #\\d+", ""))
        .noneMatch(text -> text.contains("c3"))
        .zipSatisfy(
            List.of(
                "c2 got the lock k1.",
                "let c2 read k1",
                "c2 pauses for 4s.",
                "found that k1 of c2 had run out",
                "c1 got the lock k1.",
                "let c1 read k1",
                "let c1 write k1",
                "let c2 write k1"),
            (text, expected) -> assertThat(text).contains(expected));
  }

  private static List<String> sentences(String scenario) {
    return Told.library(scenario).story().steps().stream().map(Step::text).toList();
  }

  @Test
  void aLateMessageThatChangedTheDecidingNodeIsShownWithItsContentAndAge() {
    assertThat(sentences("raft/flaw-r07-old-vote"))
        .anyMatch(text ->
            text.matches(
                "n3 gets Vote\\(term 77, .* sent 190ms earlier: role CANDIDATE → LEADER.*"));
  }

  @Test
  void aFactThatTheViolationCitesIsPartOfTheStepOfItsEvent() {
    Story story = Told.library("two-phase-commit/flaw-t02-told-early").story();

    assertThat(story.steps())
        .filteredOn(step -> step.text().contains("aborted T1.1"))
        .singleElement()
        .matches(Step::culprit)
        .matches(step -> step.text().startsWith("n3 gets Decision("));
  }

  @Test
  void anOrdinaryEventWithAClaimIsShownOnlyByItsFact() {
    assertThat(sentences("raft/flaw-r04-forgotten-vote"))
        .contains("n1 voted for n3 in term 24.")
        .noneMatch(text -> text.startsWith("n1 gets RequestVote"));
  }

  @Test
  void aConflictingClaimIsShownWithItsCauseButNotItsConsequences() {
    assertThat(culprits(Told.library("raft/flaw-r04-forgotten-vote").story()).getFirst().text())
        .startsWith("n2 gets Vote(term 24, granted true) from n1")
        .contains("became leader of term 24")
        .doesNotContain("sends", "after a sync");
  }

  @Test
  void aRestartIsShownWithTheStateThatItLost() {
    assertThat(sentences("two-phase-commit/flaw-t05-voted-early"))
        .anyMatch(
            text -> text.matches("n2 gets Prepare.*; no sync covers this before the crash\\."))
        .contains("n2 restarts with inDoubt 0 (was 1), locks 0 (was 1), waiting 0.");
  }

  @Test
  void aRetryIsShownAsTheSameMessageAgain() {
    assertThat(sentences("saga/flaw-t12-charged-twice"))
        .anyMatch(text -> text.matches("n3 gets Do.* again \\(as at 0.006 s\\).*"));
  }

  @Test
  void aStallIsShownWithTheEventThatBeganItAndTheFinalState() {
    assertThat(sentences("two-phase-commit/flaw-t04-abandoned"))
        .anyMatch(
            text -> text.matches("n2 gets Prepare.*inDoubt 0 → 1.* to n1 \\(lost: down\\)\\."))
        .contains("The final state of n2 and n3: inDoubt 1, locks 1, waiting 0.");
  }

  @Test
  @DisplayName("a measure that is not met is no outage")
  void measure() {
    Story story =
        Told.text(
                """
                duration: 1s
                system: { protocol: raft, nodes: 3 }
                workload: { service: kv, clients: 2, rate: 20/s }
                faults:
                  - { at: 300ms, for: 100ms, crash: { target: n2 } }
                checks: [{ messagesPerOperation: "< 1" }]
                """)
            .story();

    assertThat(story.headline()).contains("messages for each of");
    assertThat(story.reason()).isEmpty();
    assertThat(story.picture().gaps()).isEmpty();
    assertThat(story.steps()).isEmpty();
    assertThat(story.picture().faults()).extracting(FaultSpan::label).containsExactly("crash n2");
  }

  @Test
  @DisplayName("a passing run tells its faults, without those that never acted")
  void passing() {
    Story story =
        Told.text(
                """
                duration: 1s
                system: { protocol: raft, nodes: 3 }
                workload: { service: kv, clients: 2, rate: 20/s }
                faults:
                  - { at: 300ms, for: 100ms, crash: { target: n2 } }
                  - { at: 1ms, for: 10ms, crash: { target: leader } }
                  - { at: 600ms, for: 100ms, pause: { target: n3 } }
                """)
            .story();

    assertThat(story.opening()).isEqualTo(Opening.FAULTS);
    assertThat(story.steps()).isEmpty();
    assertThat(story.picture().faults())
        .extracting(FaultSpan::nodes)
        .containsExactly(List.of(NodeId.of("n2")), List.of(NodeId.of("n3")));
  }
}
