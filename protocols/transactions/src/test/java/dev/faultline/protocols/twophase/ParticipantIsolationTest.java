package dev.faultline.protocols.twophase;

import static dev.faultline.protocols.twophase.Isolation.READ_COMMITTED;
import static dev.faultline.protocols.twophase.Isolation.SNAPSHOT_ISOLATION;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.protocols.transactions.Item;
import dev.faultline.protocols.transactions.Seen;
import dev.faultline.protocols.transactions.commitment.Txid;
import dev.faultline.protocols.twophase.TwoPhaseMessage.Conflict;
import dev.faultline.protocols.twophase.TwoPhaseMessage.Decision;
import dev.faultline.protocols.twophase.TwoPhaseMessage.Inquiry;
import dev.faultline.protocols.twophase.TwoPhaseMessage.Prepare;
import dev.faultline.protocols.twophase.TwoPhaseMessage.ReadRequest;
import dev.faultline.protocols.twophase.TwoPhaseMessage.ReadResponse;
import dev.faultline.protocols.twophase.TwoPhaseMessage.Timestamped;
import dev.faultline.protocols.twophase.TwoPhaseMessage.Yes;
import dev.faultline.testkit.ConfigOverrides;
import dev.faultline.testkit.FakeContext;
import dev.faultline.testkit.FakeContext.Sent;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class ParticipantIsolationTest {
  private static final NodeId COORDINATOR = NodeId.of("n1");
  private static final String KEY = "k1";

  private final FakeContext<TwoPhaseMessage> context = new FakeContext<>("n2");
  private Participant participant = participant(SNAPSHOT_ISOLATION, 100);
  private long oldest = 1;

  private Participant participant(Isolation isolation, int compactEvery) {
    TwoPhaseConfig config = ConfigOverrides.with(TwoPhaseConfig.DEFAULT, "isolation", isolation);
    return new Participant(
        context,
        List.of(COORDINATOR),
        ConfigOverrides.with(config, "compactEvery", Optional.of(compactEvery)),
        new TwoPhaseRules(),
        InquiryBackOff.NONE,
        Optional.empty());
  }

  private static Txid at(long timestamp) {
    return new Txid(1, timestamp);
  }

  private List<TwoPhaseMessage> deliver(TwoPhaseMessage message) {
    context.takeSent();
    participant.receive(COORDINATOR, message);
    context.fakeDisk().completeSyncs();
    return context.takeSent().stream().map(Sent::message).toList();
  }

  private List<TwoPhaseMessage> prepare(long start, String value) {
    List<Item> items = List.of(new Item.Write(KEY, value));
    return deliver(new Prepare(at(start), at(start), at(oldest), items, List.of(context.self())));
  }

  private static Timestamped commit(long start, long commit) {
    return new Timestamped(new Decision(at(start), true), at(commit));
  }

  private void write(long start, long commit, String value) {
    prepare(start, value);
    deliver(commit(start, commit));
  }

  private List<TwoPhaseMessage> read(long start) {
    return deliver(new ReadRequest(at(start), List.of(KEY)));
  }

  private static ReadResponse saw(long start, String value) {
    return new ReadResponse(at(start), List.of(new Seen(KEY, Optional.of(value))));
  }

  @Test
  void aSnapshotHasExactlyTheCommitsBeforeItsStart() {
    write(1, 3, "a");
    write(4, 6, "b");

    assertThat(read(2))
        .containsExactly(new ReadResponse(at(2), List.of(new Seen(KEY, Optional.empty()))));
    assertThat(read(5)).containsExactly(saw(5, "a"));
    assertThat(read(7)).containsExactly(saw(7, "b"));
  }

  @Test
  void aSnapshotWaitsOnlyForWritersThatStartedEarlier() {
    write(1, 2, "a");
    prepare(4, "b");

    assertThat(read(3)).containsExactly(saw(3, "a"));
    assertThat(read(5)).isEmpty();
    assertThat(read(7)).isEmpty();
    assertThat(deliver(commit(4, 6))).contains(saw(5, "a"), saw(7, "b"));
  }

  @Test
  void theFirstCommitterWins() {
    write(1, 3, "a");

    assertThat(prepare(2, "b")).containsExactly(new Conflict(at(2)));
    assertThat(prepare(4, "b")).singleElement().isInstanceOf(Yes.class);
  }

  @Test
  void aWriterThatWaitedForTheLockLosesToItsHolder() {
    prepare(2, "a");

    assertThat(prepare(1, "b")).isEmpty();
    assertThat(deliver(commit(2, 3))).contains(new Conflict(at(1)));
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 3, 100})
  void versionsAndCommitTimestampsSurviveACrash(int compactEvery) throws Exception {
    participant = participant(SNAPSHOT_ISOLATION, compactEvery);
    write(1, 2, "a");
    write(3, 5, "b");
    context.fakeDisk().crash();
    participant = participant(SNAPSHOT_ISOLATION, compactEvery);
    participant.start();

    assertThat(read(4)).containsExactly(saw(4, "a"));
    assertThat(prepare(4, "c")).containsExactly(new Conflict(at(4)));
    assertThat(deliver(new Inquiry(at(3)))).containsExactly(commit(3, 5));
  }

  @Test
  void versionsBelowTheLowWaterMarkAreCollectedAndNeverRead() throws Exception {
    write(1, 3, "a");
    write(4, 6, "b");
    oldest = 5;
    write(7, 8, "c");

    assertThat(read(2)).isEmpty();
    assertThat(read(5)).containsExactly(saw(5, "a"));
    ParticipantLog log = new ParticipantLog(context.disk(), 0);
    log.wal().recover();
    assertThat(log.versions().undoRecords())
        .map(VersionStore.UndoRecord::commitTimestamp)
        .containsExactly(at(6), at(8));
  }

  @ParameterizedTest
  @CsvSource({"true, b", "false, a"})
  void readCommittedWaitsForTheCurrentWriterButNotForTheNext(boolean commit, String value) {
    participant = participant(READ_COMMITTED, 100);
    prepare(1, "a");
    deliver(new Decision(at(1), true));
    prepare(4, "b");
    prepare(3, "c");

    assertThat(read(2)).isEmpty();
    assertThat(deliver(new Decision(at(4), commit)))
        .contains(saw(2, value))
        .hasAtLeastOneElementOfType(Yes.class);
  }

  @ParameterizedTest
  @EnumSource(names = {"SNAPSHOT_ISOLATION", "READ_COMMITTED"})
  void aReadLeavesNoLockAndNoLogRecord(Isolation isolation) {
    participant = participant(isolation, 100);
    read(1);

    assertThat(context.fakeDisk().wal().size()).isZero();
    assertThat(prepare(2, "a")).singleElement().isInstanceOf(Yes.class);
  }

  @Test
  void aReadDoesNotWaitForAWriterOfAnotherKey() {
    prepare(1, "a");

    assertThat(deliver(new ReadRequest(at(2), List.of("other"))))
        .singleElement()
        .isInstanceOf(ReadResponse.class);
  }
}
