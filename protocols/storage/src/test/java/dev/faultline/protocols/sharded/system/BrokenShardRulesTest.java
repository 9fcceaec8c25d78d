package dev.faultline.protocols.sharded.system;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.network.Bandwidth;
import dev.faultline.protocols.sharded.Change;
import dev.faultline.protocols.sharded.Change.Phase;
import dev.faultline.protocols.sharded.ShardMessage.Reply;
import dev.faultline.protocols.sharded.ShardOwnershipRules;
import dev.faultline.protocols.sharded.StoredCell;
import dev.faultline.protocols.sharded.StoredReply;
import dev.faultline.protocols.sharded.flawed.ShardFlaws;
import dev.faultline.protocols.sharded.placement.Shard;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Breaks each rule in a run with a move and a split under writes. */
class BrokenShardRulesTest {
  private static List<String> violated(ShardOwnershipRules rules) {
    StoreStory story =
        new StoreStory().rules(rules).moveAt(500, "n5", "n2", "n3").splitAt(850, "k50");
    IntStream.range(0, 60).forEach(i -> story.put(600 + 5 * i, "k99"));
    return story.begin().slowDisk(1000, "n2", 2).runUntil(1500).violated().stream()
        .map(name -> name.replace("sharded-store/", ""))
        .toList();
  }

  @Test
  void theCorrectRulesBreakNothing() {
    assertThat(violated(new ShardOwnershipRules())).isEmpty();
  }

  @Test
  void switchingBeforeTheCopyIsCaught() {
    assertThat(violated(ShardFlaws.activatesBeforeCopy()))
        .startsWith("data-intact", "single-owner");
  }

  @Test
  void acknowledgingOnReceiptIsCaught() {
    assertThat(violated(ShardFlaws.acknowledgesOnReceipt())).startsWith("commit-before-ack");
  }

  @Test
  void servingWhileFencedIsCaught() {
    assertThat(violated(ShardFlaws.servesWhileFenced())).startsWith("single-owner");
  }

  @Test
  void deletingBeforeTheActivationIsCaught() {
    ShardOwnershipRules rules =
        new ShardOwnershipRules() {
          @Override
          public List<Phase> movePhases() {
            return List.of(Phase.COPY, Phase.FENCE, Phase.DELETE, Phase.ACTIVATE);
          }
        };
    assertThat(violated(rules)).startsWith("delete-last");
  }

  @Test
  void ignoringTheVersionIsCaught() {
    ShardOwnershipRules rules =
        new ShardOwnershipRules() {
          @Override
          public boolean isCurrent(Shard requested, Shard held) {
            return true;
          }
        };
    assertThat(violated(rules)).startsWith("single-owner");
  }

  @Test
  void skippingTheCatchUpIsCaught() {
    ShardOwnershipRules rules =
        new ShardOwnershipRules() {
          @Override
          public boolean needsCopy(StoredCell cell, long copiedUpTo) {
            return copiedUpTo == Change.NOTHING_COPIED;
          }
        };
    assertThat(violated(rules)).startsWith("data-intact");
  }

  @Test
  void leavingTheRepliesBehindIsCaught() {
    ShardOwnershipRules rules =
        new ShardOwnershipRules() {
          @Override
          public List<StoredReply> inheritedReplies(List<StoredReply> replies) {
            return List.of();
          }
        };
    StoreStory story = new StoreStory().rules(rules).moveAt(500, "n5", "n2", "n3").put(650, "k1");
    assertThat(story.begin().lose(Reply.class, "n1", "c1").runUntil(2000).violated())
        .containsExactly("sharded-store/data-intact", "sharded-store/applied-once");
  }

  @Test
  void ignoringTheThrottleIsCaught() {
    ShardOwnershipRules rules =
        new ShardOwnershipRules() {
          @Override
          public long chunkDelayNanos(Bandwidth throttle, long bytes) {
            return throttle.nanos(bytes) / 2;
          }
        };
    assertThat(violated(rules)).containsExactly("throttle-holds");
  }
}
