package dev.faultline.protocols.paxos;

import dev.faultline.disk.Disk;
import dev.faultline.protocols.durable.LostWriteException;
import dev.faultline.protocols.durable.WriteAheadLog;
import dev.faultline.protocols.paxos.WalRecord.NewLife;
import dev.faultline.protocols.paxos.WalRecord.NewState;
import java.util.HashMap;
import java.util.Map;

/** The persistent state of a server: the proposer's incarnation and the acceptor's state by key. */
public final class Storage {
  private final WriteAheadLog<WalRecord> wal;
  private final Map<String, AcceptorState> states = new HashMap<>();
  private long life;

  Storage(Disk disk) {
    wal = new WriteAheadLog<>(disk);
  }

  /** Returns the proposer's incarnation, from 1, or 0 if this server has never been a proposer. */
  long life() {
    return life;
  }

  AcceptorState state(String key) {
    return states.getOrDefault(key, AcceptorState.NEW);
  }

  long instances() {
    return states.size();
  }

  void save(String key, AcceptorState newer) {
    states.put(key, newer);
    wal.append(new NewState(key, newer));
  }

  void startIncarnation() {
    life++;
    wal.append(new NewLife(life));
  }

  /**
   * Recovers the state from the write-ahead log.
   *
   * @throws LostWriteException if the disk lost a synced record
   */
  void recover(PaxosRules rules) throws LostWriteException {
    wal.recover(this::replay);
    states.replaceAll((key, stored) -> rules.recover(stored));
  }

  private void replay(WalRecord change) {
    switch (change) {
      case NewLife newer -> life = newer.life();
      case NewState newer -> states.put(newer.key(), newer.state());
    }
  }

  /** Runs an action once all writes so far are durable: at once, or else after a disk sync. */
  public void whenDurable(Runnable action) {
    wal.whenDurable(action);
  }
}
