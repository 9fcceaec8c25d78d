package dev.faultline.protocols.replicated;

import dev.faultline.protocols.replicated.Command.OpenSession;
import dev.faultline.protocols.replicated.Command.Write;
import dev.faultline.service.KvOperation;
import dev.faultline.service.KvResult;
import java.util.List;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * A key-value state machine with client {@link Sessions}, for a library under test that has its own
 * replicated log.
 */
@API(status = API.Status.STABLE)
public final class KvMachine {
  private final KvStore store = new KvStore();
  private final Sessions sessions;

  /** Creates an empty store. */
  public KvMachine(SessionRules rules) {
    sessions = new Sessions(rules, store);
  }

  /**
   * A command that took effect.
   *
   * @param sequence its number in its session; 0 for the session's registration
   * @param index the log index at which it took effect
   */
  public record Executed(long sequence, long index, KvResult result) {}

  /** See {@link Sessions#open}. */
  public Session open(long index, OpenSession opening) {
    return sessions.open(index, opening);
  }

  /** Returns the number of sessions. */
  public int sessions() {
    return sessions.count();
  }

  /** See {@link Sessions#isExpired}. */
  public boolean isExpired(Session session) {
    return sessions.isExpired(session);
  }

  /** See {@link Sessions#apply}. */
  public @Nullable Executed apply(long index, Write write) {
    return ofStore(sessions.apply(index, write));
  }

  /** See {@link Sessions#executed}. */
  public @Nullable Executed executed(Session session, long sequence) {
    return ofStore(sessions.executed(session, sequence));
  }

  private static @Nullable Executed ofStore(Sessions.@Nullable Executed executed) {
    return executed == null
        ? null
        : new Executed(executed.sequence(), executed.index(), (KvResult) executed.result());
  }

  /** Executes an operation. A get is read-only and needs no log entry. */
  public KvResult execute(KvOperation operation) {
    return store.execute(operation);
  }

  /**
   * Returns the whole state: keys in sorted order, then sessions in the order of their last use.
   */
  public List<Item> snapshot() {
    return sessions.snapshot();
  }

  /** Replaces the state with a snapshot. */
  public void restore(List<Item> snapshot) {
    sessions.restore(snapshot);
  }
}
