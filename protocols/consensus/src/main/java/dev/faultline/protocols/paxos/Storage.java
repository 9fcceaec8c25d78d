package dev.faultline.protocols.paxos;

import dev.faultline.disk.Disk;
import dev.faultline.protocols.durable.LostWriteException;
import dev.faultline.protocols.kit.DurableState;
import dev.faultline.protocols.paxos.WalRecord.NewLife;
import dev.faultline.protocols.paxos.WalRecord.NewState;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The persistent state of a server: the proposer's incarnation and the acceptor's state by key. */
public final class Storage {
  private final DurableState<WalRecord> wal;
  private final Map<String, AcceptorState> states = new LinkedHashMap<>();
  private long incarnation;

  Storage(Disk disk, int compactEvery) {
    wal = new DurableState<>(disk, compactEvery, this::apply, this::snapshot);
  }

  /** Returns the proposer's incarnation, from 1, or 0 if this server has never been a proposer. */
  long incarnation() {
    return incarnation;
  }

  AcceptorState state(String key) {
    return states.getOrDefault(key, AcceptorState.NEW);
  }

  long instances() {
    return states.size();
  }

  void save(String key, AcceptorState newer) {
    wal.append(new NewState(key, newer));
  }

  void startIncarnation() {
    wal.append(new NewLife(incarnation + 1));
  }

  /**
   * Recovers the state from the write-ahead log.
   *
   * @throws LostWriteException if the disk lost a synced record
   */
  void recover(PaxosRules rules) throws LostWriteException {
    wal.recover();
    states.replaceAll((key, stored) -> rules.recover(stored));
  }

  private List<WalRecord> snapshot() {
    List<WalRecord> records = new ArrayList<>(List.of(new NewLife(incarnation)));
    states.forEach((key, state) -> records.add(new NewState(key, state)));
    return records;
  }

  private void apply(WalRecord change) {
    switch (change) {
      case NewLife newer -> incarnation = newer.life();
      case NewState newer -> states.put(newer.key(), newer.state());
    }
  }

  /** Runs an action once all writes so far are durable: at once, or else after a disk sync. */
  public void whenDurable(Runnable action) {
    wal.whenDurable(action);
  }
}
