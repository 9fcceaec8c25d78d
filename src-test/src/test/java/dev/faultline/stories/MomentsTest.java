package dev.faultline.stories;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import dev.faultline.fault.FaultSpan;
import dev.faultline.history.Operation;
import dev.faultline.reports.story.DrawnState;
import dev.faultline.reports.story.ExplanationInput;
import dev.faultline.reports.story.Moment;
import dev.faultline.reports.story.MomentFinder;
import dev.faultline.reports.story.Story;
import dev.faultline.service.KvOperation;
import dev.faultline.trace.EventKind;
import dev.faultline.values.NumberFormats;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The stories of passing runs say what happened, and why. */
@Tag("system")
class MomentsTest {
  private static MomentFinder finder(ExplanationInput run) {
    return new MomentFinder(run, DrawnState.of(run));
  }

  private static List<Moment> keyMoments(String scenario) {
    ExplanationInput run = Recorded.library(scenario);
    return finder(run).keyMoments();
  }

  private static Moment ofKind(List<Moment> moments, String kind) {
    return moments.stream().filter(each -> each.kind().equals(kind)).findFirst().orElseThrow();
  }

  private static String text(Moment moment) {
    return moment.story().steps().stream().map(Story.Step::brief).collect(Collectors.joining("\n"));
  }

  @Test
  void aBlockedTransactionIsToldFromItsVoteToItsAbort() {
    assertThat(text(ofKind(keyMoments("two-phase-commit/coordinator-dies"), "fault")))
        .containsSubsequence(
            "voted to commit",
            "n1 crashes",
            "to n1 (lost: down); up to 48 more times",
            "n1 restarts",
            "gets Decision (not commit) from n1: aborted");
  }

  @Test
  void repeatedInquiriesAreSaidToLastUntilTheCoordinatorIsBack() {
    ExplanationInput run = Recorded.library("two-phase-commit/coordinator-dies", "duration=8s");
    FaultSpan crash = run.faults().getFirst();
    // An inquiry of the last millisecond arrives after the restart.
    long lastLost =
        run.recording().steps().stream()
            .filter(step -> step.kind() == EventKind.TIMER && step.type().equals("in doubt"))
            .filter(step -> step.node().name().equals("n4") && step.time() < crash.to() - 1_000_000)
            .toList()
            .getLast()
            .time();

    assertThat(text(finder(run).ofFault(crash)))
        .contains("more times until " + NumberFormats.moment(lastLost));
  }

  @Test
  void aFaultsStoryHasATransactionThatItLeftInDoubtAlthoughItsClientSawNothing() {
    assertThat(text(ofKind(keyMoments("two-phase-commit/participant-dies-prepared"), "fault")))
        .containsSubsequence(
            "voted to commit",
            "n3 crashes",
            "n3 restarts: came back and does not know",
            "n3 gets Decision (commit) from n1: committed");
  }

  @Test
  void aDuelIsToldAsTheWinnersAttempts() {
    List<Moment> moments = keyMoments("paxos/duelling");

    assertThat(text(ofKind(moments, "decision")))
        .containsSubsequence(
            "began ballot 1.n4",
            "likewise",
            "send Refused to n4",
            "began ballot 2.n4",
            "is decided");
    assertThat(moments).extracting(Moment::kind).doesNotContain("higher ballot", "election");
  }

  @Test
  void aCompensationFollowsTheRefusalThatCausedIt() {
    assertThat(text(ofKind(keyMoments("saga/book-a-trip"), "compensation")))
        .containsSubsequence("did book-flight", "refused to book-hotel", "undid book-flight")
        .doesNotContain("T1.1");
  }

  @Test
  void aPartitionShowsTheFailedElectionsOfTheMinorityAndAHarmlessPauseNoSlowOperation() {
    ExplanationInput run = Recorded.library("raft/minority-partition");
    MomentFinder finder = finder(run);

    assertThat(text(finder.ofFault(run.faults().getFirst())))
        .containsSubsequence(
            "The network splits",
            "(lost: cut off)",
            "more times until",
            "became leader of term 77");
    Operation shown =
        finder
            .ofFault(run.faults().getLast())
            .story()
            .picture()
            .operations()
            .getFirst()
            .operation();
    assertThat(shown.completed() - shown.intended()).isLessThan(50_000_000);
    Operation slowest =
        ofKind(finder.keyMoments(), "slowest success")
            .story()
            .picture()
            .operations()
            .getFirst()
            .operation();
    assertThat((double) (slowest.completed() - slowest.intended()))
        .isCloseTo((double) run.result().latency().orElseThrow().max(), withinPercentage(1));
  }

  @Test
  void aWriteIsToldByItsOwnEntryAlthoughItTravelsInBatches() {
    MomentFinder finder = finder(Recorded.library("raft/calm", "duration=2s"));
    List<Operation> writes =
        finder.operations().stream()
            .filter(each ->
                each.operation() instanceof KvOperation.Put && each.invoked() > 1_000_000_000)
            .limit(20)
            .toList();

    assertThat(writes)
        .hasSize(20)
        .allSatisfy(write -> {
          String value = ((KvOperation.Put) write.operation()).value();
          List<String> appends =
              text(finder.ofOperation(write))
                  .lines()
                  .filter(line -> line.contains("appended entry"))
                  .toList();
          assertThat(appends).hasSizeGreaterThan(1).allMatch(line -> line.contains(value));
        });
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "raft",
        "multi-paxos",
        "paxos",
        "two-phase-commit",
        "saga",
        "balancer",
        "services",
        "kafka"
      })
  void everyStoryOfAGeneratedRunIsShortInOrderAndDrawable(String protocol) {
    for (long seed = 1; seed <= Integer.getInteger("faultline.moments.seeds", 2); seed++) {
      ExplanationInput run = Recorded.generated(protocol, seed);
      MomentFinder finder = finder(run);
      Random random = new Random(seed);
      List<Moment> moments = new ArrayList<>(finder.keyMoments());
      for (int i = 0; i < 10 && !finder.operations().isEmpty(); i++) {
        moments.add(
            finder.ofOperation(
                finder.operations().get(random.nextInt(finder.operations().size()))));
        moments.add(
            finder.ofEvent(
                run.recording().steps().get(random.nextInt(run.recording().steps().size()))));
      }
      assertThat(moments)
          .isNotEmpty()
          .allSatisfy(moment -> {
            Story story = moment.story();
            assertThat(story.steps())
                .as(moment.option())
                .hasSizeBetween(1, Story.MAX_TOTAL_STEPS)
                .isSortedAccordingTo(Comparator.comparingLong(Story.Step::time));
            assertThat(story.picture().events())
                .allMatch(event ->
                    run.recording()
                        .step(event)
                        .filter(
                            step -> step.isFault() || story.picture().nodes().contains(step.node()))
                        .isPresent());
          });
    }
  }

  @Test
  void aRepetitionHasTheSameSenderAndARefusedVoteIsNoPartOfAQuorum() {
    assertThat(
            text(ofKind(keyMoments("primary-backup/asynchronous"), "fault"))
                .lines()
                .filter(line -> line.contains("Heartbeat from n1")))
        .isNotEmpty()
        .noneMatch(line -> line.contains("more"));
    assertThat(text(ofKind(keyMoments("raft/majority-lost"), "fault")))
        .contains("n2 gets Vote (granted) from n1 and n5: became leader");
  }

  @Test
  void aFaultOnMessagesIsToldByTheFirstThatItDrops() {
    assertThat(text(keyMoments("two-phase-commit/coordinator-dies-late").getFirst()))
        .containsSubsequence(
            "voted to commit T1.1",
            "to n3 (lost)",
            "n3 gets Decision (commit) from n2: committed T1.1");
  }

  @Test
  void aLateSyncIsAStepOfItsOwn() {
    assertThat(text(ofKind(keyMoments("saga/nobody-can-undo"), "resumption")))
        .containsSubsequence(
            "gets Stuck from n2: set",
            "has the result SetAside",
            "completes a sync: resumed",
            "undid charge")
        .doesNotContain("likewise");
  }

  @Test
  void aDeposedLeaderStepsDownAndARefusedVoteSaysSo() {
    assertThat(text(ofKind(keyMoments("raft/install-snapshot"), "fault")))
        .containsSubsequence(
            "n3 gets SnapshotWanted from n1: became a follower",
            "sends Vote (not granted) to n2",
            "gets Vote (granted) from n1: became leader",
            "15 more times",
            "installed a snapshot");
    assertThat(keyMoments("raft/leader-crashes"))
        .extracting(Moment::kind)
        .doesNotContain("step-down");
  }

  @Test
  void aRetriedTransactionIsFollowedToItsLastAttempt() {
    assertThat(
            text(
                ofKind(
                    keyMoments("two-phase-commit/participant-dies-prepared"), "slowest success")))
        .containsSubsequence(
            "decided to abort T1.408", "'retry'", "decided to commit T1.436", "gets Done")
        .doesNotContain("sends Busy to c5; sends Done");
  }

  @Test
  void anOrdersStoryDoesNotPassOffAnotherOrdersStepsAsItsOwn() {
    assertThat(text(ofKind(keyMoments("saga/orchestrator-dies"), "fault")))
        .contains("restarts: recorded order T1.238; asked to close for T1.238")
        .doesNotContain("T1.234");
    assertThat(text(ofKind(keyMoments("saga/behind-the-pivot"), "fault")))
        .contains("gets Done for T1.115 from n3");
  }

  @Test
  void aSlowdownOpensACircuitBreakerAndALossIsKnownWithoutAHistory() {
    List<Moment> moments = keyMoments("balancer/circuit-breaker");

    assertThat(text(ofKind(moments, "fault")))
        .containsSubsequence("opened its circuit breaker", "closed its circuit breaker");
    assertThat(text(ofKind(moments, "first loss")))
        .contains("gives up after 300 ms")
        .doesNotContain("once more", "picked s3");
  }

  @Test
  void aReactionIsListedByItselfAndDoesNotDisplaceTheOperationThatAFaultHeldUp() {
    List<Moment> moments = keyMoments("balancer/health-checks");

    assertThat(moments).extracting(Moment::kind).contains("failed health check", "healthy again");
    assertThat(text(ofKind(moments, "fault")))
        .containsSubsequence("sends Call to s1 (lost: down)", "found s1 unhealthy", "gives up");
  }

  @Test
  void aWritesStoryLacksTheRequestsOfItsClientsOtherWrites() {
    assertThat(ofKind(keyMoments("mqtt/broken-connections"), "fault").story().steps())
        .extracting(Story.Step::text)
        .anyMatch(step -> step.contains("c3-51"))
        .noneMatch(step -> step.contains("c3-52") || step.contains("c3-66"));
  }

  @Test
  void theSlowestSuccessIsTheMaximumOfTheFigures() {
    ExplanationInput run = Recorded.library("raft/pre-vote");

    assertThat(finder(run).keyMoments())
        .filteredOn(each -> each.kind().equals("slowest success"))
        .allSatisfy(each ->
            assertThat(each.story().headline())
                .endsWith(NumberFormats.duration(run.result().latency().orElseThrow().max())))
        .isNotEmpty();
  }
}
