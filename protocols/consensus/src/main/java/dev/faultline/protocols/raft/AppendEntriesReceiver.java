package dev.faultline.protocols.raft;

import dev.faultline.node.Context;
import dev.faultline.protocols.raft.RaftMessage.AppendAccepted;
import dev.faultline.protocols.raft.RaftMessage.AppendEntries;
import dev.faultline.protocols.raft.RaftMessage.AppendRejected;
import dev.faultline.values.NodeId;
import java.util.List;

/** A follower's side of log replication: figure 2, "AppendEntries, receiver". */
record AppendEntriesReceiver(
    Context<RaftMessage> context, RaftRules rules, Storage storage, ServerState state) {

  /** Rejects a request from an older term, so that its leader steps down (receiver, step 1). */
  void refuseOldTerm(NodeId leader, AppendEntries request) {
    reject(leader, request, 0, storage.log().lastIndex() + 1, RaftMessage.NO_ROUND);
  }

  /**
   * Appends the entries of the current leader (steps 2 to 4).
   *
   * @return the index up to which the log now matches the leader's; 0 if the request was rejected
   */
  long receive(NodeId leader, AppendEntries request) {
    RaftLog log = storage.log();
    long previous = request.previousIndex();
    if (previous > log.lastIndex()) {
      reject(leader, request, 0, log.lastIndex() + 1, request.round());
      return 0;
    }
    if (previous >= log.snapshotIndex()
        && !rules.mayAppend(log.termAt(previous), request.previousTerm())) {
      long first = log.firstIndexOfTermAt(previous);
      reject(leader, request, log.termAt(previous), first, request.round());
      return 0;
    }
    appendEntries(previous, request.entries());
    long agreed = previous + request.entries().size();
    AppendAccepted answer = new AppendAccepted(state.term(), agreed, request.round());
    rules.whenAppended(storage, () -> context.send(leader, answer));
    return agreed;
  }

  /**
   * Appends entries, skipping those already in the log or snapshot, so that a delayed request does
   * not truncate newer ones.
   */
  private void appendEntries(long previous, List<Entry> entries) {
    RaftLog log = storage.log();
    for (int i = 0; i < entries.size(); i++) {
      long index = previous + 1 + i;
      Entry entry = entries.get(i);
      if (rules.isInSnapshot(index, log.snapshotIndex())) {
        continue;
      }
      if (log.holds(index)) {
        if (!rules.conflicts(log.termAt(index), entry.term())) {
          continue;
        }
        log.truncateFrom(index);
      }
      log.append(entry);
    }
  }

  private void reject(
      NodeId leader, AppendEntries request, long conflictTerm, long firstIndex, long round) {
    AppendRejected answer =
        new AppendRejected(state.term(), request.previousIndex(), conflictTerm, firstIndex, round);
    rules.whenDurable(storage, () -> context.send(leader, answer));
  }
}
