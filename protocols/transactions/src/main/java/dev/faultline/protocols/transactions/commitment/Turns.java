package dev.faultline.protocols.transactions.commitment;

import dev.faultline.protocols.transactions.Item;
import dev.faultline.protocols.transactions.commitment.Locks.Answer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * Requests to prepare, each of which has its turn once it has all of its keys.
 *
 * @param <P> the requests
 */
public final class Turns<P> {
  private final Locks locks;
  private final Consumer<P> turn;
  private final Consumer<P> conflict;

  /** Those that wait for their keys; looked up only. */
  private final Map<Txid, P> waiting = new HashMap<>();

  /**
   * @param turn gets each request that has its keys
   * @param conflict gets each request that may not wait for whoever has them
   */
  public Turns(LockPolicy policy, Consumer<P> turn, Consumer<P> conflict) {
    this.locks = new Locks(policy);
    this.turn = turn;
    this.conflict = conflict;
  }

  /** Takes the keys of a transaction that held them before a crash. */
  public void holdAgain(Branch branch) {
    locks.grant(new Locks.Request(branch.id(), branch.age(), branch.keys()));
  }

  /** A transaction wants the keys of its items. */
  public void queueUp(Txid id, Txid age, List<Item> items, P request) {
    SortedSet<String> keys = new TreeSet<>();
    items.forEach(item -> keys.add(item.key()));
    Answer answer = locks.request(new Locks.Request(id, age, keys));
    switch (answer) {
      case GRANTED -> turn.accept(request);
      case WAITS -> waiting.put(id, request);
      case DIES -> conflict.accept(request);
    }
  }

  /** Does it wait for its keys? */
  public boolean isWaiting(Txid id) {
    return waiting.containsKey(id);
  }

  /** A transaction is over, or gave up waiting. Its keys go to those that wait for them. */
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

  /** How many keys are held. */
  public long held() {
    return locks.count();
  }

  /** How many requests wait. */
  public long waiting() {
    return waiting.size();
  }
}
