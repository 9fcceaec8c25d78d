package dev.faultline.protocols.multipaxos;

import dev.faultline.disk.Disk;
import dev.faultline.protocols.durable.LostWriteException;
import dev.faultline.protocols.durable.WriteAheadLog;
import dev.faultline.protocols.replicated.Command;
import dev.faultline.protocols.replicated.Member;

/** What a server must not forget: who it is, what it promised, and what it accepted. */
public final class Storage {
  /** The number of a disk that belongs to nobody yet. */
  private static final long BLANK = -1;

  private final WriteAheadLog<Change> wal;
  private final SlotLog slots = new SlotLog();
  private long disk = BLANK;
  private Ballot promised = Ballot.NONE;
  private Snapshot snapshot = Snapshot.NONE;

  Storage(Disk disk) {
    wal = new WriteAheadLog<>(disk);
  }

  /** Prepares the disk of a member that the system starts with. */
  public static void format(Disk disk) {
    new Storage(disk).identify(Member.FORMATTED);
  }

  SlotLog slots() {
    return slots;
  }

  Ballot promised() {
    return promised;
  }

  /** What the slots go on from; of slot 0 when they go back to the first. */
  Snapshot snapshot() {
    return snapshot;
  }

  boolean isBlank() {
    return disk == BLANK;
  }

  /** Which disk this is. */
  long disk() {
    return disk;
  }

  void identify(long number) {
    disk = number;
    wal.append(new Change.Identified(number));
  }

  void promise(Ballot ballot) {
    promised = ballot;
    wal.append(new Change.Promised(ballot));
  }

  /** Accepts a value under a ballot that no promise forbids. */
  void accept(long slot, Ballot ballot, Command value) {
    promised = Ballot.highest(promised, ballot);
    slots.put(slot, new Acceptance(ballot, value));
    wal.append(new Change.Accepted(slot, ballot, value, slots.chosen()));
  }

  /** Takes over what was chosen in the next slot. */
  void learn(Command value) {
    long slot = slots.chosen() + 1;
    slots.put(slot, new Acceptance(Ballot.NONE, value));
    slots.chosenTo(slot);
    wal.append(new Change.Learned(slot, value));
  }

  /** Keeps it up to where the server knows what was chosen: it may have nobody left to ask. */
  void keepChosen() {
    wal.append(new Change.Known(slots.chosen()));
  }

  /** Gives up the slots that a snapshot stands for, known to be chosen or not. */
  void startFrom(Snapshot newer) {
    snapshot = newer;
    slots.startAfter(newer.slot());
    wal.startAfresh(
        new Change.Start(disk, promised, newer, slots.chosen(), slots.heldFrom(slots.first())));
  }

  /**
   * Reads what earlier lives left.
   *
   * @throws LostWriteException when the disk lost something that a sync had covered
   */
  void recover(MultiPaxosRules rules) throws LostWriteException {
    wal.recover(this::replay, rules::isTorn);
    promised = rules.recoverPromise(promised);
  }

  private void replay(Change change) {
    switch (change) {
      case Change.Identified identified -> disk = identified.disk();
      case Change.Promised promise -> promised = promise.ballot();
      case Change.Accepted accepted -> {
        promised = Ballot.highest(promised, accepted.ballot());
        slots.put(accepted.slot(), new Acceptance(accepted.ballot(), accepted.value()));
        slots.chosenTo(accepted.chosen());
      }
      case Change.Learned learned -> {
        slots.put(learned.slot(), new Acceptance(Ballot.NONE, learned.value()));
        slots.chosenTo(learned.slot());
      }
      case Change.Known known -> slots.chosenTo(known.chosen());
      case Change.Start start -> replay(start);
    }
  }

  private void replay(Change.Start start) {
    disk = start.disk();
    promised = start.promised();
    snapshot = start.snapshot();
    slots.startAfter(snapshot.slot());
    start.rest().forEach(each -> slots.put(each.slot(), each.acceptance()));
    slots.chosenTo(start.chosen());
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
