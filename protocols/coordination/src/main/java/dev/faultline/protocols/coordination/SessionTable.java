package dev.faultline.protocols.coordination;

import static java.util.Objects.requireNonNull;

import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The sessions, each with its ephemeral entries, watches and undelivered notifications. */
final class SessionTable {
  /** The sessions by id, in ascending order. */
  private final Map<Long, State> sessions = new LinkedHashMap<>();

  /** For each watch, the sessions that have set it, by id; never iterated. */
  private final Map<Watch, SortedMap<Long, State>> watchers = new HashMap<>();

  static final class State {
    private final long number;
    private final NodeId client;
    private final SortedSet<EntryPath> owned = new TreeSet<>();
    private final SortedSet<Watch> watches = new TreeSet<>();

    /** The latest notifications, with consecutive numbers. */
    private final List<Notice> outbox = new ArrayList<>();

    private long notices;

    private State(long number, NodeId client) {
      this.number = number;
      this.client = client;
    }

    long number() {
      return number;
    }

    NodeId client() {
      return client;
    }

    /** Returns the session's ephemeral entries, as a live set that callers must keep up to date. */
    SortedSet<EntryPath> owned() {
      return owned;
    }

    Notice nextNotice(Watch watch, long revision) {
      return new Notice(++notices, watch, revision);
    }

    void keep(Notice notice) {
      outbox.add(notice);
    }

    /** Returns the retained notifications with numbers above {@code delivered}. */
    List<Notice> after(long delivered) {
      return delivered >= notices
          ? List.of()
          : outbox.subList(retainedUpTo(delivered), outbox.size());
    }

    /** Discards the notifications up to this number, which the client has delivered. */
    void acknowledge(long delivered) {
      if (!outbox.isEmpty()) {
        outbox.subList(0, retainedUpTo(delivered)).clear();
      }
    }

    private int retainedUpTo(long delivered) {
      return Math.clamp(outbox.size() - (notices - delivered), 0, outbox.size());
    }
  }

  /** A session in a snapshot. Its ephemeral entries are restored from their owner field. */
  record Saved(long number, NodeId client, List<Watch> watches, List<Notice> outbox, long notices) {
    Saved {
      watches = List.copyOf(watches);
      outbox = List.copyOf(outbox);
    }
  }

  State open(long number, NodeId client) {
    State session = new State(number, client);
    sessions.put(number, session);
    return session;
  }

  @Nullable State get(long number) {
    return sessions.get(number);
  }

  /** Removes a session and its watches. */
  void close(State session) {
    sessions.remove(session.number);
    for (Watch watch : session.watches) {
      SortedMap<Long, State> others = requireNonNull(watchers.get(watch));
      others.remove(session.number);
      if (others.isEmpty()) {
        watchers.remove(watch);
      }
    }
  }

  /** Sets a watch; returns false if the session has set it already. */
  boolean watch(State session, Watch watch) {
    watchers.computeIfAbsent(watch, none -> new TreeMap<>()).put(session.number, session);
    return session.watches.add(watch);
  }

  /** Removes a watch from all sessions, and returns the sessions that had set it. */
  Collection<State> fire(Watch watch) {
    SortedMap<Long, State> fired = watchers.remove(watch);
    if (fired == null) {
      return List.of();
    }
    fired.values().forEach(session -> session.watches.remove(watch));
    return fired.values();
  }

  /** Returns the ids of all sessions, in ascending order. */
  Set<Long> numbers() {
    return Collections.unmodifiableSet(sessions.keySet());
  }

  void save(Consumer<Saved> to) {
    for (State each : sessions.values()) {
      to.accept(
          new Saved(
              each.number, each.client, List.copyOf(each.watches), each.outbox, each.notices));
    }
  }

  void add(Saved saved) {
    State session = open(saved.number(), saved.client());
    saved.watches().forEach(watch -> watch(session, watch));
    session.outbox.addAll(saved.outbox());
    session.notices = saved.notices();
  }

  void clear() {
    sessions.clear();
    watchers.clear();
  }
}
