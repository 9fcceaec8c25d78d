package dev.faultline.protocols.kit;

import dev.faultline.protocols.replicated.Session;
import dev.faultline.values.Require;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * A reply cache, which deduplicates requests (Ongaro's dissertation, section 6.3). A client has one
 * request open at a time, so only the reply with the highest number is kept for each session.
 *
 * <p>When the cache is full, the least recently used session is evicted, and its retries count as
 * new requests. The capacity must therefore exceed the number of clients that may still retry.
 *
 * @param <R> a reply: an immutable value
 */
@API(status = API.Status.STABLE)
public final class ReplyCache<R> {
  private final int capacity;

  /** In the order of their first request, which is the same on all replicas. */
  private final Map<Session, Slot<R>> sessions = new LinkedHashMap<>();

  private long uses;

  private static final class Slot<R> {
    private long begun;
    private long completed;
    private long lastUse;
    private @Nullable R reply;
  }

  /** Creates a cache for 100,000 sessions. */
  public ReplyCache() {
    this(100_000);
  }

  /** Creates a cache for so many sessions. */
  public ReplyCache(int capacity) {
    Require.atLeast(1, "capacity", capacity);
    this.capacity = capacity;
  }

  /**
   * Marks a request as in progress. The mark is not part of a snapshot.
   *
   * @return true if the request is new and must be executed; false if it, or a later request of its
   *     session, is in progress or completed
   */
  public boolean begin(RequestId id) {
    Slot<R> slot = use(id.session());
    boolean isNew = id.number() > slot.begun;
    slot.begun = Math.max(slot.begun, id.number());
    return isNew;
  }

  /** Stores a reply, unless a later request of the session has completed already. */
  public void complete(RequestId id, R reply) {
    Slot<R> slot = use(id.session());
    slot.begun = Math.max(slot.begun, id.number());
    if (id.number() >= slot.completed) {
      slot.completed = id.number();
      slot.reply = reply;
    }
  }

  /** Returns the reply to a request, if it is the last completed request of its session. */
  public Optional<R> reply(RequestId id) {
    return lastNumber(id.session()) == id.number() ? lastReply(id.session()) : Optional.empty();
  }

  /** Returns the number of the last completed request of a session, or 0. */
  public long lastNumber(Session session) {
    Slot<R> slot = sessions.get(session);
    return slot == null ? 0 : slot.completed;
  }

  /** Returns the reply to the last completed request of a session. */
  public Optional<R> lastReply(Session session) {
    Slot<R> slot = sessions.get(session);
    return slot == null ? Optional.empty() : Optional.ofNullable(slot.reply);
  }

  /** Returns a new, modifiable list with a record for each reply; {@link #complete} restores it. */
  public <C> List<C> snapshot(BiFunction<RequestId, R, C> toRecord) {
    List<C> records = new ArrayList<>();
    sessions.forEach((session, slot) -> {
      if (slot.reply != null) {
        records.add(toRecord.apply(new RequestId(session, slot.completed), slot.reply));
      }
    });
    return records;
  }

  /** Removes all sessions, for example before a snapshot is installed. */
  public void clear() {
    sessions.clear();
  }

  private Slot<R> use(Session session) {
    Slot<R> slot = sessions.computeIfAbsent(session, absent -> new Slot<>());
    slot.lastUse = ++uses;
    if (sessions.size() > capacity) {
      sessions
          .values()
          .remove(
              Collections.min(sessions.values(), Comparator.comparingLong(each -> each.lastUse)));
    }
    return slot;
  }
}
