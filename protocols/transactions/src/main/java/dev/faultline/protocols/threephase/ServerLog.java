package dev.faultline.protocols.threephase;

import dev.faultline.disk.Disk;
import dev.faultline.protocols.durable.LostWriteException;
import dev.faultline.protocols.durable.WriteAheadLog;
import dev.faultline.protocols.replicated.Session;
import dev.faultline.protocols.transactions.Seen;
import dev.faultline.protocols.transactions.commitment.Branch;
import dev.faultline.protocols.transactions.commitment.Holdings;
import dev.faultline.protocols.transactions.commitment.Txid;
import dev.faultline.values.NodeId;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What a server must not forget: how often it lived, its keys, what it voted for and how far that
 * has come, and what it did for each client last. As a coordinator it writes nothing down: whatever
 * it decides, participants that are up know how to finish.
 *
 * <p>How transactions ended is kept for ever: no coordinator hears whether everybody knows.
 */
final class ServerLog {
  private final WriteAheadLog<Change> wal;
  private final Holdings holdings = new Holdings();

  /** Those that it knows no decision about. */
  private final SortedMap<Txid, Vote> votes = new TreeMap<>();

  /** Looked up only. */
  private final Set<Txid> preCommitted = new HashSet<>();

  /** Decisions that this server took in place of a dead coordinator; looked up only. */
  private final Map<Txid, Boolean> decided = new HashMap<>();

  /** Looked up only. */
  private final Map<Session, Request> latest = new HashMap<>();

  private long life;

  /** What is written down. */
  private sealed interface Change {
    record NewLife(long life) implements Change {}

    record Voted(Vote vote) implements Change {}

    record Refused(Session session, long number) implements Change {}

    record PreCommitted(Txid id) implements Change {}

    record Decided(Txid id, boolean commit) implements Change {}

    record Finished(Txid id, boolean commit) implements Change {}
  }

  /**
   * A part that this server can commit.
   *
   * @param session of the client that asked for it, with the number of its request
   */
  record Vote(Branch branch, NodeId coordinator, Session session, long number) {}

  /**
   * The latest request of a client that ended here.
   *
   * @param seen what it found; empty when the business refused it
   */
  record Request(long number, Optional<List<Seen>> seen) {}

  ServerLog(Disk disk) {
    wal = new WriteAheadLog<>(disk);
  }

  /**
   * Reads what earlier lives left, and begins another one. Nothing may be begun before that is on
   * stable storage.
   *
   * @throws LostWriteException when the disk lost something that a sync had covered
   */
  void recover() throws LostWriteException {
    wal.recover(this::replay);
    write(new Change.NewLife(life + 1));
  }

  private void write(Change change) {
    replay(change);
    wal.append(change);
  }

  private void replay(Change change) {
    switch (change) {
      case Change.NewLife newer -> life = newer.life();
      case Change.Voted(Vote vote) -> {
        holdings.prepare(vote.branch());
        votes.put(vote.branch().id(), vote);
      }
      case Change.Refused(Session session, long number) ->
          remember(session, new Request(number, Optional.empty()));
      case Change.PreCommitted(Txid id) -> preCommitted.add(id);
      case Change.Decided(Txid id, boolean commit) -> decided.put(id, commit);
      case Change.Finished(Txid id, boolean commit) -> end(id, commit);
    }
  }

  private void end(Txid id, boolean commit) {
    holdings.finish(id, commit);
    preCommitted.remove(id);
    decided.remove(id);
    Vote vote = votes.remove(id);
    if (vote != null && commit) {
      remember(vote.session(), new Request(vote.number(), Optional.of(vote.branch().seen())));
    }
  }

  /** One that the client gave up may end after a later one. */
  private void remember(Session session, Request request) {
    latest.merge(session, request, (one, other) -> one.number() > other.number() ? one : other);
  }

  WriteAheadLog<?> wal() {
    return wal;
  }

  /** Counts from 1. */
  long life() {
    return life;
  }

  Optional<String> value(String key) {
    return holdings.value(key);
  }

  /** What the client asked for last, of all that ended here. */
  Optional<Request> latest(Session session) {
    return Optional.ofNullable(latest.get(session));
  }

  /** What this server voted for and knows no decision about. */
  Collection<Vote> inDoubt() {
    return Collections.unmodifiableCollection(votes.values());
  }

  /** Its part in a transaction that it voted for. */
  Optional<Branch> branch(Txid id) {
    return holdings.prepared(id);
  }

  /** How far a transaction has come here; empty when this server has no part in it yet. */
  Optional<Progress> progress(Txid id) {
    if (votes.containsKey(id)) {
      return Optional.of(preCommitted.contains(id) ? Progress.COMMITTABLE : Progress.UNCERTAIN);
    }
    return holdings.outcome(id).map(Progress::over);
  }

  /** How a transaction ended, if that is known here. */
  Optional<Boolean> outcome(Txid id) {
    return holdings.outcome(id);
  }

  /** What this server decided in place of a dead coordinator, and has not carried out. */
  Optional<Boolean> decided(Txid id) {
    return Optional.ofNullable(decided.get(id));
  }

  void vote(Vote vote) {
    write(new Change.Voted(vote));
  }

  /** A refusal is final: the client hears of it, so no other coordinator may get another answer. */
  void refuse(Session session, long number) {
    write(new Change.Refused(session, number));
  }

  void preCommit(Txid id) {
    write(new Change.PreCommitted(id));
  }

  void decide(Txid id, boolean commit) {
    write(new Change.Decided(id, commit));
  }

  /** A transaction is over, whether this server voted for it or not. */
  void finish(Txid id, boolean commit) {
    write(new Change.Finished(id, commit));
  }
}
