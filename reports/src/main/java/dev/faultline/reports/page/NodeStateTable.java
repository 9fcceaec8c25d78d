package dev.faultline.reports.page;

import static dev.faultline.reports.page.ColumnWriter.Kind.DELTA;
import static dev.faultline.reports.page.ColumnWriter.Kind.PLAIN;
import static java.util.Objects.requireNonNull;

import dev.faultline.recording.Happening.Step;
import dev.faultline.recording.Recording;
import dev.faultline.recording.StateChange;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Builds the page's table of node states. Just before and just after each event on the page, a
 * field has its true value or is marked as not kept.
 *
 * <p>Whole numbers are stored as differences, which is compact enough to keep them all. A field of
 * another type that has used up its share of the page is kept only at the events with details.
 */
final class NodeStateTable {
  /** The characters of text that one field may take, over all nodes. */
  private static final int MAX_CHARACTERS_PER_FIELD = 200_000;

  /** The difference between two numbers up to this size is exact in JavaScript. */
  private static final long MAX_NUMBER = 1L << 51;

  /** A code is an index into {@code CHANGES} in the page's {@code data.ts}. */
  private enum Change {
    DOWN(0),
    UP(1),
    NOT_KEPT(2),
    TEXT(3),
    INCREASE(4),
    DECREASE(5);

    final int code;

    Change(int code) {
      this.code = code;
    }
  }

  /** A field of one node. */
  private static final class Field {
    /** The last number that was written. */
    long number;

    boolean isMarkedNotKept;

    /** Its latest change, if that has not been written. */
    @Nullable StateChange pending;
  }

  private final NodeIndex nodes;
  private final StringTable names;
  private final int maxCharacters;
  private final ColumnWriter columns = new ColumnWriter(DELTA, PLAIN, PLAIN, PLAIN, PLAIN);
  private final StringTable texts = new StringTable();
  private final Map<NodeId, Map<String, Field>> fields = new HashMap<>();
  private final Set<Field> pending = new LinkedHashSet<>();
  private final Map<String, Long> characters = new HashMap<>();

  /** Builds the table for one of {@code share} runs, which share the page's size budget. */
  NodeStateTable(
      Recording recording,
      PageEventSelector selection,
      NodeIndex nodes,
      StringTable names,
      int share) {
    this.nodes = nodes;
    this.names = names;
    this.maxCharacters = MAX_CHARACTERS_PER_FIELD / share;
    List<StateChange> changes = withStartsAndStops(recording);
    int next = 0;
    long previous = 0;
    for (Step step : recording.steps()) {
      if (!selection.keeps(step)) {
        continue;
      }
      long event = step.event();
      boolean hasDetails = selection.details(event);
      while (next < changes.size() && changes.get(next).event() < event) {
        note(changes.get(next++));
      }
      if (!pending.isEmpty() && (hasDetails || previous < event - 1)) {
        List.copyOf(pending).forEach(field -> write(event - 1, field, hasDetails));
      }
      while (next < changes.size() && changes.get(next).event() == event) {
        Field field = note(changes.get(next++));
        if (field != null) {
          write(event, field, hasDetails);
        }
      }
      previous = event;
    }
  }

  ColumnWriter columns() {
    return columns;
  }

  List<String> texts() {
    return texts.names();
  }

  /**
   * Returns the changes in order. Starts and stops have an empty field name and a {@link Change} as
   * their value, so that a node whose view has no fields is not taken for one that is down.
   */
  private static List<StateChange> withStartsAndStops(Recording recording) {
    List<StateChange> all = new ArrayList<>();
    // The sort is stable, so a stop between events precedes all that the next event changes.
    recording.stops().stream()
        .filter(recording::isBetweenEvents)
        .forEach(at -> all.add(new StateChange(at.event() + 1, at.node(), "", Change.DOWN)));
    recording
        .starts()
        .forEach(at -> all.add(new StateChange(at.event(), at.node(), "", Change.UP)));
    recording.changes().stream().filter(change -> !change.field().isEmpty()).forEach(all::add);
    recording.stops().stream()
        .filter(at -> !recording.isBetweenEvents(at))
        .forEach(at -> all.add(new StateChange(at.event(), at.node(), "", Change.DOWN)));
    all.sort(Comparator.comparingLong(StateChange::event));
    return all;
  }

  /** Writes a start or stop. Any other change becomes pending, and its field is returned. */
  private @Nullable Field note(StateChange change) {
    Map<String, Field> own = fields.computeIfAbsent(change.node(), node -> new HashMap<>());
    if (change.value() instanceof Change startOrStop) {
      for (Field field : own.values()) {
        pending.remove(field);
        field.isMarkedNotKept = false;
      }
      row(change.event(), change, startOrStop, 0);
      return null;
    }
    Field field = own.computeIfAbsent(change.field(), name -> new Field());
    field.pending = change;
    pending.add(field);
    return field;
  }

  /** Writes the pending value of a field, or else marks the field as not kept. */
  private void write(long event, Field field, boolean hasDetails) {
    StateChange change = requireNonNull(field.pending);
    if (change.value() instanceof Number number && isWholeAndSmall(number)) {
      long difference = number.longValue() - field.number;
      field.number = number.longValue();
      row(event, change, difference < 0 ? Change.DECREASE : Change.INCREASE, Math.abs(difference));
    } else if (hasDetails || characters.getOrDefault(change.field(), 0L) < maxCharacters) {
      String text = change.text();
      characters.merge(change.field(), (long) text.length(), Long::sum);
      row(event, change, Change.TEXT, texts.indexOf(EventDetailTables.shortened(text)));
    } else {
      if (!field.isMarkedNotKept) {
        row(event, change, Change.NOT_KEPT, 0);
        field.isMarkedNotKept = true;
      }
      return;
    }
    field.isMarkedNotKept = false;
    pending.remove(field);
  }

  private static boolean isWholeAndSmall(Number number) {
    return (number instanceof Long || number instanceof Integer)
        && Math.abs(number.doubleValue()) < (double) MAX_NUMBER;
  }

  private void row(long event, StateChange change, Change kind, long value) {
    columns.row(event, nodes.of(change.node()), names.indexOf(change.field()), kind.code, value);
  }
}
