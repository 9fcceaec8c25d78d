package dev.faultline.service;

import dev.faultline.check.Model;
import dev.faultline.consistency.Access;
import dev.faultline.consistency.ReadWriteModel;
import dev.faultline.service.KvOperation.Append;
import dev.faultline.service.KvOperation.CompareAndSet;
import dev.faultline.service.KvOperation.Get;
import dev.faultline.service.KvOperation.Put;
import dev.faultline.service.KvResult.Found;
import dev.faultline.service.KvResult.Swapped;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The sequential model of a key-value store; the state is one key's value, or empty if absent. */
public final class KvModel
    implements Model<Optional<String>, KvOperation, KvResult>,
        ReadWriteModel<Optional<String>, KvOperation, KvResult> {
  private final Optional<String> initial;

  /** Creates a model in which every key starts without a value. */
  public KvModel() {
    this(Optional.empty());
  }

  /** Creates a model in which every key starts with this value. */
  public KvModel(Optional<String> initial) {
    this.initial = initial;
  }

  @Override
  public Optional<String> initial() {
    return initial;
  }

  @Override
  public Optional<Optional<String>> step(
      Optional<String> state, KvOperation operation, KvResult result) {
    boolean possible =
        switch (operation) {
          case Get get -> result.equals(new Found(state));
          case Put put -> result instanceof KvResult.Written;
          case Append append -> result instanceof KvResult.Written;
          case CompareAndSet cas -> result.equals(new Swapped(matches(state, cas)));
        };
    return possible ? Optional.of(stepUnseen(state, operation)) : Optional.empty();
  }

  @Override
  public Optional<String> stepUnseen(Optional<String> state, KvOperation operation) {
    return switch (operation) {
      case Get get -> state;
      case Put put -> Optional.of(put.value());
      case Append append -> Optional.of(state.orElse("") + append.value());
      case CompareAndSet cas -> matches(state, cas) ? Optional.of(cas.value()) : state;
    };
  }

  @Override
  public Object partition(KvOperation operation) {
    return operation.key();
  }

  @Override
  public Optional<Optional<String>> needs(KvOperation operation, KvResult result) {
    return switch (result) {
      case Found(Optional<String> value) -> Optional.of(value);
      case Swapped(boolean matched) when matched && operation instanceof CompareAndSet cas ->
          Optional.of(Optional.of(cas.expected()));
      case Swapped swapped -> Optional.empty();
      case KvResult.Written written -> Optional.empty();
    };
  }

  @Override
  public Effect<Optional<String>> effect(KvOperation operation, Optional<KvResult> result) {
    return switch (operation) {
      case Get get -> new Effect.Nothing<>();
      case Put put -> new Effect.Leaves<>(Optional.of(put.value()));
      case Append append ->
          new Effect.Varies<>(
              state -> state.isPresent() && state.get().endsWith(append.value()),
              state -> withoutSuffix(state, append.value()));
      case CompareAndSet cas ->
          result.isEmpty()
              ? new Effect.MayLeave<>(
                  Optional.of(cas.value()), Optional.of(Optional.of(cas.expected())))
              : matched(result.get())
                  ? new Effect.Leaves<>(Optional.of(cas.value()))
                  : new Effect.Nothing<>();
    };
  }

  /** Returns the value before an append; empty if it may have been either absent or "". */
  private static Optional<Optional<String>> withoutSuffix(Optional<String> state, String end) {
    int length = state.orElse("").length() - end.length();
    return length > 0
        ? Optional.of(Optional.of(state.orElse("").substring(0, length)))
        : Optional.empty();
  }

  @Override
  public boolean alwaysChanges(KvOperation operation) {
    return operation instanceof Append append && !append.value().isEmpty();
  }

  /** If a value is only the appended text, the key was either absent or empty before. */
  @Override
  public List<Optional<String>> origins(KvOperation operation, Optional<String> left) {
    return operation instanceof Append append && left.equals(Optional.of(append.value()))
        ? List.of(Optional.empty(), Optional.of(""))
        : List.of();
  }

  /** The appends that may have produced a value are those whose text is a suffix of it. */
  @Override
  public Function<Optional<String>, List<Integer>> authors(List<KvOperation> varying) {
    Map<String, List<Integer>> byText = new HashMap<>();
    NavigableSet<Integer> lengths = new TreeSet<>();
    for (int i = 0; i < varying.size(); i++) {
      if (varying.get(i) instanceof Append append) {
        byText.computeIfAbsent(append.value(), text -> new ArrayList<>()).add(i);
        lengths.add(append.value().length());
      }
    }
    return state -> state.map(text -> endings(text, byText, lengths)).orElse(List.of());
  }

  private static List<Integer> endings(
      String text, Map<String, List<Integer>> byText, NavigableSet<Integer> lengths) {
    List<Integer> found = new ArrayList<>();
    for (int length : lengths.headSet(text.length(), true)) {
      found.addAll(byText.getOrDefault(text.substring(text.length() - length), List.of()));
    }
    found.sort(null);
    return found;
  }

  /**
   * Returns a test for values that were never observed: no get returned them and no compare-and-set
   * expected them. A prefix of an observed value is excluded, because appends could complete it.
   */
  @Override
  public Predicate<Optional<String>> indistinct(List<Seen<KvOperation, KvResult>> history) {
    Set<String> asked = new HashSet<>();
    boolean appends = false;
    for (Seen<KvOperation, KvResult> seen : history) {
      appends |= seen.operation() instanceof Append;
      if (seen.operation() instanceof CompareAndSet cas) {
        asked.add(cas.expected());
      } else if (seen.result().orElse(null) instanceof Found(Optional<String> value)) {
        value.ifPresent(asked::add);
      }
    }
    if (!appends) {
      return state -> state.isPresent() && !asked.contains(state.get());
    }
    NavigableSet<String> sorted = new TreeSet<>(asked);
    return state -> state.isPresent() && !isPrefixOfAny(sorted, state.get());
  }

  private static boolean isPrefixOfAny(NavigableSet<String> texts, String start) {
    String next = texts.ceiling(start);
    return next != null && next.startsWith(start);
  }

  /** Counts one byte per character, because appends create new strings. */
  @Override
  public long words(Optional<String> state) {
    return 1L + state.orElse("").length() / Long.BYTES;
  }

  @Override
  public @Nullable Object initialValue(Object key) {
    return initial.orElse(null);
  }

  @Override
  public List<Access> accesses(KvOperation operation, Optional<KvResult> result) {
    return switch (operation) {
      case Get get ->
          result.orElse(null) instanceof Found(Optional<String> value)
              ? List.of(new Access.Read(get.key(), value.orElse(null)))
              : List.of();
      case Put put -> List.of(new Access.Write(put.key(), put.value()));
      case Append append -> List.of(new Access.Append(append.key(), append.value()));
      case CompareAndSet cas ->
          Access.compareAndSet(
              cas.key(), cas.expected(), cas.value(), result.map(KvModel::matched).orElse(true));
    };
  }

  @Override
  public String describe(KvOperation operation, Optional<KvResult> result) {
    return switch (operation) {
      case Get get ->
          result.orElse(null) instanceof Found(Optional<String> value)
              ? "got " + get.key() + ValueFormat.value(value)
              : "asked for " + get.key();
      case Put put -> "put " + put.key() + ValueFormat.value(put.value());
      case Append append ->
          "appended " + ValueFormat.shorten(append.value()) + " to " + append.key();
      case CompareAndSet cas ->
          ValueFormat.compareAndSet(
              cas.key(), cas.expected(), cas.value(), result.map(KvModel::matched));
    };
  }

  @Override
  public String describeBriefly(KvOperation operation, Optional<KvResult> result) {
    return result.orElse(null) instanceof Found(Optional<String> value) && value.isEmpty()
        ? "got nothing for " + operation.key()
        : describe(operation, result);
  }

  private static boolean matched(KvResult result) {
    return result instanceof Swapped(boolean matched) && matched;
  }

  private static boolean matches(Optional<String> state, CompareAndSet cas) {
    return state.isPresent() && state.get().equals(cas.expected());
  }
}
