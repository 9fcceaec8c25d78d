package dev.faultline.protocols.threephase;

import dev.faultline.disk.Disk;
import dev.faultline.protocols.durable.LostWriteException;
import dev.faultline.protocols.durable.WriteAheadLog;
import dev.faultline.protocols.kit.ReplyCache;
import dev.faultline.protocols.kit.RequestId;
import dev.faultline.protocols.transactions.Seen;
import dev.faultline.protocols.transactions.commitment.Branch;
import dev.faultline.protocols.transactions.commitment.Holdings;
import dev.faultline.protocols.transactions.commitment.Txid;
import dev.faultline.values.NodeId;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * A server's durable state: its incarnation, values, prepared transactions, outcomes and reply cache. The coordinator role logs nothing, because participants can finish its transactions.
 */
final class ServerLog {
  private final WriteAheadLog<Change> wal;
  private final Holdings holdings = new Holdings();
  private final SortedMap<Txid, Vote> votes = new TreeMap<>();
  private final SortedSet<Txid> preCommitted = new TreeSet<>();

  /** The decisions that this server made as a new coordinator. */
  private final SortedMap<Txid, Boolean> decided = new TreeMap<>();

  /**
   * The values that each client's last finished request read; empty if it was refused.
   */
  private final ReplyCache<Optional<List<Seen>>> replies = new ReplyCache<>();

  private final int compactEvery;
  private int sinceSnapshot;
  private long life;

  private sealed interface Change {
    record NewLife(long life) implements Change {}

    record Voted(Vote vote) implements Change {}

    record Answered(RequestId request, Optional<List<Seen>> seen) implements Change {}

    record PreCommitted(Txid id) implements Change {}

    record Decided(Txid id, boolean commit) implements Change {}

    record Finished(Txid id, boolean commit) implements Change {}

    record Snapshot(Holdings.Snapshot holdings, List<Change> rest) implements Change {}
  }

  /** A prepared branch, with the client request that it belongs to. */
  record Vote(Branch branch, NodeId coordinator, RequestId request) {}

  /**
   * Creates the log. This class does its own compaction, because {@link ThreePhaseRules} needs a
   * plain {@link WriteAheadLog}.
   */
  ServerLog(Disk disk, int compactEvery) {
    this.compactEvery = compactEvery;
    wal = new WriteAheadLog<>(disk);
  }

  /**
   * Recovers the state and starts a new incarnation, which must be durable before any other work.
   *
   * @throws LostWriteException if the disk lost a synced record
   */
  void recover() throws LostWriteException {
    wal.recover(this::replay);
    write(new Change.NewLife(life + 1));
  }

  private void write(Change change) {
    replay(change);
    wal.append(change);
    if (compactEvery > 0 && sinceSnapshot >= compactEvery) {
      sinceSnapshot = 0;
      wal.startAfresh(snapshot());
    }
  }

  private Change snapshot() {
    List<Change> rest = replies.snapshot(Change.Answered::new);
    rest.add(new Change.NewLife(life));
    votes.values().forEach(vote -> rest.add(new Change.Voted(vote)));
    preCommitted.forEach(id -> rest.add(new Change.PreCommitted(id)));
    decided.forEach((id, commit) -> rest.add(new Change.Decided(id, commit)));
    return new Change.Snapshot(holdings.snapshot(), List.copyOf(rest));
  }

  private void replay(Change change) {
    sinceSnapshot++;
    switch (change) {
      case Change.NewLife newer -> life = newer.life();
      case Change.Voted(Vote vote) -> {
        holdings.prepare(vote.branch());
        votes.put(vote.branch().id(), vote);
      }
      case Change.Answered(RequestId request, Optional<List<Seen>> seen) ->
          replies.complete(request, seen);
      case Change.PreCommitted(Txid id) -> preCommitted.add(id);
      case Change.Decided(Txid id, boolean commit) -> decided.put(id, commit);
      case Change.Finished(Txid id, boolean commit) -> end(id, commit);
      case Change.Snapshot(Holdings.Snapshot state, List<Change> rest) -> {
        // A crash can leave the records that the snapshot replaces.
        votes.clear();
        preCommitted.clear();
        decided.clear();
        holdings.restore(state);
        rest.forEach(this::replay);
        sinceSnapshot = 0;
      }
    }
  }

  private void end(Txid id, boolean commit) {
    holdings.finish(id, commit);
    preCommitted.remove(id);
    decided.remove(id);
    Vote vote = votes.remove(id);
    if (vote != null && commit) {
      replies.complete(vote.request(), Optional.of(vote.branch().seen()));
    }
  }

  WriteAheadLog<?> wal() {
    return wal;
  }

  long life() {
    return life;
  }

  Optional<String> value(String key) {
    return holdings.value(key);
  }

  ReplyCache<Optional<List<Seen>>> replies() {
    return replies;
  }

  Collection<Vote> inDoubt() {
    return Collections.unmodifiableCollection(votes.values());
  }

  /** Returns this server's branch of a prepared transaction. */
  Optional<Branch> branch(Txid id) {
    return holdings.prepared(id);
  }

  /** Returns the state of a transaction; empty if it is unknown here. */
  Optional<Progress> progress(Txid id) {
    if (votes.containsKey(id)) {
      return Optional.of(preCommitted.contains(id) ? Progress.COMMITTABLE : Progress.UNCERTAIN);
    }
    return holdings.outcome(id).map(Progress::over);
  }

  /** Returns whether a transaction committed, if its outcome is known here. */
  Optional<Boolean> outcome(Txid id) {
    return holdings.outcome(id);
  }

  /** Returns a decision that this server made as a new coordinator and has not yet applied. */
  Optional<Boolean> decided(Txid id) {
    return Optional.ofNullable(decided.get(id));
  }

  void vote(Vote vote) {
    write(new Change.Voted(vote));
  }

  /** Records a refusal, so that a retry through another coordinator gets the same response. */
  void refuse(RequestId request) {
    write(new Change.Answered(request, Optional.empty()));
  }

  void preCommit(Txid id) {
    write(new Change.PreCommitted(id));
  }

  void decide(Txid id, boolean commit) {
    write(new Change.Decided(id, commit));
  }

  /** Records the outcome of a transaction, whether or not this server voted. */
  void finish(Txid id, boolean commit) {
    write(new Change.Finished(id, commit));
  }
}
