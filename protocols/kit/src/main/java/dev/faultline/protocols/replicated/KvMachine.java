package dev.faultline.protocols.replicated;

import dev.faultline.protocols.replicated.Command.OpenSession;
import dev.faultline.protocols.replicated.Command.Write;
import dev.faultline.service.KvOperation;
import dev.faultline.service.KvResult;
import java.util.List;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * A key-value store with its clients' {@link Sessions}, for a program that brings a log of its own:
 * a library under test.
 */
@API(status = API.Status.STABLE)
public final class KvMachine {
  private final KvStore store = new KvStore();
  private final Sessions sessions;

  /** An empty one. */
  public KvMachine(SessionRules rules) {
    sessions = new Sessions(rules, store);
  }

  /**
   * A command that took effect.
   *
   * @param sequence its number in its session; 0 for the opening of the session
   * @param index where in the log it did
   */
  public record Executed(long sequence, long index, KvResult result) {}

  /** See {@link Sessions#open}. */
  public Session open(long index, OpenSession opening) {
    return sessions.open(index, opening);
  }

  /** How many sessions there are. */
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

  /** Performs an operation; a get changes nothing and needs no place in the log. */
  public KvResult execute(KvOperation operation) {
    return store.execute(operation);
  }

  /** The whole state: keys in their order, then sessions in the order of their last use. */
  public List<Item> snapshot() {
    return sessions.snapshot();
  }

  /** Becomes what it was when a snapshot was taken. */
  public void restore(List<Item> snapshot) {
    sessions.restore(snapshot);
  }
}
