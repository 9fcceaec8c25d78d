package dev.faultline.recording;

import dev.faultline.recording.Happening.Sending;
import dev.faultline.recording.Happening.Step;
import dev.faultline.recording.Happening.Told;
import dev.faultline.trace.EventKind;
import dev.faultline.trace.Tape;
import dev.faultline.trace.TraceEntry;
import dev.faultline.trace.TypeName;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Everything that happened in a run, for those who tell, draw or export it. Made by running the
 * seed again, so that a run costs nothing extra until somebody wants to look.
 */
public class Recording implements Tape {
  /**
   * So many events are kept, the last ones; then the older half is forgotten but for its facts, and
   * for the lives of nodes. That is twenty times what people look through.
   */
  private static final int MOST = 2_000_000;

  /** So many are kept of a run of which only the end is wanted. */
  private static final int END = 50_000;

  /** With more servers than these it is fewer: a state may say something of each of them. */
  private static final int MANY_SERVERS = 100;

  private static final int SHORTEST_END = 500;

  private final int most;
  private final List<Happening> happenings = new ArrayList<>();
  private final List<Step> steps = new ArrayList<>();
  private final List<Step> starts = new ArrayList<>();
  private final List<TraceEntry.Reported> facts = new ArrayList<>();
  private final List<TraceEntry.Lost> lost = new ArrayList<>();
  private final States states = new States();
  private final List<Wait> waits = new ArrayList<>();
  private final List<Stop> stops = new ArrayList<>();
  private final Map<Class<?>, long[]> skippedFacts = new HashMap<>();
  private long skipped;
  private long forgottenSteps;
  private long forgottenHappenings;
  private final Map<Long, Wait> waiting = new HashMap<>();
  private final Map<Long, Long> beginnings = new HashMap<>();
  private final Map<Long, Long> endings = new HashMap<>();

  /**
   * A message that was handled later than it was due.
   *
   * @param event that handled it; 0 while it waits
   * @param from when it was due, or was sent if a fault made it late, virtual nanoseconds
   * @param to when it was handled
   * @param why what kept it, in a few words
   */
  public record Wait(long event, long from, long to, String why) {}

  /**
   * A node stopped.
   *
   * @param event in which it did
   * @param unhandled how much waited for it that nobody handled
   * @param writes how many writes to its disk did not survive
   */
  public record Stop(long event, long time, NodeId node, long unhandled, long writes) {}

  /** Of a run of any length. */
  public Recording() {
    this(MOST);
  }

  /**
   * @param most so many events are kept
   */
  Recording(int most) {
    this.most = most;
  }

  /**
   * Said before a run of about so many events: only its last ones are wanted, and of the time
   * before them the lives of nodes. To keep millions and forget them again takes many times as long
   * as the run.
   */
  public void keepOnlyEndOf(long events, int servers) {
    skipped = Math.max(0, events - Math.clamp(END * MANY_SERVERS / servers, SHORTEST_END, END));
  }

  private boolean isSkipping() {
    return skipped > 0 && steps.isEmpty();
  }

  // What a tape sees.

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
    Step step = new Step(event, time, kind, node, peer, type.name(), content, cause, message);
    if (kind == EventKind.START) {
      starts.add(step);
    }
    if (event <= skipped) {
      forgottenSteps++;
      forgottenHappenings++;
      return;
    }
    if (isSkipping()) {
      states.catchUp(skipped);
    }
    if (steps.size() == most) {
      forgetHalf();
    }
    happenings.add(step);
    steps.add(step);
    Wait wait = message == 0 ? null : waiting.remove(message);
    if (wait != null && wait.from() < time) {
      waits.add(new Wait(event, wait.from(), time, wait.why()));
    }
  }

  private void forgetHalf() {
    Step first = steps.get(most / 2);
    steps.subList(0, most / 2).clear();
    forgottenSteps += most / 2;
    int place = happenings.indexOf(first);
    happenings.subList(0, place).clear();
    forgottenHappenings += place;
  }

  @Override
  public void reported(TraceEntry.Reported fact) {
    if (isSkipping()) {
      skippedFacts.computeIfAbsent(fact.fact().getClass(), kind -> new long[1])[0]++;
      forgottenHappenings++;
      return;
    }
    happenings.add(new Told(fact));
    facts.add(fact);
  }

  @Override
  public void sent(
      long event, long time, NodeId from, NodeId to, String type, Object content, long number) {
    if (isSkipping()) {
      forgottenHappenings++;
      return;
    }
    happenings.add(new Sending(event, time, from, to, type, content, number));
  }

  @Override
  public void lost(TraceEntry.Lost message) {
    if (isSkipping()) {
      forgottenHappenings++;
      return;
    }
    happenings.add(new Told(message));
    lost.add(message);
    waiting.remove(message.message());
  }

  /** What kept it first counts. */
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
      Tape.super.acted(event, node, view);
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
  public void began(long event, long operation) {
    if (!isSkipping()) {
      beginnings.put(operation, event);
    }
  }

  @Override
  public void ended(long event, long operation) {
    if (!isSkipping()) {
      endings.put(operation, event);
    }
  }

  // What others ask.

  /** How much happened before {@link #happenings} that is forgotten. */
  public long forgotten() {
    return forgottenHappenings;
  }

  /** How many events there were. */
  public long events() {
    return forgottenSteps + steps.size();
  }

  /** Everything in the order in which it happened. */
  public List<Happening> happenings() {
    return Collections.unmodifiableList(happenings);
  }

  /** The events, in order. */
  public List<Step> steps() {
    return Collections.unmodifiableList(steps);
  }

  /** An event by its number. */
  public Optional<Step> step(long event) {
    return event <= forgottenSteps || event > events()
        ? Optional.empty()
        : Optional.of(steps.get((int) (event - forgottenSteps - 1)));
  }

  /** When an event happened, virtual nanoseconds; 0 for one that is not known. */
  public long timeOf(long event) {
    return step(event).map(Step::time).orElse(0L);
  }

  /** The facts, in order. */
  public List<TraceEntry.Reported> facts() {
    return Collections.unmodifiableList(facts);
  }

  /** How many facts came before those. */
  public long skippedFacts() {
    return skippedFacts.values().stream().mapToLong(count -> count[0]).sum();
  }

  /** How many facts of each kind there were, skipped ones too. */
  public SortedMap<String, Long> factCounts() {
    SortedMap<String, Long> counts = new TreeMap<>();
    skippedFacts.forEach((kind, count) -> counts.merge(kind.getSimpleName(), count[0], Long::sum));
    facts.forEach(fact -> counts.merge(fact.fact().getClass().getSimpleName(), 1L, Long::sum));
    return counts;
  }

  /** The messages that reached nobody. */
  public List<TraceEntry.Lost> lost() {
    return Collections.unmodifiableList(lost);
  }

  /** What changed in the nodes' pictures of themselves, in order. */
  public List<StateChange> changes() {
    return Collections.unmodifiableList(states.changes());
  }

  /** The messages that something held back. */
  public List<Wait> waits() {
    return Collections.unmodifiableList(waits);
  }

  /** The messages that were held back and never handled. */
  public Collection<Wait> unhandled() {
    return Collections.unmodifiableCollection(waiting.values());
  }

  /** The events in which nodes started, in order; none is forgotten. */
  public List<Step> starts() {
    return Collections.unmodifiableList(starts);
  }

  /** The nodes that stopped. */
  public List<Stop> stops() {
    return Collections.unmodifiableList(stops);
  }

  /** The event in which a client began an operation of the history; 0 for one that never began. */
  public long beginning(long operation) {
    return beginnings.getOrDefault(operation, 0L);
  }

  /** The event in which an operation of the history ended; 0 when its time was up. */
  public long ending(long operation) {
    return endings.getOrDefault(operation, 0L);
  }
}
