package dev.faultline.recording;

import dev.faultline.history.Operation;
import dev.faultline.history.OperationListener;
import dev.faultline.recording.Happening.Sending;
import dev.faultline.recording.Happening.Step;
import dev.faultline.recording.Happening.Told;
import dev.faultline.trace.EventKind;
import dev.faultline.trace.Fact;
import dev.faultline.trace.LogLine;
import dev.faultline.trace.LogMark;
import dev.faultline.trace.NodeLogListener;
import dev.faultline.trace.TraceEntry;
import dev.faultline.trace.TypeName;
import dev.faultline.values.IntList;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An in-memory record of a run, for explanations, charts and exports. Only runs that will be
 * inspected have one.
 */
public class Recording implements NodeLogListener, OperationListener {
  /**
   * The maximum number of events kept, far more than users browse. When it is reached, the older
   * half is dropped, except for facts and for the starts and stops of nodes.
   */
  private static final int MAX_EVENTS = 2_000_000;

  /** The number of events kept when only the tail of a run is wanted. */
  private static final int TAIL_EVENTS = 50_000;

  /** Above this many servers the tail is shorter, as each node's state can mention every server. */
  private static final int MANY_SERVERS = 100;

  private static final int MIN_TAIL_EVENTS = 500;

  private final int maxEvents;
  private final List<Happening> happenings = new ArrayList<>();
  private final List<Step> steps = new ArrayList<>();

  /** For each of the steps, its index in the happenings. */
  private final IntList positions = new IntList();

  private final List<Step> starts = new ArrayList<>();
  private final List<TraceEntry.Reported> facts = new ArrayList<>();
  private final List<TraceEntry.Reported> silentFacts = new ArrayList<>();
  private final List<TraceEntry.Lost> lost = new ArrayList<>();
  private final NodeStateDiffTracker states = new NodeStateDiffTracker();
  private final List<Wait> waits = new ArrayList<>();
  private final List<Stop> stops = new ArrayList<>();
  private final Set<Stop> stopsBetweenEvents = new HashSet<>();
  private final SkippedFacts skippedFacts = new SkippedFacts();
  private final SortedMap<NodeId, NodeLog> logs = new TreeMap<>();
  private UnaryOperator<String> logFilter = UnaryOperator.identity();
  private Consumer<NodeLog.Line> logListener = line -> {};
  private @Nullable RecordingWindow window;
  private @Nullable Step lastBeforeWindow;
  private long skipped;
  private long limit = Long.MAX_VALUE;
  private long droppedSteps;
  private long droppedEntries;
  private final Map<Long, Wait> waiting = new HashMap<>();
  private final Map<Long, Long> operationStarts = new HashMap<>();
  private final Map<Long, Long> operationEnds = new HashMap<>();
  private final List<Operation> operations = new ArrayList<>();

  /**
   * A message that was handled later than scheduled.
   *
   * @param event the event that handled it; 0 while it is still waiting
   * @param from its scheduled arrival, or its send time if a fault delayed it; virtual nanoseconds
   * @param to when it was handled
   * @param why a short reason for the delay
   */
  public record Wait(long event, long from, long to, String why) {}

  /**
   * The end of an incarnation of a node.
   *
   * @param event the event in which the node stopped
   * @param unhandled the number of inbox entries that were discarded
   * @param writes the number of disk writes that were lost
   */
  public record Stop(long event, long time, NodeId node, long unhandled, long writes) {}

  public Recording() {
    this(MAX_EVENTS);
  }

  Recording(int maxEvents) {
    this.maxEvents = maxEvents;
  }

  /**
   * Keeps only the tail of a run of about {@code events} events, plus earlier starts and stops of
   * nodes. Call it before the run: recording millions of events only to drop them takes many times
   * as long as the run.
   */
  public void keepOnlyEndOf(long events, int servers) {
    skipped = Math.max(0, events - tailLength(servers));
  }

  /** Keeps only a part of the run, plus all starts and stops of nodes. Call it before the run. */
  public void keepOnly(RecordingWindow part) {
    window = part;
    skipped = Long.MAX_VALUE;
  }

  /** Returns whether a window is full, so that later events are neither retained nor counted. */
  public boolean isPastWindow() {
    return window != null && steps.size() == RecordingWindow.LENGTH;
  }

  /** Returns how many events {@link #keepOnlyEndOf} keeps. */
  static int tailLength(int servers) {
    return Math.clamp(TAIL_EVENTS * MANY_SERVERS / servers, MIN_TAIL_EVENTS, TAIL_EVENTS);
  }

  /** Takes the snapshots of node states that skipped events have postponed. */
  void snapshotSkippedStates() {
    states.snapshotSkipped();
  }

  /** Stops recording, and releases the events, if the run has more than this many. */
  public void abandonAfter(long events) {
    limit = events;
  }

  /** Returns whether the recording is useless, because the run exceeded {@link #abandonAfter}. */
  public boolean isAbandoned() {
    return events() > limit;
  }

  private void abandon() {
    skipped = Long.MAX_VALUE;
    droppedSteps += steps.size();
    positions.clear();
    Stream.of(happenings, steps, facts, silentFacts, lost, waits, operations, states.changes())
        .forEach(List::clear);
    Stream.of(waiting, operationStarts, operationEnds).forEach(Map::clear);
  }

  private boolean isSkipping() {
    return (skipped > 0 && steps.isEmpty()) || isPastWindow();
  }

  // Tape callbacks.

  @Override
  public void handled(
      long event,
      long time,
      EventKind kind,
      NodeId node,
      @Nullable NodeId peer,
      TypeName type,
      @Nullable Object content,
      long cause,
      long message) {
    if (kind == EventKind.START) {
      starts.add(new Step(event, time, kind, node, peer, type.name(), content, cause, message));
    }
    if (isPastWindow()) {
      return;
    }
    if (window != null && steps.isEmpty() && window.hasBegun(event, time)) {
      skipped = event - 1;
    }
    if (event > limit && !isSkipping()) {
      abandon();
    }
    if (event <= skipped) {
      droppedSteps++;
      droppedEntries++;
      if (window != null && kind == EventKind.OPERATION) {
        lastBeforeWindow =
            new Step(event, time, kind, node, peer, type.name(), content, cause, message);
      }
      return;
    }
    keep(new Step(event, time, kind, node, peer, type.name(), content, cause, message));
  }

  private void keep(Step step) {
    if (isSkipping()) {
      states.catchUp(skipped);
    }
    if (steps.size() == maxEvents) {
      dropOlderHalf();
    }
    positions.add(happenings.size());
    happenings.add(step);
    steps.add(step);
    Wait wait = step.message() == 0 || waiting.isEmpty() ? null : waiting.remove(step.message());
    if (wait != null && wait.from() < step.time()) {
      waits.add(new Wait(step.event(), wait.from(), step.time(), wait.why()));
    }
  }

  private void dropOlderHalf() {
    int index = positions.get(maxEvents / 2);
    int[] later =
        positions.stream().skip(maxEvents / 2).map(position -> position - index).toArray();
    positions.clear();
    positions.addAll(later, 0, later.length);
    steps.subList(0, maxEvents / 2).clear();
    droppedSteps += maxEvents / 2;
    happenings.subList(0, index).clear();
    droppedEntries += index;
  }

  @Override
  public void reported(TraceEntry.Reported fact) {
    if (isPastWindow()) {
      return;
    }
    if (isSkipping()) {
      skippedFacts.add(fact);
      droppedEntries++;
      return;
    }
    happenings.add(new Told(fact));
    facts.add(fact);
  }

  @Override
  public void reportedSilently(long event, long time, NodeId node, Fact fact) {
    // A fact between two events has no number of its own.
    TraceEntry.Reported reported =
        new TraceEntry.Reported(event == 0 ? events() : event, time, node, fact);
    if (isSkipping() && !isPastWindow()) {
      skippedFacts.add(reported);
    } else if (!isSkipping()) {
      silentFacts.add(reported);
    }
  }

  @Override
  public void sent(
      long event, long time, NodeId from, NodeId to, String type, Object content, long number) {
    if (isSkipping()) {
      droppedEntries++;
      return;
    }
    happenings.add(new Sending(event, time, from, to, type, content, number));
  }

  @Override
  public void lost(TraceEntry.Lost message) {
    if (isSkipping()) {
      droppedEntries++;
      return;
    }
    happenings.add(new Told(message));
    lost.add(message);
    waiting.remove(message.message());
  }

  /** Records that a message is held back; if that happens repeatedly, the first reason is kept. */
  @Override
  public void held(long number, long time, String why) {
    if (!isSkipping()) {
      waiting.putIfAbsent(number, new Wait(0, time, time, why));
    }
  }

  @Override
  public void acted(long event, NodeId node, Supplier<Optional<Record>> view) {
    if (isSkipping()) {
      states.skip(node, view);
    } else {
      NodeLogListener.super.acted(event, node, view);
    }
  }

  @Override
  public void state(long event, NodeId node, Record view) {
    states.on(event, node, view);
  }

  @Override
  public void stopped(long event, long time, NodeId node, long unhandled, long writes) {
    states.stopped(event, node);
    stops.add(new Stop(event, time, node, unhandled, writes));
  }

  @Override
  public void stoppedAfter(long event, long time, NodeId node, long unhandled, long writes) {
    stopped(event, time, node, unhandled, writes);
    stopsBetweenEvents.add(stops.getLast());
  }

  @Override
  public void began(long event, long operation) {
    // An event's operation is known only now, after the event was skipped.
    if (window != null
        && lastBeforeWindow != null
        && lastBeforeWindow.event() == event
        && steps.isEmpty()
        && operation >= window.operation()) {
      skipped = event - 1;
      droppedSteps--;
      droppedEntries--;
      keep(lastBeforeWindow);
    }
    if (!isSkipping()) {
      operationStarts.put(operation, event);
    }
  }

  @Override
  public void ended(long event, long operation) {
    if (!isSkipping()) {
      operationEnds.put(operation, event);
    }
  }

  @Override
  public void closed(Operation operation) {
    if (operationStarts.containsKey(operation.id())) {
      operations.add(operation);
    }
  }

  /** Sets a function that changes each line of a log before it is kept, such as to hide secrets. */
  public void filterLogs(UnaryOperator<String> filter) {
    logFilter = filter;
  }

  /** Sets a listener that gets each line of a log when it is kept, after the filter. */
  public void streamLogs(Consumer<NodeLog.Line> listener) {
    logListener = listener;
  }

  @Override
  public void logged(long event, long time, NodeId node, Fact entry) {
    String session = node.equals(node.machine()) ? "" : node + ": ";
    String text = entry instanceof LogLine line ? line.text() : entry.describe();
    logListener.accept(
        logs.computeIfAbsent(node.machine(), NodeLog::new)
            .add(event, time, session + logFilter.apply(text), entry instanceof LogMark));
  }

  @Override
  public void terminated(long event, long time, NodeId node, String how) {
    NodeLog log = logs.get(node);
    if (log != null) {
      logListener.accept(log.terminate(event, time, how));
    }
  }

  @Override
  public void failed(long event, long time, NodeId node, String check) {
    logListener.accept(
        logs.computeIfAbsent(node, NodeLog::new).terminate(event, time, "failed: " + check));
  }

  // Queries.

  /** Returns whether the nodes run programs, as opposed to a protocol's state machines. */
  public boolean hasPrograms() {
    return !logs.isEmpty();
  }

  /** Returns the logs, sorted by node. Only nodes that run programs have one. */
  public List<NodeLog> logs() {
    return List.copyOf(logs.values());
  }

  /** Returns how many old entries were dropped from the start of {@link #happenings}. */
  public long forgotten() {
    return droppedEntries;
  }

  /** Returns the number of events, including those that were dropped from the start. */
  public long events() {
    return droppedSteps + steps.size();
  }

  /** Returns the retained entries in chronological order. */
  public List<Happening> happenings() {
    return Collections.unmodifiableList(happenings);
  }

  /** Returns the retained events, in order. */
  public List<Step> steps() {
    return Collections.unmodifiableList(steps);
  }

  public Optional<Step> step(long event) {
    return event <= droppedSteps || event > events()
        ? Optional.empty()
        : Optional.of(steps.get((int) (event - droppedSteps - 1)));
  }

  /** Returns what followed an event until the next: its messages and facts, and lost messages. */
  public List<Happening> after(long event) {
    if (step(event).isEmpty()) {
      return List.of();
    }
    int index = (int) (event - droppedSteps - 1);
    int end = index + 1 < positions.size() ? positions.get(index + 1) : happenings.size();
    return happenings().subList(positions.get(index) + 1, end);
  }

  /** Returns the operations that began in retained events, in the order in which they ended. */
  public List<Operation> operations() {
    return Collections.unmodifiableList(operations);
  }

  /** Returns the virtual time of an event in nanoseconds, or 0 if it was not retained. */
  public long timeOf(long event) {
    return step(event).map(Step::time).orElse(0L);
  }

  /** Returns the retained facts, in order. */
  public List<TraceEntry.Reported> facts() {
    return Collections.unmodifiableList(facts);
  }

  /** Returns how many early facts were not retained, and so are missing from {@link #facts}. */
  public long skippedFacts() {
    return skippedFacts.counts().values().stream().mapToLong(Long::longValue).sum();
  }

  /** Returns those of the {@link #skippedFacts} that are rare, with the silent ones, in order. */
  public List<TraceEntry.Reported> rareSkippedFacts() {
    return skippedFacts.rare();
  }

  /** Returns the types of the facts that are neither retained nor {@link #rareSkippedFacts}. */
  public Set<Class<?>> incompleteFactTypes() {
    return skippedFacts.frequentTypes();
  }

  /** Returns the retained facts that are no part of a trace, in order. */
  public List<TraceEntry.Reported> silentFacts() {
    return Collections.unmodifiableList(silentFacts);
  }

  /** Returns how many facts of each type were reported, including those that were not retained. */
  public SortedMap<String, Long> factCounts() {
    SortedMap<String, Long> counts = new TreeMap<>();
    skippedFacts
        .counts()
        .forEach((kind, count) -> counts.merge(kind.getSimpleName(), count, Long::sum));
    facts.forEach(fact -> counts.merge(fact.fact().getClass().getSimpleName(), 1L, Long::sum));
    return counts;
  }

  /** Returns the retained entries for messages that the network dropped. */
  public List<TraceEntry.Lost> lost() {
    return Collections.unmodifiableList(lost);
  }

  /** Returns the changes in the nodes' state snapshots, field by field, in order. */
  public List<StateChange> changes() {
    return Collections.unmodifiableList(states.changes());
  }

  /** Returns the messages that were held back and handled late. */
  public List<Wait> waits() {
    return Collections.unmodifiableList(waits);
  }

  /** Returns the messages that were held back and never handled. */
  public Collection<Wait> unhandled() {
    return Collections.unmodifiableCollection(waiting.values());
  }

  /** Returns all events in which nodes started, in order; these are never dropped. */
  public List<Step> starts() {
    return Collections.unmodifiableList(starts);
  }

  /** Returns all stops of nodes, in order. */
  public List<Stop> stops() {
    return Collections.unmodifiableList(stops);
  }

  /** Returns whether the node was still up when the event of its stop had ended. */
  public boolean isBetweenEvents(Stop stop) {
    return stopsBetweenEvents.contains(stop);
  }

  /** Returns the number of the event in which a client began an operation; 0 if it never began. */
  public long beginning(long operation) {
    return operationStarts.getOrDefault(operation, 0L);
  }

  /** Returns the retained events in which operations ended, in no defined order. */
  public Collection<Long> endings() {
    return Collections.unmodifiableCollection(operationEnds.values());
  }

  /** Returns the event in which an operation of the history ended, or 0 if it timed out. */
  public long ending(long operation) {
    return operationEnds.getOrDefault(operation, 0L);
  }
}
