package dev.faultline.trace;

import dev.faultline.values.ClassTable;
import dev.faultline.values.Hash;
import dev.faultline.values.NodeId;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Numbers the events of a run, hashes them into its fingerprint, and collects the facts that their
 * handlers report.
 *
 * <p>A {@link Tape} sees the run only when somebody asked for it; it changes neither numbers nor
 * fingerprint.
 */
public final class Recorder {
  /** Sees the facts of an event after its handler returned. */
  public interface FactListener {
    /** One fact, in the order of reports. */
    void on(Fact fact, NodeId node, long time, long event);

    /** The same for a {@link SilentFact}. */
    default void onSilent(Fact fact, NodeId node, long time, long event) {}
  }

  private final boolean withContents;
  private final long maxEvents;
  private final long maxEventsPerInstant;
  private final FactListener listener;
  private final @Nullable Tape reader;
  private final ClassTable<RecordHash> hashers = new ClassTable<>(RecordHash::of);

  /** By the class of a message or a fact. */
  private final ClassTable<Handling> handling = new ClassTable<>(this::findHandling);

  private List<Class<?>> watched = List.of();
  private boolean watching;
  private Function<NodeId, List<String>> unsynced = node -> List.of();
  private boolean inSyncCallback;

  /**
   * @param hasher null for a silent fact, and for what is no fact
   * @param watched does an invariant want an {@link Emitted} for it?
   */
  private record Handling(@Nullable RecordHash hasher, boolean watched) {}

  /** How many facts the running handler has reported. */
  private int reported;

  private Fact[] facts = new Fact[16];
  private NodeId[] reporters = new NodeId[16];

  /** Taken while the handler runs, so that a fact that cannot be hashed is its failure. */
  private long[] hashes = new long[16];

  private boolean[] silent = new boolean[16];

  /** The one that was given, while it is to see something. */
  private @Nullable Tape tape;

  private boolean wantsDescriptions;
  private long fingerprint = 0x6A09E667F3BCC908L;
  private long events;
  private long current;
  private long time;
  private long eventsAtInstant;
  private @Nullable String exceeded;

  /**
   * @param withContents do messages enter the fingerprint with all they say?
   * @param maxEvents how many events a run may have
   * @param maxEventsPerInstant how many at one moment
   * @param tape sees everything; null for nobody
   */
  public Recorder(
      boolean withContents,
      long maxEvents,
      long maxEventsPerInstant,
      FactListener listener,
      @Nullable Tape tape) {
    this.withContents = withContents;
    this.maxEvents = maxEvents;
    this.maxEventsPerInstant = maxEventsPerInstant;
    this.listener = listener;
    this.reader = tape;
    mute(false);
  }

  /** Lets the tape see nothing, or everything again. */
  public void mute(boolean muted) {
    tape = muted ? null : reader;
    wantsDescriptions = withContents || tape != null;
  }

  /**
   * An event begins; its handler runs next. What needs more than hashes goes to {@link #describe},
   * which is worth calling only when {@link #wantsDescriptions} says so.
   *
   * @param node the hash of the name of the node
   * @param peer the hash of the name of the sender; 0 for none
   * @return the number of the event
   */
  public long begin(long now, EventKind kind, long node, long peer, TypeName type) {
    count(now);
    inSyncCallback = kind == EventKind.SYNC;
    long hash = (fingerprint ^ now) * 0x9E3779B97F4A7C15L;
    hash ^= hash >>> 32;
    long who = node + Long.rotateLeft(peer, 21);
    hash = (hash ^ (who + (kind.key() ^ type.key()))) * 0xD1342543DE82EF95L;
    fingerprint = hash ^ (hash >>> 29);
    return events;
  }

  /** Does somebody want to know more about each event than its hashes? */
  public boolean wantsDescriptions() {
    return wantsDescriptions;
  }

  /**
   * Describes the event that has just begun.
   *
   * @param content the message or operation, if it has one
   * @param cause the number of the event that caused it
   * @param message the number of the message that arrived; 0 for none
   */
  public void describe(
      EventKind kind,
      NodeId node,
      @Nullable NodeId peer,
      TypeName type,
      @Nullable Object content,
      long cause,
      long message) {
    if (withContents && content != null) {
      fingerprint = Hash.combine(fingerprint, hash(content));
    }
    if (tape != null) {
      tape.handled(events, time, kind, node, peer, type, content, cause, message);
    }
  }

  private void count(long now) {
    current = ++events;
    if (now != time) {
      time = now;
      eventsAtInstant = 0;
    }
    if (++eventsAtInstant > maxEventsPerInstant) {
      exceeded = "more than " + maxEventsPerInstant + " events at one instant";
    } else if (events > maxEvents) {
      exceeded = "more than " + maxEvents + " events";
    }
  }

  /** The running handler reports a fact. */
  public void report(NodeId node, Fact fact) {
    Handling how = handling.get(fact.getClass());
    if (how.watched()) {
      emitted(node, Optional.empty(), fact);
    }
    queue(node, fact, how.hasher());
  }

  /**
   * From the first event on, messages and facts of these classes cause an {@link Emitted}.
   *
   * @param unsyncedOf names the cells and journals of a machine that hold unsynced writes
   */
  public void watch(List<Class<?>> classes, Function<NodeId, List<String>> unsyncedOf) {
    watched = List.copyOf(classes);
    watching = !classes.isEmpty();
    unsynced = unsyncedOf;
  }

  /** Is any class watched? */
  public boolean isWatching() {
    return watching;
  }

  /** Are messages of this class watched? */
  public boolean watches(Class<?> message) {
    return handling.get(message).watched();
  }

  /** The running handler sends a message that is {@linkplain #watches watched}. */
  public void sent(NodeId node, NodeId to, Object message) {
    emitted(node, Optional.of(to), message);
  }

  private void emitted(NodeId node, Optional<NodeId> to, Object content) {
    List<String> stores = inSyncCallback ? List.of() : unsynced.apply(node.machine());
    queue(node, new Emitted<>(content, to, stores), null);
  }

  private Handling findHandling(Class<?> type) {
    boolean hashed = Fact.class.isAssignableFrom(type) && !SilentFact.class.isAssignableFrom(type);
    return new Handling(
        hashed ? hashers.get(type) : null,
        watched.stream().anyMatch(wanted -> wanted.isAssignableFrom(type)));
  }

  private void queue(NodeId node, Fact fact, @Nullable RecordHash hasher) {
    if (reported == facts.length) {
      facts = Arrays.copyOf(facts, reported * 2);
      reporters = Arrays.copyOf(reporters, reported * 2);
      hashes = Arrays.copyOf(hashes, reported * 2);
      silent = Arrays.copyOf(silent, reported * 2);
    }
    silent[reported] = hasher == null;
    hashes[reported] = hasher == null ? 0 : hasher.hash(fact);
    facts[reported] = fact;
    reporters[reported++] = node;
  }

  /** Its {@link StructuralHash}. */
  private long hash(Object record) {
    return hashers.get(record.getClass()).hash(record);
  }

  /** The handler of the current event has returned: its facts are judged, in order. */
  public void end() {
    if (reported > 0) {
      judgeFacts();
    }
    current = 0;
  }

  private void judgeFacts() {
    long event = current;
    for (int i = 0; i < reported; i++) {
      Fact fact = facts[i];
      NodeId node = reporters[i];
      if (silent[i]) {
        listener.onSilent(fact, node, time, event);
        continue;
      }
      fingerprint = Hash.combine(fingerprint ^ node.key(), hashes[i]);
      if (tape != null) {
        tape.reported(new TraceEntry.Reported(event, time, node.machine(), fact));
      }
      listener.on(fact, node, time, event);
    }
    reported = 0;
  }

  /** Hashes something else that belongs to the run: the end of an operation, say. */
  public void add(long now, Object record) {
    fingerprint = Hash.combine(fingerprint ^ now, hash(record));
  }

  /** Who sees everything that happens now; null for nobody. */
  public @Nullable Tape tape() {
    return tape;
  }

  /** The number of the running event; 0 between events. */
  public long current() {
    return current;
  }

  /** How many events there were. */
  public long events() {
    return events;
  }

  /** The hash over everything so far. */
  public long fingerprint() {
    return fingerprint;
  }

  /** Another bound was exceeded. */
  public void exceed(String bound) {
    exceeded = bound;
  }

  /** Was a bound exceeded? */
  public boolean isExceeded() {
    return exceeded != null;
  }

  /** Which bound was exceeded, if one was. */
  public Optional<String> exceeded() {
    return Optional.ofNullable(exceeded);
  }
}
