package dev.faultline.reports.story;

import dev.faultline.recording.Happening.Sending;
import dev.faultline.recording.Happening.Step;
import dev.faultline.recording.Recording;
import dev.faultline.stateview.ShapeChange;
import dev.faultline.trace.EventKind;
import dev.faultline.trace.TraceEntry.Reported;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the events of the subjects that a system's state view names, such as transactions. */
final class SubjectIndex {
  /** Only this many events are searched for the messages about one subject. */
  private static final int MAX_SEARCHED = 50_000;

  private final Recording recording;
  private final Set<NodeId> clients;

  // None of these is iterated.
  private final Set<Class<?>> types = new HashSet<>();
  private final Map<Object, NavigableSet<Long>> changes = new HashMap<>();
  private final Map<Long, Set<Object>> byEvent = new HashMap<>();

  SubjectIndex(ExplanationInput account, List<ShapeChange> all) {
    this.recording = account.recording();
    this.clients = account.clients();
    for (ShapeChange change : all) {
      Object subject = change.subject();
      // What a crash removes from a drawing is no step of a subject.
      if (subject != null && recording.step(change.event()).filter(Step::isFault).isEmpty()) {
        types.add(subject.getClass());
        changes.computeIfAbsent(subject, first -> new TreeSet<>()).add(change.event());
        byEvent.computeIfAbsent(change.event(), first -> new LinkedHashSet<>()).add(subject);
      }
    }
  }

  /** Returns the subjects whose shapes an event changed. */
  Set<Object> at(long event) {
    return byEvent.getOrDefault(event, Set.of());
  }

  /** Returns the subject that a fact is about, if the view drew it. */
  Optional<Object> of(Reported fact) {
    return at(fact.event()).stream().filter(subject -> isAbout(fact.fact(), subject)).findFirst();
  }

  /** Returns the subject that a message is about. */
  Optional<Object> in(Object content) {
    List<Object> found = new ArrayList<>();
    ContentWalker.walk(
        content,
        (name, part) -> {
          if (found.isEmpty() && types.contains(part.getClass()) && changes.containsKey(part)) {
            found.add(part);
          }
          return found.isEmpty();
        });
    return found.stream().findFirst();
  }

  /** Returns the events that changed a subject's shape, in order. */
  NavigableSet<Long> changesOf(Object subject) {
    return changes.getOrDefault(subject, Collections.emptyNavigableSet());
  }

  /**
   * Returns the request of a client that changed a subject's shape and caused an event, or else the
   * latest one before it.
   */
  Optional<Step> requestOf(Object subject, long event) {
    NavigableSet<Long> earlier = changesOf(subject).headSet(event, true);
    return Stream.concat(
            CausalChainWalker.of(recording, event).reversed().stream().filter(earlier::contains),
            earlier.descendingSet().stream())
        .flatMap(each -> recording.step(each).stream())
        .filter(this::isRequest)
        .findFirst();
  }

  private boolean isRequest(Step step) {
    NodeId peer = step.peer();
    return step.kind() == EventKind.MESSAGE
        && peer != null
        && clients.contains(peer)
        && !clients.contains(step.node());
  }

  /**
   * Returns a subject's changes from an event on. They end before the first request after {@code
   * open}, since a subject such as a key serves later operations too.
   */
  NavigableSet<Long> changes(Object subject, long from, long open) {
    NavigableSet<Long> events = new TreeSet<>();
    for (long event : changesOf(subject).tailSet(from, true)) {
      if (event > open && recording.step(event).filter(this::isRequest).isPresent()) {
        break;
      }
      events.add(event);
    }
    return events;
  }

  /** Returns those {@link #changes}, and the events between them that send or get the subject. */
  NavigableSet<Long> events(Object subject, long from, long open) {
    NavigableSet<Long> events = changes(subject, from, open);
    long last = events.isEmpty() ? from : events.last();
    LongStream.rangeClosed(from, Math.min(last, from + MAX_SEARCHED))
        .filter(event ->
            recording
                .step(event)
                .filter(step -> receives(step, subject) || sends(event, subject))
                .isPresent())
        .forEach(events::add);
    return events;
  }

  private static boolean receives(Step step, Object subject) {
    return step.kind() == EventKind.MESSAGE && isAbout(step.content(), subject);
  }

  private boolean sends(long event, Object subject) {
    return recording.after(event).stream()
        .anyMatch(each -> each instanceof Sending sent && isAbout(sent.content(), subject));
  }

  /**
   * Returns whether the first value of a subject's type in a message or fact is that subject. Later
   * ones refer to others, such as the oldest open transaction.
   */
  static boolean isAbout(@Nullable Object content, Object subject) {
    List<Object> found = new ArrayList<>(1);
    ContentWalker.walk(
        content,
        (name, part) -> {
          if (found.isEmpty() && part.getClass() == subject.getClass()) {
            found.add(part);
          }
          return found.isEmpty();
        });
    return found.contains(subject);
  }
}
