package dev.faultline.protocols.transactions.commitment;

import dev.faultline.protocols.transactions.Item;
import dev.faultline.protocols.transactions.commitment.ParticipantLockTable.Answer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * A lock queue: it runs each prepare request once the request holds all its locks.
 *
 * @param <P> the requests
 */
public final class LockWaitQueue<P> {
  private final ParticipantLockTable locks;
  private final Consumer<P> turn;
  private final Consumer<P> conflict;

  /** The requests that wait for locks; never iterated. */
  private final Map<Txid, P> waiting = new HashMap<>();

  /**
   * @param turn receives each request that has acquired its locks
   * @param conflict receives each request that must abort under wait-die
   */
  public LockWaitQueue(LockPolicy policy, Consumer<P> turn, Consumer<P> conflict) {
    this.locks = new ParticipantLockTable(policy);
    this.turn = turn;
    this.conflict = conflict;
  }

  /** Reacquires the locks of a prepared transaction during recovery. */
  public void holdAgain(Branch branch) {
    locks.grant(new ParticipantLockTable.Request(branch.id(), branch.age(), branch.keys()));
  }

  /** Requests the locks for a transaction's items. */
  public void queueUp(Txid id, Txid age, List<Item> items, P request) {
    SortedSet<String> keys = new TreeSet<>();
    items.forEach(item -> keys.add(item.key()));
    Answer answer = locks.request(new ParticipantLockTable.Request(id, age, keys));
    switch (answer) {
      case GRANTED -> turn.accept(request);
      case WAITS -> waiting.put(id, request);
      case DIES -> conflict.accept(request);
    }
  }

  public boolean isWaiting(Txid id) {
    return waiting.containsKey(id);
  }

  /** Releases a transaction's locks or ends its wait, and serves the waiters. */
  public void release(Txid id) {
    waiting.remove(id);
    locks.release(id);
    List<Txid> dying = new ArrayList<>();
    List<Txid> served = locks.serve(dying);
    for (Txid dead : dying) {
      P request = waiting.remove(dead);
      if (request != null) {
        conflict.accept(request);
      }
    }
    for (Txid next : served) {
      P request = waiting.remove(next);
      if (request != null) {
        turn.accept(request);
      }
    }
  }

  public long held() {
    return locks.count();
  }

  public long waiting() {
    return waiting.size();
  }
}
