package dev.faultline.protocols.replicated;

import dev.faultline.protocols.replicated.Command.OpenSession;
import dev.faultline.protocols.replicated.Command.Write;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import org.jspecify.annotations.Nullable;

/**
 * A replicated state machine with a session table that deduplicates commands. It stores the last
 * command that each session executed (Ongaro's dissertation, section 6.3).
 *
 * <p>Until the first registration in the log, clients draw their own session ids and no session
 * expires. From then on, only registered sessions that have not expired can execute commands. Ids
 * are never reused, so an expired session never returns.
 */
public final class Sessions {
  private final SessionRules rules;
  private final StateMachine<Object, ?> machine;

  /** The last command of each session, from least to most recently used. */
  private final SequencedMap<Session, Executed> lastExecuted = new LinkedHashMap<>();

  private boolean opensSessions;

  /**
   * Creates an empty session table.
   *
   * @param machine must accept the operations of the service that clients use
   */
  @SuppressWarnings("unchecked")
  public Sessions(SessionRules rules, StateMachine<?, ?> machine) {
    this.rules = rules;
    this.machine = (StateMachine<Object, ?>) machine;
  }

  /**
   * A command that took effect.
   *
   * @param sequence its number in its session; 0 for the session's registration
   * @param index the log index at which it took effect
   */
  public record Executed(long sequence, long index, Object result) {}

  /**
   * Registers a session, and evicts the least recently used ones beyond the limit.
   *
   * @param index the log index of the registration
   */
  public Session open(long index, OpenSession opening) {
    opensSessions = true;
    Session session = new Session(opening.asking().client(), index);
    lastExecuted.put(session, new Executed(0, index, KvStore.WRITTEN));
    if (opening.most() > 0) {
      evictBeyond(opening.most());
    }
    return session;
  }

  private void evictBeyond(int most) {
    Iterator<Session> leastRecent = lastExecuted.keySet().iterator();
    while (rules.isOneTooMany(lastExecuted.size(), most)) {
      leastRecent.next();
      leastRecent.remove();
    }
  }

  /** Returns the number of sessions. */
  public int count() {
    return lastExecuted.size();
  }

  /** Returns whether a session has expired, so that the outcomes of its commands are unknown. */
  public boolean isExpired(Session session) {
    return opensSessions && rules.isExpired(lastExecuted.containsKey(session));
  }

  /**
   * Executes a command, unless its session has expired or has executed it or a later one.
   *
   * @return the execution, now or earlier; null if a later command was executed or the session has
   *     expired
   */
  public @Nullable Executed apply(long index, Write write) {
    Executed last = lastExecuted.get(write.session());
    if (opensSessions && rules.isExpired(last != null)) {
      return null;
    }
    if (last != null && rules.isDuplicate(last.sequence(), write.sequence())) {
      return executed(write.session(), write.sequence());
    }
    Executed executed = new Executed(write.sequence(), index, execute(write.operation()));
    lastExecuted.putLast(write.session(), executed);
    return executed;
  }

  /**
   * Returns the stored result and log index of a command; null unless it is the last command that
   * its session executed.
   */
  public @Nullable Executed executed(Session session, long sequence) {
    Executed last = lastExecuted.get(session);
    boolean isLast =
        last != null && last.sequence() == sequence && rules.isDuplicate(last.sequence(), sequence);
    return isLast ? last : null;
  }

  /** Executes an operation without deduplication. Reads call this directly, without a log entry. */
  public Object execute(Object operation) {
    return machine.execute(operation);
  }

  /** Returns whether an operation is read-only. */
  public boolean isRead(Object operation) {
    return machine.isRead(operation);
  }

  /** Returns the whole state: the machine's, then sessions in the order of their last use. */
  public List<Item> snapshot() {
    List<Item> items = new ArrayList<>();
    if (opensSessions) {
      items.add(new Item.SessionsOpened());
    }
    items.addAll(machine.snapshot());
    if (rules.keepsSessions()) {
      lastExecuted.forEach((session, last) -> items.add(new Item.Used(session, last)));
    }
    return List.copyOf(items);
  }

  /** Replaces the state with a snapshot. */
  public void restore(List<Item> snapshot) {
    lastExecuted.clear();
    opensSessions = false;
    List<Item> machineItems = new ArrayList<>();
    for (Item item : snapshot) {
      switch (item) {
        case Item.SessionsOpened opened -> opensSessions = true;
        case Item.Used used -> lastExecuted.put(used.session(), used.last());
        case Item.Pair pair -> machineItems.add(pair);
        case Item.Piece piece -> machineItems.add(piece);
      }
    }
    machine.restore(machineItems);
  }
}
