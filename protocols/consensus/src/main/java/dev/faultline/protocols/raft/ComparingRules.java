package dev.faultline.protocols.raft;

import dev.faultline.protocols.replicated.ComparingLeases;
import dev.faultline.protocols.replicated.ComparingSessions;
import dev.faultline.protocols.replicated.LeaseRules;
import dev.faultline.protocols.replicated.SessionRules;
import dev.faultline.simulation.FlawedVariants;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.Collection;
import java.util.function.Consumer;
import java.util.function.LongUnaryOperator;

/** The correct rules, instrumented to detect when a flawed variant would decide differently. */
public final class ComparingRules extends RaftRules {
  private final FlawedVariants<RaftRules> variants;

  /** Creates rules that compare their decisions with these variants. */
  public ComparingRules(FlawedVariants<RaftRules> variants) {
    this.variants = variants.comparedBy(ComparingRules.class);
  }

  @Override
  protected boolean asksFirst(RaftConfig config) {
    return variants.compare("asksFirst", super.asksFirst(config), rules -> rules.asksFirst(config));
  }

  @Override
  protected boolean ignoresCandidate(boolean hearsLeader, boolean transfer) {
    return variants.compare(
        "ignoresCandidate",
        super.ignoresCandidate(hearsLeader, transfer),
        rules -> rules.ignoresCandidate(hearsLeader, transfer));
  }

  @Override
  protected boolean hearsItself() {
    return variants.compare("hearsItself", super.hearsItself(), rules -> rules.hearsItself());
  }

  @Override
  protected boolean answersOldTerm() {
    return variants.compare(
        "answersOldTerm", super.answersOldTerm(), rules -> rules.answersOldTerm());
  }

  @Override
  protected boolean isForThisDisk(long meant, long own) {
    return variants.compare(
        "isForThisDisk", super.isForThisDisk(meant, own), rules -> rules.isForThisDisk(meant, own));
  }

  @Override
  protected boolean mayCountVote(long voteTerm, long currentTerm) {
    return variants.compare(
        "mayCountVote",
        super.mayCountVote(voteTerm, currentTerm),
        rules -> rules.mayCountVote(voteTerm, currentTerm));
  }

  @Override
  protected boolean isFirstVote(Collection<NodeId> counted, NodeId voter) {
    return variants.compare(
        "isFirstVote",
        super.isFirstVote(counted, voter),
        rules -> rules.isFirstVote(counted, voter));
  }

  @Override
  protected Duration heartbeat(RaftConfig config) {
    return variants.compare("heartbeat", super.heartbeat(config), rules -> rules.heartbeat(config));
  }

  @Override
  protected boolean mayStayLeader(boolean heardMajority) {
    return variants.compare(
        "mayStayLeader",
        super.mayStayLeader(heardMajority),
        rules -> rules.mayStayLeader(heardMajority));
  }

  @Override
  protected void beginTerm(Storage storage, Runnable forget) {
    variants.differAt("beginTerm");
    super.beginTerm(storage, forget);
  }

  @Override
  protected long previousIndex(long nextIndex) {
    return variants.compare(
        "previousIndex", super.previousIndex(nextIndex), rules -> rules.previousIndex(nextIndex));
  }

  @Override
  protected long raiseMatch(long matchIndex, long reported) {
    return variants.compare(
        "raiseMatch",
        super.raiseMatch(matchIndex, reported),
        rules -> rules.raiseMatch(matchIndex, reported));
  }

  @Override
  protected long ownMatch(long durableIndex, long lastIndex) {
    return variants.compare(
        "ownMatch",
        super.ownMatch(durableIndex, lastIndex),
        rules -> rules.ownMatch(durableIndex, lastIndex));
  }

  @Override
  protected boolean isStillThere(long truncationsThen, long truncationsNow) {
    return variants.compare(
        "isStillThere",
        super.isStillThere(truncationsThen, truncationsNow),
        rules -> rules.isStillThere(truncationsThen, truncationsNow));
  }

  @Override
  protected long commitByCounting(
      long commitIndex, long indexOnMajority, LongUnaryOperator termAt, long currentTerm) {
    return variants.compare(
        "commitByCounting",
        super.commitByCounting(commitIndex, indexOnMajority, termAt, currentTerm),
        rules -> rules.commitByCounting(commitIndex, indexOnMajority, termAt, currentTerm));
  }

  @Override
  protected boolean mayCommit(long entryTerm, long currentTerm) {
    return variants.compare(
        "mayCommit",
        super.mayCommit(entryTerm, currentTerm),
        rules -> rules.mayCommit(entryTerm, currentTerm));
  }

  @Override
  protected long followCommit(long leaderCommit, long lastAgreedIndex, long lastIndex) {
    return variants.compare(
        "followCommit",
        super.followCommit(leaderCommit, lastAgreedIndex, lastIndex),
        rules -> rules.followCommit(leaderCommit, lastAgreedIndex, lastIndex));
  }

  @Override
  protected boolean needsSnapshot(long nextIndex, long snapshotIndex) {
    return variants.compare(
        "needsSnapshot",
        super.needsSnapshot(nextIndex, snapshotIndex),
        rules -> rules.needsSnapshot(nextIndex, snapshotIndex));
  }

  @Override
  protected boolean mayServe(Snapshot snapshot, long currentTerm) {
    return variants.compare(
        "mayServe",
        super.mayServe(snapshot, currentTerm),
        rules -> rules.mayServe(snapshot, currentTerm));
  }

  @Override
  protected boolean covers(
      long ownSnapshotIndex, long ownTerm, long lastIncluded, long lastIncludedTerm) {
    return variants.compare(
        "covers",
        super.covers(ownSnapshotIndex, ownTerm, lastIncluded, lastIncludedTerm),
        rules -> rules.covers(ownSnapshotIndex, ownTerm, lastIncluded, lastIncludedTerm));
  }

  @Override
  protected long termAtSnapshot(long ownTerm, long snapshotTerm) {
    return variants.compare(
        "termAtSnapshot",
        super.termAtSnapshot(ownTerm, snapshotTerm),
        rules -> rules.termAtSnapshot(ownTerm, snapshotTerm));
  }

  @Override
  protected boolean isInSnapshot(long index, long snapshotIndex) {
    return variants.compare(
        "isInSnapshot",
        super.isInSnapshot(index, snapshotIndex),
        rules -> rules.isInSnapshot(index, snapshotIndex));
  }

  @Override
  protected void whenAppended(Storage storage, Runnable answer) {
    variants.differAt("whenAppended");
    super.whenAppended(storage, answer);
  }

  @Override
  protected TermAndVote recoverVote(TermAndVote stored) {
    return variants.compare(
        "recoverVote", super.recoverVote(stored), rules -> rules.recoverVote(stored));
  }

  @Override
  protected boolean isTorn(long whole, long vouched) {
    return variants.compare(
        "isTorn", super.isTorn(whole, vouched), rules -> rules.isTorn(whole, vouched));
  }

  @Override
  protected void writeSnapshot(Snapshot older, Snapshot newer, Consumer<Snapshot> write) {
    variants.differAt("writeSnapshot");
    super.writeSnapshot(older, newer, write);
  }

  @Override
  protected boolean mayChangeMembers(boolean lastCommitted, boolean ownTermCommitted) {
    return variants.compare(
        "mayChangeMembers",
        super.mayChangeMembers(lastCommitted, ownTermCommitted),
        rules -> rules.mayChangeMembers(lastCommitted, ownTermCommitted));
  }

  @Override
  protected boolean replacesMembers() {
    return variants.compare(
        "replacesMembers", super.replacesMembers(), rules -> rules.replacesMembers());
  }

  @Override
  protected boolean knowsCommitted(long termAtCommitIndex, long currentTerm) {
    return variants.compare(
        "knowsCommitted",
        super.knowsCommitted(termAtCommitIndex, currentTerm),
        rules -> rules.knowsCommitted(termAtCommitIndex, currentTerm));
  }

  @Override
  protected boolean mayTellIndex(long termAtCommitIndex, long currentTerm) {
    return variants.compare(
        "mayTellIndex",
        super.mayTellIndex(termAtCommitIndex, currentTerm),
        rules -> rules.mayTellIndex(termAtCommitIndex, currentTerm));
  }

  @Override
  protected boolean isStillLeader(int confirmations, int servers) {
    return variants.compare(
        "isStillLeader",
        super.isStillLeader(confirmations, servers),
        rules -> rules.isStillLeader(confirmations, servers));
  }

  @Override
  protected LeaseRules leases() {
    return new ComparingLeases(variants.of("leases", LeaseRules.class, RaftRules::leases));
  }

  @Override
  protected SessionRules sessions() {
    return new ComparingSessions(variants.of("sessions", SessionRules.class, RaftRules::sessions));
  }
}
