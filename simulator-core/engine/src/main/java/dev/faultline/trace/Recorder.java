package dev.faultline.trace;

import dev.faultline.values.Hash;
import dev.faultline.values.NodeId;
import dev.faultline.values.PerClassCache;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Numbers the events of a run, hashes them into its fingerprint, and collects the facts that their
 * handlers report.
 *
 * <p>An optional {@link TraceListener} observes the run; it changes neither the numbers nor the
 * fingerprint.
 */
public final class Recorder {
  /** Receives the facts of an event after its handler has returned. */
  public interface FactListener {
    /** Called for each fact, in the order in which they were reported. */
    void on(Fact fact, NodeId node, long time, long event);

    /** Called instead of {@link #on} for a {@link SilentFact}. */
    default void onSilent(Fact fact, NodeId node, long time, long event) {}

    /** Returns the listener for the facts of one class, which is asked for once in a run. */
    default FactListener forClass(Class<?> type) {
      return this;
    }
  }

  /** Is told of each message that a node's program sends or receives. */
  public interface MessageListener {
    void on(Object message, boolean isSent, NodeId node);
  }

  private final boolean withContents;
  private final long maxEvents;
  private final long maxEventsPerInstant;
  private final FactListener listener;
  private final @Nullable TraceListener configuredTape;
  private final PerClassCache<RecordHasher> hashers = new PerClassCache<>(RecordHasher::of);

  /** Caches how each class of message or fact is handled. */
  private final PerClassCache<Handling> handling = new PerClassCache<>(this::findHandling);

  private List<Class<?>> watched = List.of();
  private boolean watching;
  private boolean reportsHandlers;
  private Function<NodeId, List<String>> unsynced = node -> List.of();
  private boolean inSyncCallback;
  private @Nullable MessageListener messageListener;

  /**
   * How the recorder treats one class of message or fact.
   *
   * @param hasher null for a silent fact and for anything that is not a fact
   * @param watched whether an invariant needs an {@link Emitted} for the class
   */
  private record Handling(@Nullable RecordHasher hasher, boolean watched, FactListener listener) {}

  private int reported;

  private Fact[] facts = new Fact[16];
  private NodeId[] reporters = new NodeId[16];

  /** The hashes of reported facts; computed in the handler, so that an unhashable fact fails it. */
  private long[] hashes = new long[16];

  private Handling[] handlings = new Handling[16];

  /** The trace listener, or null while it is muted. */
  private @Nullable TraceListener tape;

  private boolean wantsDescriptions;
  private long fingerprint = 0x6A09E667F3BCC908L;
  private OptionalLong sealed = OptionalLong.empty();
  private long events;
  private long current;
  private long time;
  private long eventsAtInstant;
  private @Nullable String exceeded;

  /** Creates a recorder; {@code withContents} also hashes message contents into the fingerprint. */
  public Recorder(
      boolean withContents,
      long maxEvents,
      long maxEventsPerInstant,
      FactListener listener,
      @Nullable TraceListener tape) {
    this.withContents = withContents;
    this.maxEvents = maxEvents;
    this.maxEventsPerInstant = maxEventsPerInstant;
    this.listener = listener;
    this.configuredTape = tape;
    mute(false);
  }

  /** Suspends or resumes passing events to the trace listener ({@link TraceListener}). */
  public void mute(boolean muted) {
    tape = muted ? null : configuredTape;
    wantsDescriptions = withContents || tape != null;
  }

  /**
   * Begins an event, just before its handler runs. Callers pass further details to {@link
   * #describe} if {@link #wantsDescriptions} is true.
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

  /** Returns whether {@link #describe} has to be called for each event. */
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

  /** Queues a fact that the running handler reports. */
  public void report(NodeId node, Fact fact) {
    Handling how = handling.get(fact.getClass());
    if (how.watched()) {
      emitted(node, Optional.empty(), fact);
    }
    queue(node, fact, how);
  }

  /** Reports a fact of the simulator itself, which no node has emitted. */
  public void reportOwn(NodeId pseudoNode, SilentFact fact) {
    queue(pseudoNode, fact, handling.get(fact.getClass()));
  }

  /**
   * Makes messages and facts of these classes produce an {@link Emitted}; call before any event.
   *
   * @param unsyncedOf names the cells and journals of a machine that hold unsynced writes
   */
  public void watch(List<Class<?>> classes, Function<NodeId, List<String>> unsyncedOf) {
    watched = List.copyOf(classes);
    watching = !classes.isEmpty();
    unsynced = unsyncedOf;
  }

  /** Sets whether every handler begins with a {@link HandlerStarted}; call before any event. */
  public void reportHandlers(boolean enabled) {
    reportsHandlers = enabled;
  }

  public boolean reportsHandlers() {
    return reportsHandlers;
  }

  public void observeMessages(MessageListener listener) {
    messageListener = listener;
  }

  /** Returns the listener for messages, or null if no fault is triggered by one. */
  public @Nullable MessageListener messageListener() {
    return messageListener;
  }

  /** Returns whether an invariant watches any class of message or fact; see {@link #watch}. */
  public boolean isWatching() {
    return watching;
  }

  /** Returns whether an invariant watches messages of this class; see {@link #watch}. */
  public boolean watches(Class<?> message) {
    return handling.get(message).watched();
  }

  /** Records that the running handler sent a {@linkplain #watches watched} message. */
  public void sent(NodeId node, NodeId to, Object message) {
    emitted(node, Optional.of(to), message);
  }

  private void emitted(NodeId node, Optional<NodeId> to, Object content) {
    List<String> stores = inSyncCallback ? List.of() : unsynced.apply(node.machine());
    queue(node, new Emitted<>(content, to, stores), handling.get(Emitted.class));
  }

  private Handling findHandling(Class<?> type) {
    boolean isFact = Fact.class.isAssignableFrom(type);
    return new Handling(
        isFact && !SilentFact.class.isAssignableFrom(type) ? hashers.get(type) : null,
        watched.stream().anyMatch(wanted -> wanted.isAssignableFrom(type)),
        isFact ? listener.forClass(type) : listener);
  }

  private void queue(NodeId node, Fact fact, Handling how) {
    if (reported == facts.length) {
      facts = Arrays.copyOf(facts, reported * 2);
      reporters = Arrays.copyOf(reporters, reported * 2);
      hashes = Arrays.copyOf(hashes, reported * 2);
      handlings = Arrays.copyOf(handlings, reported * 2);
    }
    RecordHasher hasher = how.hasher();
    handlings[reported] = how;
    hashes[reported] = hasher == null ? 0 : hasher.hash(fact);
    facts[reported] = fact;
    reporters[reported++] = node;
  }

  private long hash(Object record) {
    return hashers.get(record.getClass()).hash(record);
  }

  /** Ends the current event, and passes its facts to the listener in order. */
  public void end() {
    if (reported > 0) {
      publishFacts();
    }
    current = 0;
  }

  private void publishFacts() {
    long event = current;
    for (int i = 0; i < reported; i++) {
      Fact fact = facts[i];
      NodeId node = reporters[i];
      Handling how = handlings[i];
      if (how.hasher() == null) {
        if (tape != null) {
          tape.reportedSilently(event, time, node.machine(), fact);
        }
        how.listener().onSilent(fact, node, time, event);
        continue;
      }
      fingerprint = Hash.combine(fingerprint ^ node.key(), hashes[i]);
      if (tape != null) {
        tape.reported(new TraceEntry.Reported(event, time, node.machine(), fact));
      }
      how.listener().on(fact, node, time, event);
    }
    reported = 0;
  }

  /** Adds a record that is not an event, such as an operation's outcome, to the fingerprint. */
  public void add(long now, Object record) {
    fingerprint = Hash.combine(fingerprint ^ now, hash(record));
  }

  /** Returns the trace listener, or null if there is none or it is muted. */
  public @Nullable TraceListener tape() {
    return tape;
  }

  /** Returns the number of the running event; 0 between events. */
  public long current() {
    return current;
  }

  public long events() {
    return events;
  }

  /** Returns the hash of everything that has happened so far. */
  public long fingerprint() {
    return sealed.orElse(fingerprint);
  }

  /**
   * Fixes the fingerprint, so that it does not depend on what a check does afterwards. One with
   * contents stays open, because it must detect nondeterminism in the whole run.
   */
  public void sealFingerprint() {
    if (!withContents) {
      sealed = OptionalLong.of(fingerprint());
    }
  }

  /** Records that the run exceeded a limit that is checked elsewhere. */
  public void exceed(String bound) {
    exceeded = bound;
  }

  /** Returns whether the run has exceeded a limit. */
  public boolean isExceeded() {
    return exceeded != null;
  }

  /** Describes the limit that the run exceeded, if any. */
  public Optional<String> exceeded() {
    return Optional.ofNullable(exceeded);
  }
}
