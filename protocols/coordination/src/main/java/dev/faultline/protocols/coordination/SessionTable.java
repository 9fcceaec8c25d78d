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

/** The sessions, with what each owns, watches and has yet to hear. */
final class SessionTable {
  /** In the order of their numbers. */
  private final Map<Long, State> sessions = new LinkedHashMap<>();

  /** Who watches what, by their numbers; looked up only. */
  private final Map<Watch, SortedMap<Long, State>> watchers = new HashMap<>();

  /** One session. */
  static final class State {
    private final long number;
    private final NodeId client;
    private final SortedSet<EntryPath> owned = new TreeSet<>();
    private final SortedSet<Watch> watches = new TreeSet<>();

    /** The latest notices, without a gap. */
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

    /** Its ephemeral entries; whoever makes or deletes one keeps this true. */
    SortedSet<EntryPath> owned() {
      return owned;
    }

    Notice nextNotice(Watch watch, long revision) {
      return new Notice(++notices, watch, revision);
    }

    void keep(Notice notice) {
      outbox.add(notice);
    }

    /** The notices that it keeps after the one of this number. */
    List<Notice> after(long delivered) {
      return delivered >= notices ? List.of() : outbox.subList(keptUpTo(delivered), outbox.size());
    }

    /** The client needs the notices up to this number no more. */
    void forget(long delivered) {
      if (!outbox.isEmpty()) {
        outbox.subList(0, keptUpTo(delivered)).clear();
      }
    }

    private int keptUpTo(long delivered) {
      return Math.clamp(outbox.size() - (notices - delivered), 0, outbox.size());
    }
  }

  /** A session as a snapshot has it; its entries say that they are its own. */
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

  /** Forgets a session and its watches. */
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

  /** Sets a watch; false when the session has it already. */
  boolean watch(State session, Watch watch) {
    watchers.computeIfAbsent(watch, none -> new TreeMap<>()).put(session.number, session);
    return session.watches.add(watch);
  }

  /** Who had set a watch; now nobody has. */
  Collection<State> fire(Watch watch) {
    SortedMap<Long, State> fired = watchers.remove(watch);
    if (fired == null) {
      return List.of();
    }
    fired.values().forEach(session -> session.watches.remove(watch));
    return fired.values();
  }

  /** The numbers of all, ascending. */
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
