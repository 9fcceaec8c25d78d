package dev.faultline.protocols.multipaxos;

import dev.faultline.disk.Disk;
import dev.faultline.protocols.durable.LostWriteException;
import dev.faultline.protocols.durable.WriteAheadLog;
import dev.faultline.protocols.replicated.Command;
import dev.faultline.protocols.replicated.Member;

/** The persistent state of a server: its disk ID, promise, acceptances and snapshot. */
public final class Storage {
  private static final long BLANK = -1;

  private final WriteAheadLog<WalRecord> wal;
  private final SlotLog slots = new SlotLog();
  private long disk = BLANK;
  private Ballot promised = Ballot.NONE;
  private Snapshot snapshot = Snapshot.NONE;

  Storage(Disk disk) {
    wal = new WriteAheadLog<>(disk);
  }

  /** Initializes the disk of an initial member. */
  public static void format(Disk disk) {
    new Storage(disk).identify(Member.FORMATTED);
  }

  SlotLog slots() {
    return slots;
  }

  Ballot promised() {
    return promised;
  }

  /** Returns the latest snapshot, whose slot is 0 if nothing has been compacted. */
  Snapshot snapshot() {
    return snapshot;
  }

  boolean isBlank() {
    return disk == BLANK;
  }

  long disk() {
    return disk;
  }

  void identify(long number) {
    disk = number;
    wal.append(new WalRecord.Identified(number));
  }

  void promise(Ballot ballot) {
    promised = ballot;
    wal.append(new WalRecord.Promised(ballot));
  }

  /** Stores a value as accepted in a slot. The ballot must not be lower than the promised one. */
  void accept(long slot, Ballot ballot, Command value) {
    promised = Ballot.highest(promised, ballot);
    slots.put(slot, new Acceptance(ballot, value));
    wal.append(new WalRecord.Accepted(slot, ballot, value, slots.chosen()));
  }

  /** Stores the chosen value of the next slot. */
  void learn(Command value) {
    long slot = slots.chosen() + 1;
    slots.put(slot, new Acceptance(Ballot.NONE, value));
    slots.chosenTo(slot);
    wal.append(new WalRecord.Learned(slot, value));
  }

  /**
   * Persists the last chosen slot when a new configuration takes effect. After a restart, the old
   * members may no longer be there to report it.
   */
  void persistChosen() {
    wal.append(new WalRecord.Known(slots.chosen()));
  }

  /** Persists a snapshot and discards all slots that it covers. */
  void startFrom(Snapshot newer) {
    snapshot = newer;
    slots.startAfter(newer.slot());
    wal.compact(
        new WalRecord.Start(disk, promised, newer, slots.chosen(), slots.heldFrom(slots.first())));
  }

  /**
   * Recovers the state from the write-ahead log.
   *
   * @throws LostWriteException if the disk lost a synced record
   */
  void recover(MultiPaxosRules rules) throws LostWriteException {
    wal.recover(this::replay, rules::isTorn);
    promised = rules.recoverPromise(promised);
  }

  private void replay(WalRecord change) {
    switch (change) {
      case WalRecord.Identified identified -> disk = identified.disk();
      case WalRecord.Promised promise -> promised = promise.ballot();
      case WalRecord.Accepted accepted -> {
        promised = Ballot.highest(promised, accepted.ballot());
        slots.put(accepted.slot(), new Acceptance(accepted.ballot(), accepted.value()));
        slots.chosenTo(accepted.chosen());
      }
      case WalRecord.Learned learned -> {
        slots.put(learned.slot(), new Acceptance(Ballot.NONE, learned.value()));
        slots.chosenTo(learned.slot());
      }
      case WalRecord.Known known -> slots.chosenTo(known.chosen());
      case WalRecord.Start start -> replay(start);
    }
  }

  private void replay(WalRecord.Start start) {
    disk = start.disk();
    promised = start.promised();
    snapshot = start.snapshot();
    slots.startAfter(snapshot.slot());
    start.rest().forEach(each -> slots.put(each.slot(), each.acceptance()));
    slots.chosenTo(start.chosen());
  }

  /** Runs an action once all writes so far are durable: at once, or else after a disk sync. */
  public void whenDurable(Runnable action) {
    wal.whenDurable(action);
  }
}
