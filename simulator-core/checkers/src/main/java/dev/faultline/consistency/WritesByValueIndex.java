package dev.faultline.consistency;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Traces the values of one key to the updates that can have produced them. */
final class WritesByValueIndex {
  // Limits on splitting one text into appends, which is exponential if appended texts repeat.
  private static final int MAX_SPLITS = 256;
  private static final int SPARE_STEPS = 4096;

  private final @Nullable Object initial;
  private final Map<Optional<Object>, List<WriteAccess>> writes = new HashMap<>();
  private final Map<Object, List<WriteAccess>> additions = new HashMap<>();
  private final BitSet baseLengths = new BitSet();
  private final Set<Integer> appendLengths = new TreeSet<>();
  private final Map<Optional<Object>, CandidateWrites> cache = new HashMap<>();

  WritesByValueIndex(@Nullable Object initial, List<WriteAccess> updates) {
    this.initial = initial;
    addBaseLength(initial);
    for (WriteAccess update : updates) {
      if (update.access() instanceof Access.Write write) {
        writes
            .computeIfAbsent(Optional.ofNullable(write.value()), value -> new ArrayList<>(1))
            .add(update);
        addBaseLength(write.value());
      } else if (update.access() instanceof Access.Append append) {
        additions.computeIfAbsent(append.text(), text -> new ArrayList<>(1)).add(update);
        appendLengths.add(append.text().length());
      } else if (update.access() instanceof Access.Add add) {
        additions.putIfAbsent(add.element(), List.of(update));
      }
    }
  }

  private void addBaseLength(@Nullable Object value) {
    baseLengths.set(value instanceof String text ? text.length() : 0);
  }

  CandidateWrites trace(Access access) {
    return switch (access) {
      case Access.Read read -> traceValue(read.value());
      case Access.Mismatch mismatch -> traceValue(mismatch.value());
      case Access.ReadSet read -> traceElements(read.elements());
      default -> throw new IllegalArgumentException("expected a read, got " + access);
    };
  }

  private CandidateWrites traceElements(Collection<?> elements) {
    Collection<?> initialElements = initial instanceof Collection<?> given ? given : List.of();
    Set<Object> distinct = new HashSet<>(elements);
    if (distinct.size() < elements.size() || !distinct.containsAll(initialElements)) {
      return CandidateWrites.NONE;
    }
    List<WriteAccess> found = new ArrayList<>(elements.size());
    for (Object element : elements) {
      List<WriteAccess> adds = additions.get(element);
      if (adds != null) {
        found.add(adds.getFirst());
      } else if (!initialElements.contains(element)) {
        return CandidateWrites.NONE;
      }
    }
    found.sort(Comparator.comparingInt(update -> update.event().index()));
    return new CandidateWrites(List.of(new WritesObservedByRead(null, found)), true);
  }

  private CandidateWrites traceValue(@Nullable Object value) {
    return cache.computeIfAbsent(
        Optional.ofNullable(value),
        absent -> {
          List<WritesObservedByRead> found = new ArrayList<>(1);
          addBases(value, List::of, found);
          boolean complete = !(value instanceof String text) || split(text, found);
          found.sort(Comparator.comparingLong(WritesObservedByRead::invoked));
          return new CandidateWrites(found, complete);
        });
  }

  private void addBases(
      @Nullable Object value,
      Supplier<List<WriteAccess>> appends,
      List<WritesObservedByRead> found) {
    if (Objects.equals(value, initial)) {
      found.add(new WritesObservedByRead(null, appends.get()));
    }
    for (WriteAccess write : writes.getOrDefault(Optional.ofNullable(value), List.of())) {
      found.add(new WritesObservedByRead(write, appends.get()));
    }
  }

  /** An append whose text begins at {@code start}, and is followed by {@code depth} others. */
  private record Piece(WriteAccess append, int start, int depth) {}

  /** Splits appends off the end of a text in every way; returns false if it gave up. */
  private boolean split(String text, List<WritesObservedByRead> found) {
    Deque<Piece> pending = new ArrayDeque<>();
    Deque<WriteAccess> suffix = new ArrayDeque<>();
    Set<Integer> used = new HashSet<>();
    long steps = SPARE_STEPS + 4L * text.length() - pushPieces(text, text.length(), 0, pending);
    while (!pending.isEmpty() && steps > 0 && found.size() < MAX_SPLITS) {
      Piece piece = pending.pop();
      while (suffix.size() > piece.depth()) {
        used.remove(suffix.pop().id());
      }
      if (used.add(piece.append().id())) {
        suffix.push(piece.append());
        if (baseLengths.get(piece.start())) {
          addBases(text.substring(0, piece.start()), () -> List.copyOf(suffix), found);
        }
        if (piece.start() == 0) {
          addBases(null, () -> List.copyOf(suffix), found);
        }
        steps -= pushPieces(text, piece.start(), suffix.size(), pending);
      }
    }
    return pending.isEmpty();
  }

  /** Pushes the appends whose text ends at an index, and returns their number. */
  private int pushPieces(String text, int end, int depth, Deque<Piece> pending) {
    int before = pending.size();
    for (int length : appendLengths) {
      if (length <= end) {
        for (WriteAccess append :
            additions.getOrDefault(text.substring(end - length, end), List.of())) {
          pending.push(new Piece(append, end - length, depth));
        }
      }
    }
    return pending.size() - before;
  }
}
