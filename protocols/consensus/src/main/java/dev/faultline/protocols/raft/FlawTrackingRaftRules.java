package dev.faultline.protocols.raft;

import dev.faultline.protocols.replicated.FlawTrackingLeaseRules;
import dev.faultline.protocols.replicated.FlawTrackingSessionRules;
import dev.faultline.protocols.replicated.LeaseRules;
import dev.faultline.protocols.replicated.SessionRules;
import dev.faultline.simulation.flaw.FlawedVariants;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.Collection;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongUnaryOperator;

/** The correct Raft rules, instrumented to report each flaw that would change a decision. */
public final class FlawTrackingRaftRules extends RaftRules {
  private final RaftRules correct = new RaftRules();
  private final FlawedVariants<RaftRules> variants;

  public FlawTrackingRaftRules(FlawedVariants<RaftRules> variants) {
    this.variants = variants.comparedBy(FlawTrackingRaftRules.class);
  }

  /** Compares a rule that calls no other compared rule; one that does must be called on super. */
  private <T> T compare(String name, Function<RaftRules, T> rule) {
    return variants.compare(name, rule.apply(correct), rule);
  }

  @Override
  protected boolean asksFirst(RaftConfig config) {
    return compare("asksFirst", rules -> rules.asksFirst(config));
  }

  @Override
  protected boolean ignoresCandidate(boolean hearsLeader, boolean transfer) {
    return compare("ignoresCandidate", rules -> rules.ignoresCandidate(hearsLeader, transfer));
  }

  @Override
  protected boolean hearsItself() {
    return compare("hearsItself", RaftRules::hearsItself);
  }

  @Override
  protected boolean answersOldTerm() {
    return compare("answersOldTerm", RaftRules::answersOldTerm);
  }

  @Override
  protected boolean isForThisDisk(long meant, long own) {
    return compare("isForThisDisk", rules -> rules.isForThisDisk(meant, own));
  }

  @Override
  protected boolean mayCountVote(long voteTerm, long currentTerm) {
    return compare("mayCountVote", rules -> rules.mayCountVote(voteTerm, currentTerm));
  }

  @Override
  protected boolean isFirstVote(Collection<NodeId> counted, NodeId voter) {
    return compare("isFirstVote", rules -> rules.isFirstVote(counted, voter));
  }

  @Override
  protected Duration heartbeat(RaftConfig config) {
    return compare("heartbeat", rules -> rules.heartbeat(config));
  }

  @Override
  protected boolean mayStayLeader(boolean heardMajority) {
    return compare("mayStayLeader", rules -> rules.mayStayLeader(heardMajority));
  }

  @Override
  protected void beginTerm(Storage storage, Runnable forget) {
    variants.differAt("beginTerm");
    super.beginTerm(storage, forget);
  }

  @Override
  protected long previousIndex(long nextIndex) {
    return compare("previousIndex", rules -> rules.previousIndex(nextIndex));
  }

  @Override
  protected long raiseMatch(long matchIndex, long reported) {
    return compare("raiseMatch", rules -> rules.raiseMatch(matchIndex, reported));
  }

  @Override
  protected long ownMatch(long durableIndex, long lastIndex) {
    return compare("ownMatch", rules -> rules.ownMatch(durableIndex, lastIndex));
  }

  @Override
  protected boolean isStillThere(long truncationsThen, long truncationsNow) {
    return compare("isStillThere", rules -> rules.isStillThere(truncationsThen, truncationsNow));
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
    return compare("mayCommit", rules -> rules.mayCommit(entryTerm, currentTerm));
  }

  @Override
  protected long followCommit(long leaderCommit, long lastAgreedIndex, long lastIndex) {
    return compare(
        "followCommit", rules -> rules.followCommit(leaderCommit, lastAgreedIndex, lastIndex));
  }

  @Override
  protected boolean needsSnapshot(long nextIndex, long snapshotIndex) {
    return compare("needsSnapshot", rules -> rules.needsSnapshot(nextIndex, snapshotIndex));
  }

  @Override
  protected boolean mayServe(Snapshot snapshot, long currentTerm) {
    return compare("mayServe", rules -> rules.mayServe(snapshot, currentTerm));
  }

  @Override
  protected boolean covers(
      long ownSnapshotIndex, long ownTerm, long lastIncluded, long lastIncludedTerm) {
    return compare(
        "covers", rules -> rules.covers(ownSnapshotIndex, ownTerm, lastIncluded, lastIncludedTerm));
  }

  @Override
  protected long termAtSnapshot(long ownTerm, long snapshotTerm) {
    return compare("termAtSnapshot", rules -> rules.termAtSnapshot(ownTerm, snapshotTerm));
  }

  @Override
  protected boolean isInSnapshot(long index, long snapshotIndex) {
    return compare("isInSnapshot", rules -> rules.isInSnapshot(index, snapshotIndex));
  }

  @Override
  protected void whenAppended(Storage storage, Runnable answer) {
    variants.differAt("whenAppended");
    super.whenAppended(storage, answer);
  }

  @Override
  protected TermAndVote recoverVote(TermAndVote stored) {
    return compare("recoverVote", rules -> rules.recoverVote(stored));
  }

  @Override
  protected boolean isTorn(long whole, long vouched) {
    return compare("isTorn", rules -> rules.isTorn(whole, vouched));
  }

  @Override
  protected void writeSnapshot(Snapshot older, Snapshot newer, Consumer<Snapshot> write) {
    variants.differAt("writeSnapshot");
    super.writeSnapshot(older, newer, write);
  }

  @Override
  protected boolean mayChangeMembers(boolean lastCommitted, boolean ownTermCommitted) {
    return compare(
        "mayChangeMembers", rules -> rules.mayChangeMembers(lastCommitted, ownTermCommitted));
  }

  @Override
  protected boolean replacesMembers() {
    return compare("replacesMembers", RaftRules::replacesMembers);
  }

  @Override
  protected boolean knowsCommitted(long termAtCommitIndex, long currentTerm) {
    return compare("knowsCommitted", rules -> rules.knowsCommitted(termAtCommitIndex, currentTerm));
  }

  @Override
  protected boolean mayTellIndex(long termAtCommitIndex, long currentTerm) {
    return compare("mayTellIndex", rules -> rules.mayTellIndex(termAtCommitIndex, currentTerm));
  }

  @Override
  protected boolean isStillLeader(int confirmations, int servers) {
    return compare("isStillLeader", rules -> rules.isStillLeader(confirmations, servers));
  }

  @Override
  protected LeaseRules leases() {
    return new FlawTrackingLeaseRules(variants.of("leases", LeaseRules.class, RaftRules::leases));
  }

  @Override
  protected SessionRules sessions() {
    return new FlawTrackingSessionRules(
        variants.of("sessions", SessionRules.class, RaftRules::sessions));
  }
}
