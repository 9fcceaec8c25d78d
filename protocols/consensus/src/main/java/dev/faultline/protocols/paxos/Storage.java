package dev.faultline.protocols.paxos;

import dev.faultline.disk.Disk;
import dev.faultline.protocols.durable.LostWriteException;
import dev.faultline.protocols.durable.WriteAheadLog;
import dev.faultline.protocols.paxos.Change.NewLife;
import dev.faultline.protocols.paxos.Change.NewState;
import java.util.HashMap;
import java.util.Map;

/** What a server must not forget: as a proposer its lives, as an acceptor its state by key. */
public final class Storage {
  private final WriteAheadLog<Change> wal;
  private final Map<String, AcceptorState> states = new HashMap<>();
  private long life;

  Storage(Disk disk) {
    wal = new WriteAheadLog<>(disk);
  }

  /** Which life of a proposer this is, from 1; 0 on a server that is none. */
  long life() {
    return life;
  }

  AcceptorState state(String key) {
    return states.getOrDefault(key, AcceptorState.NEW);
  }

  /** How many keys there is something to remember about. */
  long instances() {
    return states.size();
  }

  void save(String key, AcceptorState newer) {
    states.put(key, newer);
    wal.append(new NewState(key, newer));
  }

  void startLife() {
    life++;
    wal.append(new NewLife(life));
  }

  /**
   * Reads what earlier lives left.
   *
   * @throws LostWriteException when the disk lost something that a sync had covered
   */
  void recover(PaxosRules rules) throws LostWriteException {
    wal.recover(this::replay);
    states.replaceAll((key, stored) -> rules.recover(stored));
  }

  private void replay(Change change) {
    switch (change) {
      case NewLife newer -> life = newer.life();
      case NewState newer -> states.put(newer.key(), newer.state());
    }
  }

  /**
   * Runs an action once everything written so far is on stable storage: now, if it is.
   *
   * @param action runs as a handler of its own when it has to wait
   */
  public void whenDurable(Runnable action) {
    wal.whenDurable(action);
  }
}
