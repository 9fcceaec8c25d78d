package dev.faultline.protocols.threephase;

import dev.faultline.disk.Disk;
import dev.faultline.protocols.durable.LostWriteException;
import dev.faultline.protocols.durable.WriteAheadLog;
import dev.faultline.protocols.kit.DurableState;
import dev.faultline.protocols.kit.ReplyCache;
import dev.faultline.protocols.kit.RequestId;
import dev.faultline.protocols.transactions.Seen;
import dev.faultline.protocols.transactions.commitment.Branch;
import dev.faultline.protocols.transactions.commitment.ParticipantState;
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
 * A server's durable state: its incarnation, values, prepared transactions, outcomes and reply
 * cache. The coordinator role logs nothing, because participants can finish its transactions.
 */
final class ThreePhaseDurableState {
  private final DurableState<Change> state;
  private final ParticipantState participantState = new ParticipantState();
  private final SortedMap<Txid, Vote> votes = new TreeMap<>();
  private final SortedSet<Txid> preCommitted = new TreeSet<>();

  /** The decisions that this server made as a new coordinator. */
  private final SortedMap<Txid, Boolean> decided = new TreeMap<>();

  /** The values that each client's last finished request read; empty if it was refused. */
  private final ReplyCache<Optional<List<Seen>>> replies = new ReplyCache<>();

  /** The outcomes below these marks were dropped; see {@link OutcomeGarbageCollector}. */
  private LowWaterMarks forgotten;

  private long life;

  private sealed interface Change {
    record NewLife(long life) implements Change {}

    record Voted(Vote vote) implements Change {}

    record Answered(RequestId request, Optional<List<Seen>> seen) implements Change {}

    record PreCommitted(Txid id) implements Change {}

    record Decided(Txid id, boolean commit) implements Change {}

    record Finished(Txid id, boolean commit) implements Change {}

    record Snapshot(ParticipantState.Snapshot holdings, LowWaterMarks forgotten)
        implements Change {}
  }

  /** A prepared branch, with the client request that it belongs to. */
  record Vote(Branch branch, NodeId coordinator, RequestId request) {}

  ThreePhaseDurableState(Disk disk, int compactEvery, int servers) {
    state = new DurableState<>(disk, compactEvery, this::apply, this::snapshot);
    forgotten = LowWaterMarks.initial(servers);
  }

  /**
   * Recovers the state and starts a new incarnation, which must be durable before any other work.
   *
   * @throws LostWriteException if the disk lost a synced record
   */
  void recover() throws LostWriteException {
    state.recover();
    state.append(new Change.NewLife(life + 1));
  }

  private List<Change> snapshot() {
    List<Change> changes = replies.snapshot(Change.Answered::new);
    changes.add(new Change.Snapshot(participantState.snapshot(), forgotten));
    changes.add(new Change.NewLife(life));
    votes.values().forEach(vote -> changes.add(new Change.Voted(vote)));
    preCommitted.forEach(id -> changes.add(new Change.PreCommitted(id)));
    decided.forEach((id, commit) -> changes.add(new Change.Decided(id, commit)));
    return changes;
  }

  private void apply(Change change) {
    switch (change) {
      case Change.NewLife newer -> life = newer.life();
      case Change.Voted(Vote vote) -> {
        participantState.prepare(vote.branch());
        votes.put(vote.branch().id(), vote);
      }
      case Change.Answered(RequestId request, Optional<List<Seen>> seen) ->
          replies.complete(request, seen);
      case Change.PreCommitted(Txid id) -> preCommitted.add(id);
      case Change.Decided(Txid id, boolean commit) -> decided.put(id, commit);
      case Change.Finished(Txid id, boolean commit) -> end(id, commit);
      case Change.Snapshot snapshot -> {
        participantState.restore(snapshot.holdings());
        forgotten = snapshot.forgotten();
      }
    }
  }

  private void end(Txid id, boolean commit) {
    participantState.finish(id, commit);
    preCommitted.remove(id);
    decided.remove(id);
    Vote vote = votes.remove(id);
    if (vote != null && commit) {
      replies.complete(vote.request(), Optional.of(vote.branch().seen()));
    }
  }

  WriteAheadLog<?> wal() {
    return state.wal();
  }

  long incarnation() {
    return life;
  }

  Optional<String> value(String key) {
    return participantState.value(key);
  }

  ReplyCache<Optional<List<Seen>>> replies() {
    return replies;
  }

  Collection<Vote> inDoubt() {
    return Collections.unmodifiableCollection(votes.values());
  }

  /** Returns this server's branch of a prepared transaction. */
  Optional<Branch> branch(Txid id) {
    return participantState.prepared(id);
  }

  /** Returns the state of a transaction; empty if it is unknown here. */
  Optional<Progress> progress(Txid id) {
    if (votes.containsKey(id)) {
      return Optional.of(preCommitted.contains(id) ? Progress.COMMITTABLE : Progress.UNCERTAIN);
    }
    return outcome(id).map(Progress::ofOutcome);
  }

  /** Returns whether a transaction committed, if known. A forgotten one is presumed aborted. */
  Optional<Boolean> outcome(Txid id) {
    // A late prepare request can get its vote after this server announced a mark above it. That
    // transaction cannot commit, but it must still be finished to release its locks.
    return forgotten.isAbove(id) && !votes.containsKey(id)
        ? Optional.of(false)
        : participantState.outcome(id);
  }

  LowWaterMarks forgotten() {
    return forgotten;
  }

  /** Drops outcomes. It logs nothing: until the next snapshot, a crash just brings them back. */
  void forgetBelow(LowWaterMarks marks) {
    forgotten = marks;
    participantState.forgetOutcomes(marks::isAbove);
  }

  /** Returns a decision that this server made as a new coordinator and has not yet applied. */
  Optional<Boolean> decided(Txid id) {
    return Optional.ofNullable(decided.get(id));
  }

  void vote(Vote vote) {
    state.append(new Change.Voted(vote));
  }

  /** Records a refusal, so that a retry through another coordinator gets the same response. */
  void refuse(RequestId request) {
    state.append(new Change.Answered(request, Optional.empty()));
  }

  void preCommit(Txid id) {
    state.append(new Change.PreCommitted(id));
  }

  void decide(Txid id, boolean commit) {
    state.append(new Change.Decided(id, commit));
  }

  /** Records the outcome of a transaction, whether or not this server voted. */
  void finish(Txid id, boolean commit) {
    state.append(new Change.Finished(id, commit));
  }
}
