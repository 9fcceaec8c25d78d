package dev.faultline.protocols.sharded.system;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.fault.AdminRequest;
import dev.faultline.history.Outcome;
import dev.faultline.protocols.kit.FoundDamage;
import dev.faultline.protocols.sharded.ShardFact.ChunkSent;
import dev.faultline.protocols.sharded.ShardFact.LeadsReplicaSet;
import dev.faultline.protocols.sharded.ShardFact.MembersChanged;
import dev.faultline.protocols.sharded.ShardFact.MoveFinished;
import dev.faultline.protocols.sharded.ShardFact.MoveStarted;
import dev.faultline.protocols.sharded.ShardFact.RequestServed;
import dev.faultline.protocols.sharded.ShardFact.ShardActivated;
import dev.faultline.protocols.sharded.ShardFact.ShardFenced;
import dev.faultline.protocols.sharded.ShardFact.ShardSplit;
import dev.faultline.protocols.sharded.ShardFact.ShardsMerged;
import dev.faultline.protocols.sharded.ShardMessage.Ingest;
import dev.faultline.protocols.sharded.ShardMessage.Reply;
import dev.faultline.protocols.sharded.config.TableSettings;
import dev.faultline.protocols.sharded.placement.Interval;
import dev.faultline.protocols.sharded.table.PreloadedRows;
import dev.faultline.protocols.sharded.table.TableOperation;
import dev.faultline.protocols.sharded.table.TableResult;
import dev.faultline.values.DataSize;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ShardChangesTest {
  private final StoreStory story = new StoreStory();

  @ParameterizedTest
  @CsvSource({"n2 n1 n3, 0", "n1 n2 n5, 1", "n5 n6 n3, 2"})
  void aMoveCostsBytesAndTimeForEachNewReplica(String to, long newcomers) {
    story.moveAt(500, to.split(" ")).begin().runUntil(1500);
    assertThat(story.bytesMoved()).isEqualTo(200_000 * newcomers);
    assertThat(story.firstMillis(MoveFinished.class) - 500 - 200 * newcomers).isBetween(0L, 50L);
    assertThat(story.firstMillis(ShardActivated.class) - story.firstMillis(ShardFenced.class))
        .isLessThan(15);
    assertThat(story.violated()).isEmpty();
  }

  @Test
  void aMoveCatchesUpBeforeItFences() {
    IntStream.range(0, 30).forEach(i -> story.put(510 + 5 * i, "k" + i));
    story.moveAt(500, "n1", "n2", "n5").begin().runUntil(1500);
    assertThat(story.bytesMoved()).isEqualTo(230_000);
    assertThat(story.facts(ChunkSent.class))
        .filteredOn(ChunkSent::fenced)
        .map(ChunkSent::bytes)
        .containsExactly(0L);
  }

  @ParameterizedTest
  @ValueSource(strings = {"n1", "n4", "n5"})
  void aMoveSurvivesACrashWhileTheShardIsFenced(String victim) {
    story
        .set("snapshotEvery", 3)
        .moveAt(500, "n5", "n2", "n3")
        .at(600, "c1", new TableOperation.Delete("k1", "a"))
        .at(2500, "c1", new TableOperation.Get("k1", "a"))
        .begin()
        .await("n1", ShardFenced.class)
        .crash(victim)
        .runFor(500)
        .restart(victim)
        .runUntil(3500);
    assertThat(story.facts(MoveFinished.class)).containsOnly(new MoveFinished(1, false));
    assertThat(story.bytesMoved()).isEqualTo(200_000);
    assertThat(story.violated()).isEmpty();
    assertThat(story.history().getLast().outcome())
        .isEqualTo(new Outcome.Ok<>(new TableResult.Found(Optional.empty())));
  }

  @Test
  void theNewOwnerAnswersARetryWithTheFirstResult() {
    story
        .moveAt(500, "n5", "n2", "n3")
        .at(650, "c1", new TableOperation.CompareAndSet("k1", "a", PreloadedRows.VALUE, "x"))
        .begin()
        .lose(Reply.class, "n1", "c1")
        .runUntil(2000);
    assertThat(story.reporters(RequestServed.class)).containsExactly("n1", "n5");
    assertThat(story.history().getLast().outcome())
        .isEqualTo(new Outcome.Ok<>(new TableResult.Swapped(true)));
  }

  @Test
  void aLateChunkDoesNotReplaceAShardThatHasSplit() {
    story
        .moveAt(500, "n5", "n2", "n3")
        .splitAt(1200, "k50")
        .put(2000, "k1")
        .begin()
        .delay(1000, Ingest.class, "n1", "n5")
        .runUntil(3000);
    assertThat(story.facts(ShardSplit.class)).isNotEmpty();
    assertThat(story.violated()).isEmpty();
    assertThat(story.history().getLast().outcome()).isInstanceOf(Outcome.Ok.class);
  }

  @Test
  void removingADeadDestinationAbortsItsMove() {
    story
        .set("shards", 4)
        .begin()
        .crash("n5")
        .order(1000, new AdminRequest.Add(false), "n5")
        .runUntil(1000)
        .order(1000, new AdminRequest.Remove(), "n5")
        .runUntil(2000);
    assertThat(story.facts(MoveFinished.class)).isNotEmpty().allMatch(MoveFinished::aborted);
    Long uploads = story.sent().get("Upload");
    assertThat(story.runFor(1000).sent()).containsEntry("Upload", uploads);
  }

  @Test
  void aRemovedNodeIsAMemberUntilItIsDrained() {
    story
        .begin()
        .crash("n1")
        .order(1000, new AdminRequest.Replace(Optional.of(NodeId.of("n5"))), "n1")
        .runUntil(3000);
    assertThat(story.facts(MembersChanged.class))
        .map(MembersChanged::members)
        .containsExactly(
            StoreStory.nodes("n1", "n2", "n3", "n4", "n5"),
            StoreStory.nodes("n2", "n3", "n4", "n5"));
    assertThat(story.times(MembersChanged.class).getLast())
        .isEqualTo(story.times(MoveFinished.class).getLast());
  }

  @Test
  void theLastReplicasCannotBeRemoved() {
    assertThat(story.begin().order(1000, new AdminRequest.Remove(), "n1").runUntil(1000).labels())
        .singleElement()
        .asString()
        .contains("fewer servers would remain");
  }

  @Test
  void aLargeShardSplitsUntilItsPartsFitAndTheySpread() {
    story.set("splitSize", Optional.of(DataSize.parse("50kB"))).begin().runUntil(2000);
    assertThat(story.facts("n1", ShardSplit.class))
        .map(split -> split.right().interval().from().key())
        .containsExactlyInAnyOrder("k26", "k51", "k76");
    assertThat(story.reporters(LeadsReplicaSet.class)).contains("n1", "n2", "n3");
    assertThat(story.violated()).isEmpty();
  }

  @Test
  void neighboursMergeOnceADeletionMakesThemSmallEnough() {
    story
        .set("shards", 2)
        .set("mergeSize", Optional.of(DataSize.parse("200kB")))
        .at(1000, "c1", new TableOperation.Delete("k1", "a"))
        .begin()
        .runUntil(2000);
    assertThat(story.firstMillis(MoveStarted.class)).isGreaterThan(1000);
    assertThat(story.facts("n1", ShardsMerged.class))
        .map(merge -> merge.merged().interval())
        .containsExactly(Interval.ALL);
    assertThat(story.violated()).isEmpty();
  }

  @Test
  void aLargeRowThatBecomesTwoRowsOfTheSameSizeSplits() {
    story
        .set("table", new TableSettings(List.of("a", "b"), 1, DataSize.parse("1kB"), 1, 1))
        .set("splitSize", Optional.of(DataSize.parse("1kB")))
        .at(1000, "c1", new TableOperation.Delete("k1", "a"))
        .put(1020, "k2")
        .begin()
        .runUntil(2000);
    assertThat(story.facts("n1", ShardSplit.class)).hasSize(1);
  }

  @Test
  void lostChunksAreSentAgainInFullUnderTheThrottle() {
    story
        .moveAt(500, "n1", "n2", "n5")
        .begin()
        .crash("n5")
        .runUntil(2000)
        .restart("n5")
        .runUntil(3000);
    assertThat(story.bytesMoved()).as("the shard and a window of 16 chunks").isEqualTo(360_000);
    assertThat(story.firstMillis(MoveFinished.class)).isGreaterThan(2200);
    assertThat(story.violated()).isEmpty();
  }

  @Test
  void aFormerSpareThatLostItsDiskTakesNoPart() {
    story
        .moveAt(500, "n2", "n3", "n5")
        .put(2000, "k1")
        .begin()
        .runUntil(1500)
        .wipe("n5")
        .crash("n3")
        .runUntil(4000);
    assertThat(story.reporters(FoundDamage.class)).containsExactly("n5");
    assertThat(story.sent()).doesNotContainKey("Reply");
    assertThat(story.violated()).isEmpty();
  }
}
