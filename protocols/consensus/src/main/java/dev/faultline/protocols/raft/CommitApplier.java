package dev.faultline.protocols.raft;

import dev.faultline.node.Context;
import dev.faultline.protocols.raft.RaftDiagnosticFact.KeptOwnEntry;
import dev.faultline.protocols.raft.RaftFact.Applied;
import dev.faultline.protocols.raft.RaftFact.Committed;
import dev.faultline.protocols.raft.RaftFact.SnapshotInstalled;
import dev.faultline.protocols.raft.RaftFact.SnapshotLoaded;
import dev.faultline.protocols.raft.RaftFact.SnapshotTaken;
import dev.faultline.protocols.replicated.Command.NoOp;
import dev.faultline.protocols.replicated.Command.OpenSession;
import dev.faultline.protocols.replicated.Command.Own;
import dev.faultline.protocols.replicated.Command.Write;
import dev.faultline.protocols.replicated.Configuration;
import dev.faultline.protocols.replicated.Sessions;

/** Commits and applies entries, and takes snapshots (paper, sections 5.3, 5.4.2 and 7). */
final class CommitApplier {
  private final Context<RaftMessage> context;
  private final RaftRules rules;
  private final int snapshotEvery;
  private final ClusterMembership cluster;
  private final Storage storage;
  private final RaftLog log;
  private final ServerState state;
  private final Sessions machine;
  private final ClientRequestHandler requests;
  private long lastApplied;

  CommitApplier(
      Context<RaftMessage> context,
      RaftRules rules,
      int snapshotEvery,
      ClusterMembership cluster,
      Storage storage,
      ServerState state,
      Sessions machine,
      ClientRequestHandler requests) {
    this.context = context;
    this.rules = rules;
    this.snapshotEvery = snapshotEvery;
    this.cluster = cluster;
    this.storage = storage;
    this.log = storage.log();
    this.state = state;
    this.machine = machine;
    this.requests = requests;
  }

  /** Advances the leader's commit index, given the highest index on a majority (section 5.4.2). */
  void commitByCounting(long indexOnMajority) {
    if (indexOnMajority <= state.commitIndex()) {
      return;
    }
    long index =
        rules.commitByCounting(state.commitIndex(), indexOnMajority, log::termAt, state.term());
    if (index > state.commitIndex()) {
      commit(index, true);
    }
  }

  /** Advances a follower's commit index to the leader's (figure 2, AppendEntries, step 5). */
  void commitAsFollower(long leaderCommit, long lastAgreedIndex) {
    long index = rules.followCommit(leaderCommit, lastAgreedIndex, log.lastIndex());
    if (index > state.commitIndex()) {
      commit(index, false);
    }
  }

  private void commit(long index, boolean counted) {
    state.commitTo(index);
    context.report(new Committed(index, log.termAt(index), state.term(), counted));
    while (lastApplied < index) {
      apply(++lastApplied);
      if (snapshotEvery > 0 && lastApplied - log.snapshotIndex() >= snapshotEvery) {
        takeSnapshot();
      }
    }
    requests.applied();
  }

  /** Takes a snapshot of the state machine and compacts the log (section 7). */
  private void takeSnapshot() {
    long index = rules.snapshotIndex(lastApplied, log.lastIndex());
    Snapshot snapshot = storage.compact(index, machine.snapshot());
    context.report(new SnapshotTaken(snapshot.lastIndex(), snapshot.lastTerm(), snapshot.digest()));
  }

  /** Restores the snapshot that was recovered from disk, if there is one. */
  void load(Snapshot snapshot) {
    if (snapshot.lastIndex() > 0) {
      restoreFrom(snapshot);
      context.report(
          new SnapshotLoaded(snapshot.lastIndex(), snapshot.lastTerm(), snapshot.digest()));
    }
  }

  /** Replaces the log and the state with a leader's snapshot (figure 13, steps 7 and 8). */
  void install(Snapshot snapshot) {
    storage.install(snapshot);
    restoreFrom(snapshot);
    context.report(
        new SnapshotInstalled(snapshot.lastIndex(), snapshot.lastTerm(), snapshot.digest()));
    long kept = log.termAt(snapshot.lastIndex());
    if (kept != snapshot.lastTerm()) {
      context.report(new KeptOwnEntry(snapshot.lastIndex(), kept, snapshot.lastTerm()));
    }
  }

  private void restoreFrom(Snapshot snapshot) {
    machine.restore(snapshot.items());
    lastApplied = snapshot.lastIndex();
    state.commitTo(lastApplied);
    requests.applied();
  }

  private void apply(long index) {
    Entry entry = log.entry(index);
    context.report(new Applied(index, entry.term(), entry.command()));
    switch (entry.command()) {
      case NoOp noOp -> {}
      case Configuration configuration -> cluster.committed(index, configuration);
      case OpenSession opening -> requests.opened(entry, opening, machine.open(index, opening));
      case Own own -> machine.execute(own.operation());
      case Write write -> requests.applied(entry, write, machine.apply(index, write));
    }
  }
}
