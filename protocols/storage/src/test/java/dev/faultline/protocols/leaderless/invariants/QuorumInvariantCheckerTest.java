package dev.faultline.protocols.leaderless.invariants;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.check.Sighting;
import dev.faultline.network.Topology;
import dev.faultline.protocols.leaderless.AuditFact.HintMerged;
import dev.faultline.protocols.leaderless.AuditFact.HintRemoved;
import dev.faultline.protocols.leaderless.AuditFact.ReadResolved;
import dev.faultline.protocols.leaderless.AuditFact.ReadServed;
import dev.faultline.protocols.leaderless.AuditFact.ReadStarted;
import dev.faultline.protocols.leaderless.AuditFact.Recovered;
import dev.faultline.protocols.leaderless.AuditFact.RepairServed;
import dev.faultline.protocols.leaderless.AuditFact.RowMerged;
import dev.faultline.protocols.leaderless.AuditFact.WriteFailed;
import dev.faultline.protocols.leaderless.AuditFact.WriteIssued;
import dev.faultline.protocols.leaderless.AuditFact.WriteStarted;
import dev.faultline.protocols.leaderless.Configs;
import dev.faultline.protocols.leaderless.Query;
import dev.faultline.protocols.leaderless.QuorumFact.HintDiscarded;
import dev.faultline.protocols.leaderless.QuorumFact.HintExpired;
import dev.faultline.protocols.leaderless.QuorumFact.RingChanged;
import dev.faultline.protocols.leaderless.QuorumFact.TombstonePurged;
import dev.faultline.protocols.leaderless.QuorumFact.WriteAcknowledged;
import dev.faultline.protocols.leaderless.RowOrigin;
import dev.faultline.protocols.leaderless.config.ConsistencyLevel;
import dev.faultline.protocols.leaderless.config.ServerSettings;
import dev.faultline.protocols.leaderless.data.Dot;
import dev.faultline.protocols.leaderless.data.Edit;
import dev.faultline.protocols.leaderless.data.Hint;
import dev.faultline.protocols.leaderless.data.KeyedRow;
import dev.faultline.protocols.leaderless.data.Row;
import dev.faultline.protocols.leaderless.data.Value;
import dev.faultline.protocols.leaderless.data.VectorClock;
import dev.faultline.protocols.leaderless.data.Version;
import dev.faultline.protocols.leaderless.ring.RingState;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class QuorumInvariantCheckerTest {
  private static final Dot REQUEST = new Dot(9, 1);
  private static final Query QUORUM = new Query("k", Optional.of(ConsistencyLevel.QUORUM), 0);

  private final RingState ring = RingState.initial(Configs.servers(3), Topology.FLAT);
  private final List<String> found = new ArrayList<>();
  private QuorumInvariantChecker auditor;
  private int writes;
  private int generation;

  private void begin(Object... settings) {
    found.clear();
    auditor =
        new QuorumInvariantChecker(
            Configs.with(settings),
            (property, excuse, earlier, message) -> found.add(property + " " + excuse));
    restartEmpty("n1");
  }

  private void see(String node, Fact fact) {
    auditor.on(new Sighting(fact, NodeId.of(node), 0, 0));
  }

  private void restartEmpty(String node) {
    see(node, new Recovered(++generation, ring, List.of(), List.of()));
  }

  private void store(String node, Version version) {
    see(
        node,
        new RowMerged(
            REQUEST, NodeId.of("n1"), RowOrigin.WRITE, "k", Row.of(version), Row.of(version)));
  }

  private Version write(Edit.Kind kind, String... replicas) {
    writes++;
    Version version =
        new Version(
            Value.ABSENT.edited(new Dot(1, writes), kind, "v", writes),
            writes,
            Dot.NONE,
            VectorClock.EMPTY);
    see("c1", new WriteIssued("k", version, Row.EMPTY));
    see("n1", new WriteStarted(REQUEST, QUORUM, version, 0, ""));
    Stream.of(replicas).forEach(node -> store(node, version));
    see("n1", new WriteAcknowledged(REQUEST, "k", version.edit()));
    return version;
  }

  private void read(Row row, String... replicas) {
    see("n1", new ReadStarted(REQUEST, QUORUM, true, 0, ""));
    Stream.of(replicas).forEach(node -> see(node, new ReadServed(REQUEST, row)));
    see("n1", new ReadResolved(REQUEST, "k", row));
  }

  @Test
  void aReplicaCountsOnceAndAnotherServerNotAtAll() {
    begin();
    read(Row.of(write(Edit.Kind.PUT, "n1", "n1", "n4")), "n1", "n1", "n4");
    assertThat(found).containsExactly("CONSISTENCY_LEVEL_MET NONE", "CONSISTENCY_LEVEL_MET NONE");
  }

  @Test
  void aQuorumReadMayMissNeitherAWriteNorAnEarlierRead() {
    begin();
    read(Row.of(write(Edit.Kind.PUT, "n1", "n2")), "n1", "n2");
    read(Row.EMPTY, "n2", "n3");
    assertThat(found).containsExactly("READS_SEE_WRITES NONE", "MONOTONIC_QUORUM_READS NONE");
  }

  @Test
  void onlyAPeriodicCommitLogMayLoseWrites() {
    begin();
    loseAWrite();
    assertThat(found).containsExactly("NO_LOST_WRITES UNSYNCED");
    begin("commitlog_sync", ServerSettings.CommitLogSync.BATCH);
    loseAWrite();
    assertThat(found).containsOnly("REPLICAS_KEEP_VERSIONS NONE", "NO_LOST_WRITES NONE");
  }

  private void loseAWrite() {
    write(Edit.Kind.PUT, "n1", "n2");
    restartEmpty("n1");
    restartEmpty("n2");
    auditor.finish();
  }

  @Test
  void aResurrectionIsExcusedOnlyAfterTheGracePeriod() {
    resurrectAfter(999_999);
    assertThat(found).containsExactly("TOMBSTONES_KEPT NONE", "NO_RESURRECTION NONE");
    resurrectAfter(1_000_000);
    assertThat(found).containsExactly("NO_RESURRECTION GC_GRACE");
  }

  private void resurrectAfter(long micros) {
    begin("gc_grace_seconds", 1);
    Version value = write(Edit.Kind.PUT, "n1", "n2", "n3");
    Version tombstone = write(Edit.Kind.DELETE, "n1", "n2");
    see("n1", new TombstonePurged("k", tombstone, tombstone.timestamp() + micros));
    store("n1", value);
  }

  @Test
  void anAppendIsLostToAnAppendThatDidNotReadItButNotToAPut() {
    begin();
    Stream.of(Edit.Kind.APPEND, Edit.Kind.APPEND, Edit.Kind.PUT)
        .forEach(kind -> write(kind, "n1", "n2", "n3"));
    auditor.finish();
    assertThat(found).containsExactly("NO_LOST_UPDATES NOT_PROMISED");
  }

  @Test
  void aHintMustBeDelivered() {
    begin("repairInterval", Optional.of(Duration.ofSeconds(1)));
    Hint hint = new Hint(NodeId.of("n3"), "k", Row.of(write(Edit.Kind.PUT, "n1", "n2")), 0);
    see("n1", new HintMerged(REQUEST, hint));
    auditor.finish();
    see("n1", new HintRemoved(hint, 1));
    assertThat(found)
        .containsExactly("REPLICAS_CONVERGE NONE", "HANDOFFS_FINISH NONE", "HINTS_KEPT NONE");
  }

  @Test
  void aWriteAddedToAHintDuringItsDeliveryMustBeKept() {
    begin();
    NodeId target = NodeId.of("n3");
    Hint delivered = new Hint(target, "k", Row.of(write(Edit.Kind.PUT, "n1", "n3")), 0);
    Hint extended = new Hint(target, "k", Row.of(write(Edit.Kind.PUT, "n1", "n2")), 0);
    see("n1", new HintMerged(REQUEST, delivered));
    see("n1", new HintMerged(REQUEST, extended));
    see("n1", new HintRemoved(delivered, 1));
    assertThat(found).containsExactly("HINTS_KEPT NONE");
  }

  @Test
  void onlyAnAnnouncedRemovalOfADeadServersHintIsExcused() {
    Hint hint = storeHint(ServerSettings.CommitLogSync.BATCH);
    NodeId dead = hint.target();
    see("admin", new RingChanged(ring.evicting(dead, Set.of(dead), List.copyOf(ring.after()))));
    see("n4", new HintDiscarded("k", dead));
    see("n4", new HintRemoved(hint, 1));
    assertThat(found).isEmpty();
    see("n4", new HintMerged(REQUEST, hint));
    see("n4", new HintRemoved(hint, 1));
    assertThat(found).containsExactly("HINTS_KEPT NONE");
  }

  @Test
  void onlyAPeriodicCommitLogMayLoseAHint() {
    storeHint(ServerSettings.CommitLogSync.PERIODIC);
    restartEmpty("n4");
    assertThat(found).isEmpty();
    storeHint(ServerSettings.CommitLogSync.BATCH);
    restartEmpty("n4");
    assertThat(found).containsExactly("HINTS_KEPT NONE");
  }

  @Test
  void aHintMayBeExtendedDeliveredOrExpiredJustBeforeACrash() {
    Hint hint = storeHint(ServerSettings.CommitLogSync.BATCH);
    Version later = write(Edit.Kind.PUT, "n1", "n2");
    Hint extended = new Hint(hint.target(), "k", Row.of(later), 1);
    see("n4", new Recovered(++generation, ring, List.of(), List.of(extended)));
    store("n3", later);
    restartEmpty("n4");
    assertThat(found).isEmpty();
    storeHint(ServerSettings.CommitLogSync.BATCH);
    see("n4", new HintExpired("k", hint.target()));
    restartEmpty("n4");
    assertThat(found).isEmpty();
  }

  private Hint storeHint(ServerSettings.CommitLogSync sync) {
    begin("commitlog_sync", sync);
    Hint hint = new Hint(NodeId.of("n3"), "k", Row.of(write(Edit.Kind.PUT, "n1", "n2")), 0);
    see("n4", new HintMerged(REQUEST, hint));
    return hint;
  }

  @Test
  void aRepairMustSendWhatAReplicaLacks() {
    begin();
    KeyedRow tombstone = new KeyedRow("k", Row.of(write(Edit.Kind.DELETE, "n1", "n2")));
    see("n1", new RepairServed(NodeId.of("n2"), 0, List.of()));
    see("n1", new RepairServed(NodeId.of("n3"), 0, List.of(tombstone)));
    see("n1", new RepairServed(NodeId.of("n4"), 0, List.of()));
    assertThat(found).isEmpty();
    see("n1", new RepairServed(NodeId.of("n3"), 0, List.of()));
    assertThat(found).containsExactly("REPAIRS_COMPLETE NONE");
  }

  @Test
  void aServerMustNotReuseItsGeneration() {
    begin();
    Recovered again = new Recovered(generation, ring, List.of(), List.of());
    see("n2", again);
    assertThat(found).isEmpty();
    see("n1", again);
    assertThat(found).containsExactly("GENERATIONS_INCREASE NONE");
  }

  @Test
  void aFailedWriteMustNotBeStored() {
    begin();
    see("c1", new WriteFailed("k", write(Edit.Kind.PUT, "n1", "n2").edit()));
    assertThat(found).containsExactly("FAILED_MEANS_NO_EFFECT NONE");
  }
}
