package dev.faultline.protocols.raft;

import dev.faultline.disk.Cell;
import dev.faultline.disk.Disk;
import dev.faultline.disk.Stored;
import dev.faultline.protocols.durable.LostWriteException;
import dev.faultline.protocols.durable.WriteAheadLog;
import dev.faultline.protocols.raft.Change.NewEntry;
import dev.faultline.protocols.raft.Change.NewStart;
import dev.faultline.protocols.raft.Change.NewTermOrVote;
import dev.faultline.protocols.replicated.Configuration;
import dev.faultline.protocols.replicated.Item;
import dev.faultline.protocols.replicated.Member;
import dev.faultline.trace.Fact;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.random.RandomGenerator;

/**
 * Figure 2's persistent state: term, vote and log, and the snapshot that the log goes on from
 * (section 7), with what of them is on stable storage.
 */
public final class Storage {
  private final RaftRules rules;
  private final WriteAheadLog<Change> wal;
  private final RaftLog log;
  private final Cluster cluster;
  private final Disk disk;
  private final Cell<Identity> identityCell;
  private Identity identity = new Identity(Member.FORMATTED, Configuration.NONE);
  private boolean isNew;
  private TermAndVote termAndVote = TermAndVote.NONE;
  private Snapshot snapshot = Snapshot.NONE;

  /**
   * @param cluster learns of the configurations that the disk holds
   */
  Storage(Disk disk, Cluster cluster, RaftRules rules, Consumer<Fact> report) {
    this.disk = disk;
    this.cluster = cluster;
    this.rules = rules;
    wal = new WriteAheadLog<>(disk);
    log = new RaftLog(wal, cluster, rules, report);
    identityCell = Identity.cell(disk);
  }

  /** Did this life find the disk blank? */
  boolean isNew() {
    return isNew;
  }

  /** Which disk this is. */
  long diskId() {
    return identity.disk();
  }

  RaftLog log() {
    return log;
  }

  /** The newest. */
  public TermAndVote termAndVote() {
    return termAndVote;
  }

  /** What the log goes on from; of index 0 when it goes back to its first entry. */
  Snapshot snapshot() {
    return snapshot;
  }

  /** Writes a newer one; durable after the next sync. */
  public void save(TermAndVote newer) {
    termAndVote = newer;
    wal.append(new NewTermOrVote(newer));
  }

  /** Gives up the entries up to an index for the state that they came to. */
  Snapshot compact(long index, List<Item> items) {
    Cluster.Placed placed = cluster.at(index);
    Snapshot newer =
        new Snapshot(index, log.termAt(index), placed.configuration(), placed.index(), items);
    startFrom(newer, log.compact(index));
    return newer;
  }

  /** Gives up the whole log for a snapshot of a server that knows better. */
  void install(Snapshot newer) {
    long ownTerm = log.termAt(newer.lastIndex());
    log.replaceBy(newer, rules.termAtSnapshot(ownTerm, newer.lastTerm()));
    startFrom(newer, List.of());
  }

  private void startFrom(Snapshot newer, List<Entry> rest) {
    Snapshot older = snapshot;
    snapshot = newer;
    rules.writeSnapshot(
        older, newer, written -> wal.startAfresh(new NewStart(written, termAndVote, rest)));
  }

  /**
   * Reads what earlier lives left.
   *
   * @param random draws the number of a blank disk
   * @throws LostWriteException when the disk lost something that a sync had covered
   */
  void recover(RandomGenerator random) throws LostWriteException {
    identity = recoverIdentity(random);
    cluster.startFrom(identity);
    log.expect(wal.size());
    wal.recover(this::replay, rules::isTorn);
    termAndVote = rules.recoverVote(termAndVote);
  }

  /**
   * A disk without a record has promised nothing, and may as well be another. On any other, the
   * number was durable before the first record was written: requests name it, nobody knows it
   * before {@link #whenIdentified}, and answers to an earlier life are not heard.
   */
  private Identity recoverIdentity(RandomGenerator random) throws LostWriteException {
    if (identityCell.read() instanceof Stored.Value<Identity>(Identity found)) {
      return found;
    }
    if (wal.size() > 0) {
      throw new LostWriteException(0);
    }
    isNew = true;
    Identity drawn = Identity.ofBlankDisk(random);
    identityCell.write(drawn);
    return drawn;
  }

  private void replay(Change change) {
    switch (change) {
      case NewTermOrVote newer -> termAndVote = newer.value();
      case NewEntry newer -> log.replay(newer.index(), newer.entry());
      case NewStart start -> replay(start);
    }
  }

  private void replay(NewStart start) {
    snapshot = start.snapshot();
    termAndVote = start.termAndVote();
    log.replaceBy(snapshot, snapshot.lastTerm());
    for (Entry entry : start.rest()) {
      log.replay(log.lastIndex() + 1, entry);
    }
  }

  /** Tells which disk this is, in a handler of its own, once the disk can never be another. */
  void whenIdentified(LongConsumer action) {
    disk.sync(() -> action.accept(identity.disk()));
  }

  /**
   * Runs an action once everything written so far is on stable storage: now, if it is.
   *
   * @param action runs as a handler of its own when it has to wait
   */
  public void whenDurable(Runnable action) {
    if (wal.isDurable()) {
      action.run();
      return;
    }
    RaftLog.Mark end = log.mark();
    wal.sync(() -> {
      log.durableTo(end);
      action.run();
    });
  }
}
