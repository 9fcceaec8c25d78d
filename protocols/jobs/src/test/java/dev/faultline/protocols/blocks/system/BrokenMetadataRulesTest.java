package dev.faultline.protocols.blocks.system;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.disk.Disk;
import dev.faultline.protocols.blocks.BlockStoreSafetyRules;
import dev.faultline.protocols.blocks.config.HdfsConfig;
import dev.faultline.protocols.blocks.files.FileOperation;
import java.time.Duration;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

/** Each script is clean with the correct rules, and violates an invariant with one rule broken. */
class BrokenMetadataRulesTest {

  private static void assertCaught(
      String invariant, UnaryOperator<ScriptedStore> script, BlockStoreSafetyRules broken) {
    assertThat(script.apply(new ScriptedStore()).runFor(3_000).violated()).isEmpty();
    assertThat(script.apply(new ScriptedStore().rules(broken)).runFor(3_000).violated())
        .contains("block-store/" + invariant);
  }

  @Test
  void keepingTheUncommittedEditsOfADeposedNameNode() {
    assertCaught(
        "edit-log",
        store ->
            store
                .write(10)
                .at(1_000, "c2", new FileOperation.Delete("k"))
                .begin()
                .cut(2_000, "n5 n7 c1", "n6 n8 n9 c2"),
        new BlockStoreSafetyRules() {
          @Override
          public int matchingEdits(boolean sameWriter, int size, int committed) {
            return size;
          }
        });
  }

  @Test
  void acknowledgingBeforeTheSync() {
    assertCaught(
        "durable-first",
        store -> store.write(0).begin(),
        new BlockStoreSafetyRules() {
          @Override
          public void syncThenAcknowledge(Disk disk, Runnable acknowledge) {
            acknowledge.run();
          }
        });
  }

  @Test
  void committingOnAMinority() {
    assertCaught(
        "edit-log",
        store -> store.write(10).begin().runFor(1).crash("n7", "n8"),
        new BlockStoreSafetyRules() {
          @Override
          public int journalQuorum(int journalNodes) {
            return journalNodes / 2;
          }
        });
  }

  @Test
  void adoptingTheShortestLog() {
    assertCaught(
        "edit-log",
        store ->
            store
                .write(10)
                .write(1_000)
                .begin()
                .runFor(1)
                .crash("n6", "n7")
                .runFor(13)
                .crash("n5", "n8")
                .runFor(10)
                .crash("c1")
                .restart("n6", "n7", "c1"),
        new BlockStoreSafetyRules() {
          @Override
          public boolean isNewerLog(
              long writerEpoch, int size, long otherWriterEpoch, int otherSize) {
            return size < otherSize;
          }
        });
  }

  @Test
  void obeyingADeposedNameNode() {
    assertCaught(
        "fencing",
        store -> store.begin().cut(1_000, "n5", "n7 n8 n9").cut(2_000, "n5", "n1 n2 n3 n4"),
        new BlockStoreSafetyRules() {
          @Override
          public boolean isFenced(long epoch, long newestEpoch) {
            return false;
          }
        });
  }

  @Test
  void deletingExcessBeforeAllHoldersKnowOfAFailover() {
    assertCaught(
        "fencing",
        store ->
            store
                .set("preloadedBlocks", 8)
                .begin()
                .runFor(1)
                .crash("n1")
                .runFor(3_000)
                .crash("n5")
                .restart("n1"),
        new BlockStoreSafetyRules() {
          @Override
          public boolean hasReportedSinceFailover(long reportedEpoch, long epoch) {
            return true;
          }
        });
  }

  @Test
  void expiringALeaseEarly() {
    assertCaught(
        "lease-limits",
        store -> store.write(0).append(200, "c1").append(210, "c2").begin(),
        new BlockStoreSafetyRules() {
          @Override
          public boolean hasLeaseExpired(long ageNanos, Duration limit) {
            return ageNanos > limit.toMillis() * 1_000;
          }
        });
  }

  @Test
  void neverReplacingAFailedNode() {
    assertCaught(
        "pipeline-replacement",
        store ->
            store.set("replication", 4).write(0).append(200, "c1").begin().runFor(100).crash("n1"),
        new BlockStoreSafetyRules() {
          @Override
          public boolean replacesFailedNode(int survivors, boolean append, HdfsConfig config) {
            return false;
          }
        });
  }
}
