package dev.faultline.protocols.raft.flawed;

import dev.faultline.protocols.raft.RaftRules;
import dev.faultline.simulation.Flaw;
import dev.faultline.simulation.flaw.KnownFlaw;
import java.util.Arrays;

/** The known Raft bugs that a scenario can inject, by ID. */
public enum RaftFlaw implements KnownFlaw<RaftRules> {
  R01(
      "A leader commits entries of earlier terms by counting replicas.",
      "Ongaro and Ousterhout 2014, section 5.4.2 and figure 8; logcabin issue 44"),
  R02(
      "A new leader changes the membership before it has committed an entry of its own term.",
      "Ongaro, raft-dev, 10 July 2015"),
  R04(
      "A voter that restarts has forgotten whom it voted for.",
      "akka-raft issue 62; Ongaro 2014, section 3.8"),
  R06("A candidate counts a vote again when its message arrives again.", "akka-raft issue 45"),
  R07(
      "A candidate counts votes that it was given in an earlier term.",
      "akka-raft issue 46; xraft issue 33"),
  R09(
      "A leader sends the second entry with the previous index of the first.",
      "akka-raft issue 58"),
  R10(
      "A new leader sends entries before it has reset its followers' progress.",
      "akka-raft issue 58"),
  R13(
      "A reordered response lowers a leader's match index.",
      "raftos issue 25; PySyncObj issue 167"),
  R14("A leader commits nothing after an entry of an earlier term.", "raftos pull request 30"),
  R16(
      "Compacted entries are appended again when they are resent.",
      "willemt/raft pull request 118; RedisLabs/raft issue 49"),
  R17(
      "A follower that needs the last entry of the snapshot gets an empty request instead.",
      "willemt/raft pull request 118; RedisLabs/raft pull request 47"),
  R19("A snapshot that arrives late removes newer entries.", "camunda issue 6092"),
  R20(
      "A conflicting entry at the end of an installed snapshot survives, so later appends fail.",
      "hashicorp/raft issue 697; hashicorp/raft pull request 704"),
  R21(
      "A configuration stays active after a snapshot has replaced the log that held it.",
      "openraft issue 1808"),
  R23(
      "A leader serves no snapshot that it did not take in its own term.",
      "camunda pull request 4451"),
  R24(
      "A leader answers reads without asking whether it still leads.",
      "etcd issue 741; consul issue 54; Ongaro 2014, section 6.4"),
  R25(
      "A new leader gives followers a read index before it knows what is committed.",
      "tikv pull request 9239; Ongaro 2014, section 6.4"),
  R27(
      "A leader checks its lease only in the periodic quorum check, not on each read.",
      "sofa-jraft pull request 34"),
  R28(
      "A leader's lease takes no account of clocks that run at different rates.",
      "Ongaro 2014, section 6.4.1; tikv issue 964; etcd issue 6005"),
  R29(
      "A leader keeps its lease during a leadership transfer.",
      "openraft pull request 1748; Ongaro 2014, section 6.4.1"),
  R30("A command that a client sends again is executed again.", "Ongaro 2014, section 6.3"),
  R31("A server answers reads before it has replayed its log.", "etcd issue 3879"),
  R32(
      "A server that is cut off from the leader raises its term and deposes it, whatever the"
          + " settings.",
      "Howard and Abraham 2020; Cloudflare, incident of 2020-11-02"),
  R33(
      "A leader without a majority does not step down, and its followers ignore candidates.",
      "Howard and Abraham 2020"),
  R34(
      "Requests of older terms get no answer, so that newer logs and newer terms block each other.",
      "etcd issue 8501; etcd pull request 9586"),
  R35(
      "A follower confirms entries before they are on stable storage.",
      "Vanlightly's specification RaftFsync; Jepsen on NATS 2.12.1"),
  R36(
      "A leader counts its own unsynced entries toward a majority.",
      "etcd issue 14370; Ongaro 2014, section 10.2.1"),
  R37(
      "A server that has lost its disk responds under its old identity.",
      "Vanlightly's specification of Raft with reconfiguration, raft-tlaplus"),
  R38(
      "Recovery truncates the log at a damaged entry although it was durable.",
      "Alagappan et al., FAST 2018"),
  R39("The index of a snapshot is saved before the state.", "etcd issue 13766"),
  R40(
      "A delayed sync counts for entries that replaced those it covered.",
      "etcd-io/raft, testdata/async_storage_writes_append_aba_race.txt"),
  R42(
      "A leader whose heartbeat is no shorter than the election timeout helps to replace itself.",
      "daos-stack/raft pull request 70");

  private final String about;
  private final String source;

  RaftFlaw(String about, String source) {
    this.about = about;
    this.source = source;
  }

  /**
   * Returns the flaw with this ID.
   *
   * @throws IllegalArgumentException when there is none
   */
  public static RaftFlaw of(String id) {
    return Arrays.stream(values())
        .filter(flaw -> flaw.name().equals(id))
        .findFirst()
        .orElseThrow(() ->
            new IllegalArgumentException(
                "raft has no flaw '" + id + "', only " + Arrays.toString(values())));
  }

  @Override
  public RaftRules rules() {
    return switch (this) {
      case R01 -> new CommitsEarlierTerms();
      case R02 -> new ReconfiguresBeforeTermCommit();
      case R04 -> new ForgetsVote();
      case R06 -> new CountsVotesTwice();
      case R07 -> new CountsOldVotes();
      case R09 -> new SendsWrongPrevLogIndex();
      case R10 -> new ResetsProgressLate();
      case R13 -> new LowersMatchIndex();
      case R14 -> new StopsCommitScanAtOlderTerm();
      case R16 -> new AppendsCompactedEntries();
      case R17 -> new SkipsSnapshotAtBoundary();
      case R19 -> new DropsNewerEntries();
      case R20 -> new KeepsConflictingEntry();
      case R21 -> new KeepsStaleConfigAfterSnapshot();
      case R23 -> new WithholdsOldSnapshots();
      case R24 -> new ReadsWithoutQuorum();
      case R25 -> new ServesReadIndexEarly();
      case R27 -> new TrustsOldLease();
      case R28 -> new IgnoresClockError();
      case R29 -> new KeepsLeaseInTransfer();
      case R30 -> new ExecutesRetriesTwice();
      case R31 -> new ReadsBeforeReplay();
      case R32 -> new SkipsPreVote();
      case R33 -> new NeverStepsDown();
      case R34 -> new IgnoresOldTerms();
      case R35 -> new AnswersBeforeSync();
      case R36 -> new CountsUnsyncedEntries();
      case R37 -> new IgnoresDiskId();
      case R38 -> new TruncatesAtCorruption();
      case R39 -> new SavesSnapshotIndexBeforeState();
      case R40 -> new CountsOverwrittenEntries();
      case R42 -> new GrantsPreVoteAsLeader();
    };
  }

  @Override
  public Flaw flaw() {
    return new Flaw(name(), about, source);
  }
}
