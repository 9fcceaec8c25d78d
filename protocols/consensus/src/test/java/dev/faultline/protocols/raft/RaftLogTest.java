package dev.faultline.protocols.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import dev.faultline.protocols.durable.WriteAheadLog;
import dev.faultline.protocols.replicated.Command;
import dev.faultline.testkit.FakeDisk;
import dev.faultline.values.NodeId;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class RaftLogTest {
  private final ClusterMembership cluster =
      new ClusterMembership(NodeId.of("n1"), new RaftRules(), fact -> {});
  private final RaftLog log =
      new RaftLog(new WriteAheadLog<>(new FakeDisk()), cluster, new RaftRules(), fact -> {});

  @BeforeEach
  void fill() {
    for (long term : new long[] {1, 1, 2, 2, 2, 5}) {
      log.append(new Entry(term, new Command.NoOp()));
    }
  }

  @Test
  void knowsTermsAndItsEnds() {
    assertThat(log.termAt(0)).isZero();
    assertThat(log.termAt(3)).isEqualTo(2);
    assertThat(log.termAt(7)).isZero();
    assertThat(log.lastTerm()).isEqualTo(5);
  }

  @Test
  void findsTheRunOfATerm() {
    assertThat(log.firstIndexOfTermAt(5)).isEqualTo(3);
    assertThat(log.firstIndexOfTermAt(2)).isEqualTo(1);
    assertThat(log.lastIndexNotNewer(4, 7)).isEqualTo(5);
    assertThat(log.lastIndexNotNewer(2, 4)).isEqualTo(3);
    assertThat(log.lastIndexNotNewer(0, 7)).isZero();
  }

  @Test
  void givesAtMostSoManyEntries() {
    assertThat(log.from(4, 2)).extracting(Entry::term).containsExactly(2L, 2L);
    assertThat(log.from(6, 2)).extracting(Entry::term).containsExactly(5L);
    assertThat(log.from(7, 2)).isEmpty();
  }

  @Test
  @DisplayName("a sync that began before a cut says nothing of what stands there now")
  void marksDoNotOutliveACut() {
    RaftLog.Mark before = log.mark();
    log.truncateFrom(5);
    log.append(new Entry(6, new Command.NoOp()));
    log.append(new Entry(6, new Command.NoOp()));

    log.durableTo(before);
    assertThat(log.durableIndex()).isZero();

    log.durableTo(log.mark());
    assertThat(log.durableIndex()).isEqualTo(6);
    log.truncateFrom(4);
    assertThat(log.durableIndex()).isEqualTo(3);
  }

  @Test
  @DisplayName("a snapshot takes the place of the beginning, and the indexes stay")
  void compacts() {
    assertThat(log.compact(4)).extracting(Entry::term).containsExactly(2L, 5L);

    assertThat(log.snapshotIndex()).isEqualTo(4);
    assertThat(log.lastIndex()).isEqualTo(6);
    assertThat(log.holds(4)).isFalse();
    assertThat(log.holds(5)).isTrue();
    assertThat(log.termAt(3)).isZero();
    assertThat(log.termAt(4)).isEqualTo(2);
    assertThat(log.termAt(6)).isEqualTo(5);
    assertThat(log.entry(6).term()).isEqualTo(5);
    assertThat(log.from(4, 9)).isEmpty();
    assertThat(log.from(5, 9)).hasSize(2);
    assertThat(log.firstIndexOfTermAt(5)).isEqualTo(5);
  }

  @Test
  @DisplayName("a snapshot of everything leaves its index and term")
  void compactsAll() {
    log.compact(6);

    assertThat(log.lastIndex()).isEqualTo(6);
    assertThat(log.lastTerm()).isEqualTo(5);
    log.append(new Entry(7, new Command.NoOp()));
    assertThat(log.lastIndex()).isEqualTo(7);
    assertThat(log.entry(7).term()).isEqualTo(7);
  }

  @Test
  void compactedEntriesCannotBeTruncated() {
    log.compact(4);
    assertThatIllegalStateException()
        .isThrownBy(() -> log.truncateFrom(4))
        .withMessageContaining("must start at an uncompacted entry");
  }

  @Test
  void aSnapshotCannotEndBeyondTheLog() {
    assertThatIllegalStateException()
        .isThrownBy(() -> log.compact(7))
        .withMessageContaining("must end within the log");
  }

  @Test
  void aSnapshotCannotEndBeforeThePreviousOne() {
    log.compact(4);
    assertThatIllegalStateException()
        .isThrownBy(() -> log.compact(3))
        .withMessageContaining("must end within the log");
  }

  @Test
  void aRecoveredEntryMustFollowTheSnapshot() {
    log.compact(4);
    assertThatIllegalStateException()
        .isThrownBy(() -> log.replay(4, new Entry(2, new Command.NoOp())))
        .withMessageContaining("must follow the snapshot");
  }

  @Test
  void aLogThatShrankWithoutATruncationCannotBecomeDurable() {
    RaftLog.Mark before = log.mark();
    log.replay(3, new Entry(2, new Command.NoOp()));
    assertThatIllegalStateException()
        .isThrownBy(() -> log.durableTo(before))
        .withMessageContaining("must be in the log");
  }
}
