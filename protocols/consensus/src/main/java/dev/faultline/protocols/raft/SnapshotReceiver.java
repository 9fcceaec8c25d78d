package dev.faultline.protocols.raft;

import dev.faultline.node.Context;
import dev.faultline.protocols.raft.RaftMessage.AppendAccepted;
import dev.faultline.protocols.raft.RaftMessage.InstallSnapshot;
import dev.faultline.protocols.raft.RaftMessage.SnapshotWanted;
import dev.faultline.protocols.replicated.Item;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.List;

/**
 * A follower's side of a snapshot transfer: figure 13, "InstallSnapshot, receiver". Chunks may be
 * reordered, duplicated or lost, so each response names the offset to resume from. A partial
 * snapshot survives a leader change, since snapshots of the same entries are identical.
 */
final class SnapshotReceiver {
  private final Context<RaftMessage> context;
  private final RaftRules rules;
  private final Storage storage;
  private final ServerState state;
  private final CommitApplier commits;

  /** The snapshot items received so far. A crash discards them. */
  private final List<Item> items = new ArrayList<>();

  private long lastIndex;
  private long lastTerm;

  private long lastChunkTerm;

  SnapshotReceiver(
      Context<RaftMessage> context,
      RaftRules rules,
      Storage storage,
      ServerState state,
      CommitApplier commits) {
    this.context = context;
    this.rules = rules;
    this.storage = storage;
    this.state = state;
    this.commits = commits;
  }

  /** Rejects a chunk from an older term, so that its leader steps down (receiver, step 1). */
  void refuseOldTerm(NodeId leader, InstallSnapshot request) {
    ask(leader, request, 0, RaftMessage.NO_ROUND);
  }

  void receive(NodeId leader, InstallSnapshot request) {
    RaftLog log = storage.log();
    long ownTerm = log.termAt(request.lastIndex());
    if (rules.covers(log.snapshotIndex(), ownTerm, request.lastIndex(), request.lastTerm())) {
      commits.commitAsFollower(request.lastIndex(), request.lastIndex());
      accept(leader, request);
    } else if (collect(request) && request.last()) {
      commits.install(
          new Snapshot(
              lastIndex, lastTerm, request.configuration(), request.configurationIndex(), items));
      items.clear();
      accept(leader, request);
    } else {
      ask(leader, request, items.size(), request.round());
    }
  }

  /** Stores a chunk if it is the next one, and returns whether it was (figure 13, steps 2 to 4). */
  private boolean collect(InstallSnapshot request) {
    if (request.term() == lastChunkTerm && request.lastIndex() < lastIndex) {
      return false; // stale: the leader has moved on to a newer snapshot
    }
    lastChunkTerm = request.term();
    if (request.lastIndex() != lastIndex || request.lastTerm() != lastTerm) {
      lastIndex = request.lastIndex();
      lastTerm = request.lastTerm();
      items.clear();
    }
    boolean next = rules.isNextPiece(request.offset(), items.size());
    if (next) {
      items.addAll(request.items());
    }
    return next;
  }

  private void accept(NodeId leader, InstallSnapshot request) {
    AppendAccepted answer = new AppendAccepted(state.term(), request.lastIndex(), request.round());
    rules.whenAppended(storage, () -> context.send(leader, answer));
  }

  private void ask(NodeId leader, InstallSnapshot request, long offset, long round) {
    SnapshotWanted answer = new SnapshotWanted(state.term(), request.lastIndex(), offset, round);
    rules.whenDurable(storage, () -> context.send(leader, answer));
  }
}
