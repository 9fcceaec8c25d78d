package dev.faultline.explore.hash;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.values.IgnoredInStateHash;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class StateHasherTest {
  private final StateHasher hasher = new StateHasher();

  private static final class Box {
    private @Nullable Object content;

    Box(@Nullable Object content) {
      this.content = content;
    }

    Box holding(Object other) {
      content = other;
      return this;
    }
  }

  private record Pair(Object first, Object second) {}

  /** It cannot change, but code can tell two of them apart. */
  private static final class Attempt {
    static final Attempt NONE = new Attempt();
    static final Attempt CANCELLED = new Attempt();
  }

  @SuppressWarnings("UnusedVariable") // The hash reads the fields.
  private static class Base {
    static final Object EMPTY = new Object();
    static final Object DELETED = new Object();

    private final transient Object hidden;

    Base(Object hidden) {
      this.hidden = hidden;
    }
  }

  @SuppressWarnings("UnusedVariable") // The hash reads the fields.
  private static final class Derived extends Base {
    @IgnoredInStateHash private final Object ignored;

    Derived(Object hidden, Object ignored) {
      super(hidden);
      this.ignored = ignored;
    }
  }

  @SuppressWarnings("UnusedVariable") // The hash reads the fields.
  private static final class Bounded extends ArrayList<Integer> {
    private final int limit;

    Bounded(int limit, int item) {
      this.limit = limit;
      add(item);
    }
  }

  @SuppressWarnings({"ImmutableEnumChecker", "UnusedVariable"}) // That is what is tested.
  private enum Singleton {
    INSTANCE;

    private int calls;
  }

  /** Each case builds one of two states that code can tell apart. */
  static Stream<Arguments> differentStates() {
    return Stream.of(
        two("captured value", i -> (IntSupplier) () -> i),
        two("captured object", i -> (Supplier<String>) new Box(i)::toString),
        two("lambda", i -> i == 0 ? (IntSupplier) () -> 1 : (IntSupplier) () -> 2),
        two("type of number", i -> i == 0 ? (Object) 1 : (Object) 1L),
        two("sign of zero", i -> i == 0 ? 0.0 : -0.0),
        two("enum", i -> Thread.State.values()[i]),
        two("order of fields", i -> new Pair(i, 1 - i)),
        two("transient inherited field", i -> new Derived(i, 0)),
        two("shared object", i -> sharedOrNot(i, () -> new Box(1))),
        two("shared list", i -> sharedOrNot(i, ArrayList::new)),
        two("shared array", i -> sharedOrNot(i, () -> new int[1])),
        two("shared token", i -> sharedOrNot(i, Object::new)),
        two("shared object without equals", i -> sharedOrNot(i, Attempt::new)),
        two("shared through a record", i -> sharedOrNot(i, () -> new Pair(new Box(1), 1))),
        two("which is shared", i -> oneOfTwo(i, () -> new Box(1), box -> box)),
        two(
            "member of a set",
            i -> oneOfTwo(i, () -> new Box(1), box -> new HashSet<>(List.of(box, 1)))),
        two("constant of its own type", i -> new Box(i == 0 ? Attempt.NONE : Attempt.CANCELLED)),
        two("plain constant", i -> new Base(i == 0 ? Base.EMPTY : Base.DELETED)),
        two("length of a cycle", StateHasherTest::cycle),
        two(
            "nesting",
            i -> i == 0 ? List.of(List.of(1), List.of(2)) : List.of(List.of(1, 2), List.of())),
        two("null", i -> new Box(i == 0 ? null : Optional.empty())),
        two("array", i -> new long[][] {{i}}),
        two("value in a hash map", i -> new HashMap<>(Map.of("a", i, "b", 1 - i))),
        two("order of a linked set", i -> new LinkedHashSet<>(List.of(i, 1 - i))),
        two("order of a linked map", i -> filled(new LinkedHashMap<>(), i, 1 - i)),
        two("linked or sorted", i -> i == 0 ? new LinkedHashSet<>() : new TreeSet<>()),
        two("access order", i -> new LinkedHashMap<>(4, 1, i == 0)),
        two("comparator of a map", i -> new TreeMap<>(order(i))),
        two("comparator of a set", i -> new TreeSet<>(order(i))),
        two("comparator of a queue", i -> new PriorityQueue<>(order(i))),
        two(
            "composed comparator",
            i -> Comparator.<Integer>comparingInt(x -> x * i).thenComparing(x -> x).reversed()),
        two("capacity", i -> new ArrayBlockingQueue<>(i + 1)),
        two("field of a subclass", i -> new Bounded(i, 1)),
        two("content of a subclass", i -> new Bounded(1, i)),
        two("wrapped content", i -> Collections.unmodifiableList(new ArrayList<>(List.of(i)))),
        two("wrapped immutable map", i -> Collections.unmodifiableMap(Map.of(1, i))),
        two(
            "wrapped enum set",
            i -> Collections.unmodifiableSet(EnumSet.of(Thread.State.values()[i]))),
        two(
            "list behind a wrapper",
            i -> oneOfTwo(i, ArrayList::new, Collections::unmodifiableList)),
        two(
            "map behind a set",
            i -> oneOfTwo(i, HashMap<Object, Boolean>::new, Collections::newSetFromMap)),
        two("array behind a list", i -> oneOfTwo(i, () -> new String[1], Arrays::asList)),
        two("array behind a buffer", i -> oneOfTwo(i, () -> new byte[1], ByteBuffer::wrap)),
        two("range of a view", i -> new TreeMap<Integer, Integer>().headMap(i)),
        two("mark of a buffer", i -> ByteBuffer.allocate(2).position(i).mark().position(2)),
        two(
            "flags of a pattern",
            i -> i == 0 ? Pattern.compile("a") : Pattern.compile("a", Pattern.CASE_INSENSITIVE)),
        two("entry", i -> Map.entry(1, i)),
        two("atomic", i -> new AtomicReference<>(new AtomicInteger(i))),
        two("duration", Duration::ofNanos));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("differentStates")
  void tellsStatesApartAndRecognizesCopies(String name, IntFunction<Object> state) {
    long first = hasher.hash(state.apply(0));
    long second = hasher.hash(state.apply(1));
    assertThat(first).isNotEqualTo(second).isEqualTo(hasher.hash(state.apply(0)));
    assertThat(second).isEqualTo(hasher.hash(state.apply(1)));
  }

  static Stream<Arguments> equivalentStates() {
    return Stream.of(
        two("order of a hash map", i -> filled(new HashMap<>(), 16 * i, 16 - 16 * i)),
        two(
            "capacity of a hash set",
            i ->
                filled(new HashMap<>(2 + 100 * i), 1, 16, 33).keySet().stream()
                    .collect(Collectors.toCollection(() -> new HashSet<>(2 + 100 * i)))),
        two("shared record", i -> sharedOrNot(i, () -> new Pair(List.of(1), "a"))),
        two("class of an immutable list", i -> i == 0 ? List.of(1) : Stream.of(1).toList()),
        two("ignored field", i -> new Derived(1, i == 0 ? 1 : new Random(1))),
        two("keys that differ only by identity", i -> tokens()),
        two("keys that refer to their set", i -> members()));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("equivalentStates")
  void ignoresWhatCannotMatter(String name, IntFunction<Object> state) {
    assertThat(IntStream.range(0, 20).mapToLong(i -> hasher.hash(state.apply(i % 2))).distinct())
        .hasSize(1);
  }

  static Stream<Object> unreadable() throws NoSuchFieldException {
    return Stream.of(
        new Random(1),
        List.of(1).iterator(),
        new HashMap<>().keySet(),
        new ArrayList<>(List.of(1)).subList(0, 1),
        new ArrayList<>().reversed(),
        Collections.unmodifiableCollection(new HashMap<>().values()),
        new HashMap<>(Map.of(1, 1)).entrySet().iterator().next(),
        Function.identity().andThen(Function.identity()),
        new ThreadLocal<>(),
        new Exception() {},
        Box.class.getDeclaredField("content"),
        Box.class.getModule(),
        ClassLoader.getSystemClassLoader());
  }

  @ParameterizedTest(name = "{index}")
  @MethodSource("unreadable")
  void namesTheFieldThatItCannotRead(Object content) {
    Supplier<Object> captured = () -> content;
    assertThatThrownBy(() -> hasher.hash(new Pair(1, new Box(List.of(captured)))))
        .isInstanceOf(UnhashableStateException.class)
        .hasMessageStartingWith("the field " + Box.class.getName() + ".content leads to ");
  }

  @Test
  void refusesAnEnumThatCanChange() {
    assertThatThrownBy(() -> hasher.hash(new Box(Singleton.INSTANCE)))
        .hasMessageContaining("Singleton.calls");
  }

  @Test
  void seesAChangeBehindAnImmutableObject() {
    Box box = new Box(1);
    Object state = new Pair(Optional.of(List.of(box)), 1);
    long before = hasher.hash(state);
    box.holding(2);
    assertThat(hasher.hash(state)).isNotEqualTo(before);
  }

  private static Arguments two(String name, IntFunction<Object> state) {
    return Arguments.of(name, state);
  }

  private static Pair sharedOrNot(int i, Supplier<Object> create) {
    Object first = create.get();
    return new Pair(first, i == 0 ? first : create.get());
  }

  private static <T> List<Object> oneOfTwo(int i, Supplier<T> create, Function<T, Object> refer) {
    List<T> both = List.of(create.get(), create.get());
    return List.of(both, refer.apply(both.get(i)));
  }

  private static Box cycle(int extra) {
    Box first = new Box(null);
    return first.holding(extra == 0 ? first : new Box(first));
  }

  private static Comparator<Integer> order(int i) {
    return i == 0 ? Comparator.naturalOrder() : Comparator.reverseOrder();
  }

  private static Map<Integer, Integer> filled(Map<Integer, Integer> map, int... keys) {
    IntStream.of(keys).forEach(key -> map.put(key, key));
    return map;
  }

  private static Map<Object, Integer> tokens() {
    Map<Object, Integer> map = new HashMap<>();
    IntStream.range(0, 4).forEach(value -> map.put(new Object(), value));
    return map;
  }

  private static Set<Box> members() {
    Set<Box> set = new HashSet<>();
    IntStream.range(0, 4).forEach(i -> set.add(new Box(new Pair(set, i))));
    return set;
  }
}
