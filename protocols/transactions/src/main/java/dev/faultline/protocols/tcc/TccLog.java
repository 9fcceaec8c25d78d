package dev.faultline.protocols.tcc;

import dev.faultline.disk.Disk;
import dev.faultline.protocols.durable.LostWriteException;
import dev.faultline.protocols.durable.WriteAheadLog;
import dev.faultline.protocols.replicated.Session;
import dev.faultline.protocols.tcc.TccMessage.Answer;
import dev.faultline.protocols.transactions.commitment.Txid;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * What the coordinator must not forget: which orders it decided to confirm, until all services
 * have, and what clients were told. What is not here was cancelled, as in two-phase commit with
 * presumed abort.
 */
final class TccLog {
  private final WriteAheadLog<Change> wal;
  private final SortedSet<Txid> confirmed = new TreeSet<>();

  /** What each client was told last; looked up only. */
  private final Map<Session, Answer> answers = new HashMap<>();

  private long life;

  /** What is written down. */
  private sealed interface Change {
    record NewLife() implements Change {}

    /** One change, for a client that did not hear of its order would have it done again. */
    record Decided(Txid id, Session session, Answer answer) implements Change {}

    record Answered(Session session, Answer answer) implements Change {}

    record Ended(Txid id) implements Change {}
  }

  TccLog(Disk disk) {
    wal = new WriteAheadLog<>(disk);
  }

  /**
   * Reads what earlier lives left, and begins another one.
   *
   * @throws LostWriteException when the disk lost something that a sync had covered
   */
  void recover() throws LostWriteException {
    wal.recover(this::apply);
    write(new Change.NewLife());
  }

  private void apply(Change change) {
    switch (change) {
      case Change.NewLife() -> life++;
      case Change.Decided(Txid id, Session session, Answer answer) -> {
        confirmed.add(id);
        remember(session, answer);
      }
      case Change.Answered(Session session, Answer answer) -> remember(session, answer);
      case Change.Ended(Txid id) -> confirmed.remove(id);
    }
  }

  /** One that the client gave up may end after a later one. */
  private void remember(Session session, Answer answer) {
    answers.merge(session, answer, (one, other) -> one.number() > other.number() ? one : other);
  }

  private void write(Change change) {
    apply(change);
    wal.append(change);
  }

  WriteAheadLog<?> wal() {
    return wal;
  }

  /** The number of the present life, from 1. */
  long life() {
    return life;
  }

  /** The orders that are decided, and that some service may not have confirmed. */
  SortedSet<Txid> confirmed() {
    return Collections.unmodifiableSortedSet(confirmed);
  }

  /** What a client was told last. */
  Optional<Answer> answer(Session session) {
    return Optional.ofNullable(answers.get(session));
  }

  void confirm(Txid id, Session session, Answer answer) {
    write(new Change.Decided(id, session, answer));
  }

  /** A refusal is final too: the client goes on, and what it asked for must never happen. */
  void refuse(Session session, Answer answer) {
    write(new Change.Answered(session, answer));
  }

  /**
   * All services have confirmed. They are not told to forget the order before this is durable: a
   * crash would have the coordinator ask them again.
   */
  void end(Txid id) {
    Change ended = new Change.Ended(id);
    wal.append(ended);
    wal.sync(() -> apply(ended));
  }
}
