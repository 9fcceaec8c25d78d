package dev.faultline.protocols.replicated;

import dev.faultline.protocols.replicated.Command.OpenSession;
import dev.faultline.protocols.replicated.Command.Write;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * A replicated state machine with its clients' sessions: for each the last command that it
 * executed, so that a command which a client sent twice is executed once (Ongaro's dissertation,
 * section 6.3).
 *
 * <p>Clients draw the numbers of their sessions themselves, and all sessions are kept, until the
 * log opens one. From then on only a session that the log opened and that is still kept can execute
 * commands. No number is given out twice, so that what has expired never comes back.
 */
@API(status = API.Status.STABLE)
public final class Sessions {
  private final SessionRules rules;
  private final StateMachine<Object, ?> machine;

  /** In the order of their last use: each command moves its session to the end. */
  private final SequencedMap<Session, Executed> lastExecuted = new LinkedHashMap<>();

  private boolean opensSessions;

  /**
   * Without any session so far.
   *
   * @param machine gets operations of its own kind only: what clients send is of its service
   */
  @SuppressWarnings("unchecked")
  public Sessions(SessionRules rules, StateMachine<?, ?> machine) {
    this.rules = rules;
    this.machine = (StateMachine<Object, ?>) machine;
  }

  /**
   * A command that took effect.
   *
   * @param sequence its number in its session; 0 for the opening of the session
   * @param index where in the log it did
   */
  public record Executed(long sequence, long index, Object result) {}

  /**
   * Opens a session, and lets those expire that were not used for longest, if it is one too many.
   *
   * @param index where in the log it is opened
   */
  public Session open(long index, OpenSession opening) {
    opensSessions = true;
    Session session = new Session(opening.asking().client(), index);
    lastExecuted.put(session, new Executed(0, index, KvStore.WRITTEN));
    if (opening.most() > 0) {
      keep(opening.most());
    }
    return session;
  }

  private void keep(int most) {
    Iterator<Session> leastRecent = lastExecuted.keySet().iterator();
    while (rules.isOneTooMany(lastExecuted.size(), most)) {
      leastRecent.next();
      leastRecent.remove();
    }
  }

  /** How many sessions there are. */
  public int count() {
    return lastExecuted.size();
  }

  /** Is a session not kept, so that nobody knows which of its commands took effect? */
  public boolean isExpired(Session session) {
    return opensSessions && rules.isExpired(lastExecuted.containsKey(session));
  }

  /**
   * Executes a command, unless its session has expired or has executed it or a later one.
   *
   * @return how the command took effect, now or before; null when a later command overtook it or
   *     its session has expired
   */
  public @Nullable Executed apply(long index, Write write) {
    if (isExpired(write.session())) {
      return null;
    }
    Executed last = lastExecuted.get(write.session());
    if (last != null && rules.isDuplicate(last.sequence(), write.sequence())) {
      return executed(write.session(), write.sequence());
    }
    Executed executed = new Executed(write.sequence(), index, execute(write.operation()));
    lastExecuted.putLast(write.session(), executed);
    return executed;
  }

  /** How a command took effect; null when it did not, or when a later one of its session did. */
  public @Nullable Executed executed(Session session, long sequence) {
    Executed last = lastExecuted.get(session);
    boolean isLast =
        last != null && last.sequence() == sequence && rules.isDuplicate(last.sequence(), sequence);
    return isLast ? last : null;
  }

  /** Performs an operation. One that only reads changes nothing and needs no place in the log. */
  public Object execute(Object operation) {
    return machine.execute(operation);
  }

  /** Does an operation change nothing? */
  public boolean isRead(Object operation) {
    return machine.isRead(operation);
  }

  /** The whole state: the machine's, then sessions in the order of their last use. */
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

  /** Becomes what it was when a snapshot was taken. */
  public void restore(List<Item> snapshot) {
    lastExecuted.clear();
    opensSessions = false;
    List<Item> ofMachine = new ArrayList<>();
    for (Item item : snapshot) {
      switch (item) {
        case Item.SessionsOpened opened -> opensSessions = true;
        case Item.Used used -> lastExecuted.put(used.session(), used.last());
        case Item.Pair pair -> ofMachine.add(pair);
        case Item.Piece piece -> ofMachine.add(piece);
      }
    }
    machine.restore(ofMachine);
  }
}
