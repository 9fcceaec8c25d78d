package dev.faultline.protocols.durable;

import dev.faultline.disk.Disk;
import dev.faultline.disk.Journal;
import dev.faultline.disk.Stored;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.apiguardian.api.API;

/**
 * Every change of a server's persistent state, in order. Nothing is ever changed in place: a torn
 * write then costs what was being written, never what was there before.
 *
 * <p>After a crash, a damaged record is one of two things (Alagappan et al., "Protocol-Aware
 * Recovery for Consensus-Based Storage", FAST 2018). Torn: no sync had covered it, so nobody relied
 * on it, and it is cut off with all that follows. Rotten: a sync had covered it, so others may have
 * acted on the strength of it; cutting it off could undo that. To tell them apart, each record
 * notes how many were durable when it was written, and so vouches for them. Only damage that no
 * later record vouches for passes for torn; as in that paper, the newest records have none after
 * them.
 *
 * <p>Where a disk may lose an earlier write and keep a later one, records that an earlier life cut
 * off can come back behind those that were written in their place. Each record therefore notes the
 * life that wrote it.
 *
 * @param <C> a change: an immutable record
 */
@API(status = API.Status.STABLE)
public final class WriteAheadLog<C> implements StableLog<C> {
  private final Disk disk;
  private final Journal<Frame<C>> journal;
  private long life;
  private long durable;

  /** How many changes the newest sync covers. */
  private long covered;

  /** What the newest sync lets go on. */
  private List<Runnable> waiting = new ArrayList<>();

  /**
   * A change as the disk holds it.
   *
   * @param life counts the lives that wrote to this disk
   * @param durable how many records were known to be durable when this one was written
   */
  private record Frame<C>(long life, long durable, C change) {}

  public WriteAheadLog(Disk disk) {
    this.disk = disk;
    this.journal = disk.journal("wal");
  }

  /** Which damage passes for a torn end. */
  @FunctionalInterface
  public interface Torn {
    /** Only what no later record vouches for. */
    Torn UNLESS_VOUCHED_FOR = (whole, vouched) -> vouched <= whole;

    /**
     * May everything behind the whole records be cut off?
     *
     * @param whole the position where the whole records end
     * @param vouched the position up to which records are known to have been durable
     */
    boolean isTorn(long whole, long vouched);
  }

  @Override
  public void append(C change) {
    journal.append(new Frame<>(life, durable, change));
  }

  /** Is everything written so far on stable storage? */
  public boolean isDurable() {
    return durable == journal.size();
  }

  /**
   * Appends a change that says all that the earlier ones said, and gives those up: once it is
   * durable, never before.
   */
  public void startAfresh(C change) {
    long start = journal.size();
    append(change);
    sync(() -> journal.dropBefore(start));
  }

  /** How many changes there are, at most; the torn end counts until {@link #recover}. */
  public long size() {
    return journal.size() - journal.first();
  }

  /** Runs an action once everything written so far is durable: now, if it is. */
  public void whenDurable(Runnable action) {
    if (isDurable()) {
      action.run();
    } else {
      sync(action);
    }
  }

  /**
   * Runs an action in a later handler, once everything written so far is durable. Actions that wait
   * for the same changes share one sync, and the handler.
   */
  @Override
  public void sync(Runnable action) {
    if (covered == journal.size() && !isDurable()) {
      waiting.add(action);
    } else {
      startSync(action);
    }
  }

  private void startSync(Runnable action) {
    long end = journal.size();
    List<Runnable> actions = new ArrayList<>(List.of(action));
    covered = end;
    waiting = actions;
    disk.sync(() -> {
      durable = end;
      actions.forEach(Runnable::run);
    });
  }

  /**
   * Reads what earlier lives wrote and cuts off its torn end. What is left counts as durable after
   * the first sync of this life, not before: what a crash spared may still sit in a cache.
   *
   * @param replay gets each change, in order
   * @throws LostWriteException when the disk lost a record that a sync had covered
   */
  public void recover(Consumer<C> replay) throws LostWriteException {
    recover(replay, Torn.UNLESS_VOUCHED_FOR);
  }

  /**
   * Like {@link #recover(Consumer)}, with another opinion on damage.
   *
   * @param damage which damage is cut off rather than reported
   */
  public void recover(Consumer<C> replay, Torn damage) throws LostWriteException {
    long whole = journal.first();
    // What was before the first record was given up only once that one was durable.
    long vouched = whole == 0 ? 0 : whole + 1;
    long newestLife = 0;
    for (long position = whole; position < journal.size(); position++) {
      if (journal.read(position) instanceof Stored.Value<Frame<C>>(Frame<C> frame)) {
        if (position == whole && frame.life() >= newestLife) {
          replay.accept(frame.change());
          whole++;
        }
        newestLife = Math.max(newestLife, frame.life());
        vouched = Math.max(vouched, frame.durable());
      }
    }
    if (!damage.isTorn(whole, vouched)) {
      throw new LostWriteException(whole);
    }
    journal.truncate(whole);
    life = newestLife + 1;
  }
}
