package dev.faultline.protocols.kit;

import dev.faultline.protocols.replicated.Session;
import dev.faultline.values.Require;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.BiFunction;
import org.apiguardian.api.API;

/**
 * A reply cache, which deduplicates requests (Ongaro's dissertation, section 6.3). A client has one
 * request open at a time, so only the reply with the highest number is kept for each session.
 *
 * <p>A full cache evicts a session, and retries of that session then count as new requests. A
 * session is kept at least until {@code capacity / 2} other sessions have completed a request after
 * it. The replies, their order and their eviction depend only on the calls of {@link #complete}, so
 * they are the same on all replicas, after replaying a log, and after restoring a snapshot.
 *
 * @param <R> a reply: an immutable value
 */
@API(status = API.Status.STABLE)
public final class ReplyCache<R> {
  private final int capacity;

  /** The last reply of each session, in eviction order, which snapshots preserve. */
  private final SequencedMap<Session, Completed<R>> sessions = new LinkedHashMap<>();

  /** The highest request number of each session that has begun and not completed. */
  private final SequencedMap<Session, Long> inProgress = new LinkedHashMap<>();

  private record Completed<R>(long number, R reply) {}

  /** Creates a cache for 100,000 sessions. */
  public ReplyCache() {
    this(100_000);
  }

  /** Creates a cache that holds at most {@code capacity} sessions. */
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
    Session session = id.session();
    if (id.number() <= Math.max(lastNumber(session), inProgress.getOrDefault(session, 0L))) {
      return false;
    }
    inProgress.putLast(session, id.number());
    evict(inProgress);
    return true;
  }

  /** Stores a reply, unless a later request of the session has completed already. */
  public void complete(RequestId id, R reply) {
    Session session = id.session();
    if (id.number() < lastNumber(session)) {
      return;
    }
    inProgress.computeIfPresent(session, (same, begun) -> begun > id.number() ? begun : null);
    // Snapshots are part of fingerprints, so they keep the order of first completion while eviction
    // is far off. Beyond that, the order becomes least recently used.
    if (sessions.size() > capacity / 2) {
      sessions.remove(session);
    }
    sessions.put(session, new Completed<>(id.number(), reply));
    evict(sessions);
  }

  /** Returns the reply to a request, if it is the last completed request of its session. */
  public Optional<R> reply(RequestId id) {
    return lastNumber(id.session()) == id.number() ? lastReply(id.session()) : Optional.empty();
  }

  /** Returns the number of the last completed request of a session, or 0. */
  public long lastNumber(Session session) {
    Completed<R> last = sessions.get(session);
    return last == null ? 0 : last.number();
  }

  /** Returns the reply to the last completed request of a session. */
  public Optional<R> lastReply(Session session) {
    return Optional.ofNullable(sessions.get(session)).map(Completed::reply);
  }

  /**
   * Returns the cached replies as a new, modifiable list of records. To restore the cache, call
   * {@link #complete} for each.
   */
  public <C> List<C> snapshot(BiFunction<RequestId, R, C> toRecord) {
    List<C> records = new ArrayList<>();
    sessions.forEach((session, last) ->
        records.add(toRecord.apply(new RequestId(session, last.number()), last.reply())));
    return records;
  }

  /** Removes all sessions, for example before a snapshot is installed. */
  public void clear() {
    sessions.clear();
    inProgress.clear();
  }

  private void evict(SequencedMap<Session, ?> table) {
    if (table.size() > capacity) {
      table.pollFirstEntry();
    }
  }
}
