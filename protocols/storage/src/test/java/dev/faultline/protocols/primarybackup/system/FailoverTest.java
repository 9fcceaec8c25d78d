package dev.faultline.protocols.primarybackup.system;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.fault.Effect;
import dev.faultline.protocols.primarybackup.GroupConfiguration;
import dev.faultline.protocols.primarybackup.Mode;
import dev.faultline.protocols.primarybackup.Position;
import dev.faultline.protocols.primarybackup.PrimaryBackupConfig;
import dev.faultline.protocols.primarybackup.PrimaryBackupFact.Acknowledged;
import dev.faultline.protocols.primarybackup.PrimaryBackupFact.Executed;
import dev.faultline.protocols.primarybackup.PrimaryBackupFact.Hinted;
import dev.faultline.protocols.primarybackup.PrimaryBackupFact.Promoted;
import dev.faultline.protocols.primarybackup.PrimaryBackupFact.Rewound;
import dev.faultline.protocols.primarybackup.PrimaryBackupMessage;
import dev.faultline.protocols.primarybackup.PrimaryBackupRules;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class FailoverTest {
  /** Only the correct rules get through the story. */
  private static void needsRule(
      Mode mode, String check, UnaryOperator<FailoverStory> story, PrimaryBackupRules broken) {
    assertThat(story.apply(new FailoverStory(mode)).violated()).isEmpty();
    assertThat(story.apply(new FailoverStory(mode, broken)).violated())
        .contains("primary-backup/" + check);
  }

  private static FailoverStory crashAfterWrite(FailoverStory story, String... sides) {
    return story
        .append(250, "a")
        .begin()
        .runUntil(240)
        .cut(100, sides)
        .runUntil(280)
        .crash("n1")
        .runUntil(2000);
  }

  @Test
  void synchronousWaitsForBackups() {
    needsRule(
        Mode.SYNCHRONOUS,
        "nothing-lost",
        story -> crashAfterWrite(story, "n1 c1 n4", "n2 n3"),
        new PrimaryBackupRules() {
          @Override
          protected boolean allHaveIt(int confirmed, int awaited) {
            return true;
          }
        });
  }

  @Test
  void semiSynchronousWaitsForOne() {
    needsRule(
        Mode.SEMI_SYNCHRONOUS,
        "second-copy",
        story -> crashAfterWrite(story, "n1 c1 n4", "n2 n3"),
        new PrimaryBackupRules() {
          @Override
          protected boolean anotherHasIt(int confirmed, int inSync) {
            return true;
          }
        });
  }

  @Test
  void theLaterLogIsPromoted() {
    needsRule(
        Mode.SEMI_SYNCHRONOUS,
        "nothing-lost",
        story -> crashAfterWrite(story, "n1 n2 c1 n4", "n3"),
        new PrimaryBackupRules() {
          @Override
          protected boolean givesWay(Position own, Position other) {
            return false;
          }
        });
  }

  @Test
  void aPrimaryThatIsCutOffWithABackupIsNotReplaced() {
    FailoverStory story =
        new FailoverStory(Mode.SEMI_SYNCHRONOUS)
            .append(2000, "a")
            .get(6000, "c1")
            .begin()
            .runUntil(50)
            .cut(3000, "n1 n2 c1", "n3 n4")
            .runUntil(8000);
    assertThat(story.found()).isEqualTo("a");
  }

  @Test
  void aPrimaryWaitsForABackupThatMonitorsMayHaveInSync() {
    FailoverStory story =
        new FailoverStory(Mode.SEMI_SYNCHRONOUS)
            .with("minInSync", Optional.of(1))
            .append(2500, "a")
            .get(7000, "c1")
            .begin()
            .runUntil(50)
            .crash("n2", "n3")
            .runUntil(1050)
            .restart("n2")
            .runUntil(1150)
            .lose(PrimaryBackupMessage.Noted.class, "n4", "n1")
            .runUntil(1250)
            .cut(3000, "n1 c1", "n2 n3 n4")
            .runUntil(9000);
    assertThat(story.reporters(Promoted.class)).contains("n2");
    assertThat(story.found()).isEqualTo("a");
  }

  @Test
  void theOnlyBackupWithAWriteStaysOnTheRoster() {
    FailoverStory story =
        new FailoverStory(Mode.SEMI_SYNCHRONOUS)
            .append(60, "a")
            .get(4000, "c1")
            .begin()
            .runUntil(50)
            .crash("n3")
            .runUntil(90)
            .crash("n2")
            .runUntil(1000)
            .crash("n1")
            .restart("n2", "n3")
            .runUntil(6000);
    assertThat(story.found()).isEqualTo("a");
  }

  @Test
  void aSuccessorThatDiesAtOnceTakesNoWriteWithIt() {
    FailoverStory story =
        new FailoverStory(Mode.SEMI_SYNCHRONOUS)
            .append(250, "a")
            .get(5000, "c1")
            .begin()
            .runUntil(240)
            .cut(100, "n1 n2 c1 n4", "n3")
            .runUntil(280)
            .crash("n1")
            .await("n2", Promoted.class)
            .dropFrom("n2")
            .crash("n2")
            .restart("n1")
            .runUntil(7000);
    assertThat(story.found()).isEqualTo("a");
  }

  @Test
  void aBackupOutOfSyncIsNotPromoted() {
    needsRule(
        Mode.ASYNCHRONOUS,
        "loss-within-lag",
        story ->
            story
                .append(1000, "a")
                .begin()
                .runUntil(50)
                .crash("n3")
                .runUntil(1100)
                .crash("n1", "n2")
                .restart("n3")
                .runUntil(4000),
        new PrimaryBackupRules() {
          @Override
          protected boolean mayTakeOver(NodeId server, GroupConfiguration roster) {
            return true;
          }
        });
  }

  @Test
  void aRetryAtTheSuccessorTakesEffectOnce() {
    needsRule(
        Mode.SYNCHRONOUS,
        "executed-once",
        story ->
            story
                .append(250, "a")
                .begin()
                .await("n1", Acknowledged.class)
                .dropFrom("n1")
                .crash("n1")
                .runUntil(2000),
        new PrimaryBackupRules() {
          @Override
          protected boolean executes(boolean executedBefore) {
            return true;
          }
        });
  }

  @ParameterizedTest
  @EnumSource(Mode.class)
  void aDeposedPrimaryAnswersNoRead(Mode mode) {
    FailoverStory story =
        new FailoverStory(mode)
            .with("minInSync", Optional.of(1))
            .append(700, "a")
            .get(1200, "c2")
            .begin()
            .runUntil(50)
            .cut(1500, "n1 c2", "n2 n3 n4 c1")
            .runUntil(3000);
    assertThat(story.found()).isEqualTo("a");
  }

  @Test
  void aDeposedPrimaryIsRewoundAndGetsItsPlaceBack() {
    FailoverStory story =
        new FailoverStory(Mode.ASYNCHRONOUS)
            .append(30, "a")
            .append(100, "lost")
            .append(1500, "b")
            .get(5000, "c1")
            .begin()
            .runUntil(50)
            .cut(1000, "n1 c1", "n2 n3 n4")
            .runUntil(6000);
    assertThat(story.reporters(Rewound.class)).containsExactly("n1");
    assertThat(story.reporters(Promoted.class)).containsExactly("n1", "n3", "n1");
    assertThat(story.found()).isEqualTo("ab");
    assertThat(story.violated()).isEmpty();
  }

  @Test
  void aBidThatCameToNothingDoesNotSpoilTheFailback() {
    FailoverStory story =
        new FailoverStory(Mode.SYNCHRONOUS)
            .append(30, "a")
            .begin()
            .runUntil(50)
            .cut(1000, "n1 c1", "n2 n3 n4")
            .message(1300, new Effect.Fate.Drop(), "n3", "n1", PrimaryBackupMessage.Ship.class)
            .runUntil(9000);
    assertThat(story.reporters(Promoted.class)).hasSize(3).endsWith("n1");
  }

  @ParameterizedTest
  @ValueSource(ints = {3, 4, 5, 6})
  void twoCandidatesDoNotOutbidEachOtherForEver(int lateMillis) {
    FailoverStory story =
        new FailoverStory(Mode.SYNCHRONOUS)
            .append(30, "a")
            .begin()
            .runUntil(50)
            .crash("n1")
            .delay(lateMillis, PrimaryBackupMessage.Bid.class, "n3", "n4")
            .runUntil(1000);
    assertThat(story.facts(Promoted.class)).hasSize(2);
  }

  @Test
  void withoutFailbackTheSuccessorStays() {
    FailoverStory story =
        new FailoverStory(Mode.SYNCHRONOUS)
            .with("failback", new PrimaryBackupConfig.Failback(false, Duration.ZERO))
            .append(30, "a")
            .begin()
            .runUntil(50)
            .cut(1000, "n1 c1", "n2 n3 n4")
            .runUntil(6000);
    assertThat(story.reporters(Promoted.class)).containsExactly("n1", "n3");
  }

  @Test
  void aPrimaryGoesOnWithoutOneBackupButNotBelowMinInSync() {
    FailoverStory story =
        new FailoverStory(Mode.SYNCHRONOUS)
            .append(100, "a")
            .append(1100, "b")
            .begin()
            .runUntil(50)
            .crash("n3")
            .runUntil(1000)
            .crash("n2")
            .runUntil(4000);
    assertThat(story.facts(Executed.class)).hasSize(1);
    assertThat(story.restart("n3").runUntil(5000).facts(Executed.class)).hasSize(2);
  }

  @Test
  void checkpointsSurviveACrashOfAll() {
    FailoverStory story = new FailoverStory(Mode.SYNCHRONOUS).with("logLength", 2);
    IntStream.range(0, 10).forEach(i -> story.append(100 + 10 * i, Integer.toString(i)));
    story
        .get(2000, "c1")
        .begin()
        .runUntil(500)
        .crash("n1", "n2", "n3", "n4")
        .restart("n1", "n2", "n3", "n4")
        .runUntil(3000);
    assertThat(story.found()).isEqualTo("0123456789");
  }

  @Test
  void hintsSurviveACrashAndTakeEffectOnce() {
    FailoverStory story =
        new FailoverStory(Mode.SYNCHRONOUS)
            .with("whenUnreachable", PrimaryBackupConfig.Unreachable.DIVERGE)
            .append(100, "a")
            .append(1500, "b")
            .get(4000, "c2")
            .begin()
            .await("n1", Acknowledged.class)
            .cut(3000, "n3 c1", "n1 n2 n4 c2")
            .runUntil(2000)
            .crash("n3")
            .restart("n3")
            .runUntil(5000);
    assertThat(story.facts("n3", Hinted.class)).hasSize(2);
    assertThat(story.found()).isEqualTo("ab");
  }

  @Test
  void semiSynchronousWaitsForAsManyAsItIsTold() {
    needsRule(
        Mode.SEMI_SYNCHRONOUS,
        "second-copy",
        story -> crashAfterWrite(story.with("acknowledgements", 2), "n1 n2 c1 n4", "n3"),
        new PrimaryBackupRules() {
          @Override
          protected boolean enoughHaveIt(int confirmed, int inSync, int wanted) {
            return anotherHasIt(confirmed, inSync);
          }
        });
  }
}
