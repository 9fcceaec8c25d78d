package dev.faultline.scenario.form;

import dev.faultline.network.BurstLoss;
import dev.faultline.random.Distribution;
import dev.faultline.scenario.tree.Tree;
import dev.faultline.values.AsText;
import dev.faultline.values.Capacity;
import dev.faultline.values.Drift;
import dev.faultline.values.DurationRange;
import dev.faultline.values.Durations;
import dev.faultline.values.KeyedByReference;
import dev.faultline.values.NodeId;
import dev.faultline.values.Rate;
import dev.faultline.values.RecordShape;
import dev.faultline.values.Share;
import dev.faultline.values.Shorthand;
import dev.faultline.workload.Arrivals;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.function.Function;
import java.util.regex.Pattern;

/** The codecs for the types that scenarios and configurations consist of. */
public final class Codecs {
  private static final String A_DURATION = "[0-9]*\\.?[0-9]+ *(ns|us|µs|ms|s|m|h|d)";
  private static final String A_NUMBER = "[+]?[0-9]*\\.?[0-9]+([eE][+-]?[0-9]+)?";

  static final String A_RATE = "^" + A_NUMBER + " */ *(s|m|min|h)$";

  public static final Codec<String> TEXT = new AnyTextCodec();

  public static final Codec<Boolean> BOOLEAN = new BooleanCodec(List.of(true, false));

  /** A flag that is either {@code true} or omitted. */
  public static final Codec<Boolean> TRUE = new BooleanCodec(List.of(true));

  public static final Codec<Duration> DURATION =
      new TextCodec<>(
          "a duration with a unit such as 150ms, 2s or 1m",
          "^" + A_DURATION + "$",
          text -> Durations.parse(notNegative(text)),
          Durations::format);

  /** A duration above 0s. */
  public static final Codec<Duration> LENGTH = DURATION.as(Codecs::positive, length -> length);

  /** A duration that may be negative. */
  public static final Codec<Duration> SHIFT =
      new TextCodec<>(
          "a duration with a unit such as 2s or -150ms",
          "^[+-]?" + A_DURATION + "$",
          Codecs::parseShift,
          Durations::format);

  public static final Codec<DurationRange> RANGE =
      new TextCodec<>(
          "a duration such as 50ms, or a range such as 150ms..300ms",
          "^" + A_DURATION + " *(\\.\\. *" + A_DURATION + ")?$",
          text -> DurationRange.parse(notNegative(text)),
          DurationRange::toString);

  public static final Codec<Share> SHARE = new PercentageCodec();

  public static final Codec<Rate> RATE =
      new TextCodec<>("a rate such as 200/s, 3/m or 1/h", A_RATE, Rate::parse, Rate::toString);

  public static final Codec<Drift> DRIFT =
      new TextCodec<>(
          "a drift such as 200ppm, 50ppb or 10%",
          "^[+-]?[0-9]*\\.?[0-9]+ *(ppb|ppm|%)$", Drift::parse, Drift::toString);

  public static final Codec<Long> SEED = new SeedCodec();

  /** A slowdown factor: {@code 20x}. */
  public static final Codec<Double> FACTOR =
      new TextCodec<>(
          "a factor such as 20x",
          "^[0-9]*\\.?[0-9]+ *x$",
          Codecs::parseFactor,
          Codecs::printFactor);

  private static final Map<Class<?>, Codec<?>> SIMPLE =
      Map.ofEntries(
          Map.entry(String.class, TEXT),
          Map.entry(boolean.class, BOOLEAN),
          Map.entry(Boolean.class, BOOLEAN),
          Map.entry(int.class, count(Integer.MIN_VALUE, Integer.MAX_VALUE)),
          Map.entry(Integer.class, count(Integer.MIN_VALUE, Integer.MAX_VALUE)),
          Map.entry(long.class, whole(Long.MIN_VALUE, Long.MAX_VALUE)),
          Map.entry(Long.class, whole(Long.MIN_VALUE, Long.MAX_VALUE)),
          Map.entry(double.class, new NumberCodec()),
          Map.entry(Double.class, new NumberCodec()),
          Map.entry(Duration.class, DURATION),
          Map.entry(DurationRange.class, RANGE),
          Map.entry(Share.class, SHARE),
          Map.entry(Rate.class, RATE),
          Map.entry(Capacity.class, capacity(0, Integer.MAX_VALUE)),
          Map.entry(Drift.class, DRIFT));

  private final Path folder;
  private final Codec<Distribution> distribution;
  private final ScenarioNodes roster;

  /** Creates the codecs for one scenario, whose data files are relative to {@code folder}. */
  public Codecs(Path folder, ScenarioNodes roster) {

    this.folder = folder;
    this.distribution = DistributionCodec.of(folder, this);
    this.roster = roster;
  }

  public Codecs with(ScenarioNodes others) {
    return new Codecs(folder, others);
  }

  public Codec<Distribution> distribution() {
    return distribution;
  }

  public Codec<NodeId> server() {
    return oneServer();
  }

  private NodeCodec oneServer() {
    return new NodeCodec(roster.servers(), List.of());
  }

  public Codec<NodeId> client() {
    return new NodeCodec(List.of(), roster.clients());
  }

  public Codec<NodeId> node() {
    return oneNode();
  }

  private NodeCodec oneNode() {
    return new NodeCodec(roster.servers(), roster.clients(), roster.familyNames());
  }

  /** Returns the codec for a node, a range such as {@code c1..c30}, a group, or a list of these. */
  public Codec<List<NodeId>> nodes() {
    return nodeList(nodeRange());
  }

  private static Codec<List<NodeId>> nodeList(Codec<List<NodeId>> range) {
    return new LazyCodec<>(() -> oneOrMany(range, range.what() + ", or a list of some"))
        .as(
            ranges -> ranges.stream().flatMap(List::stream).toList(),
            nodes -> nodes.stream().map(List::of).toList());
  }

  /** Returns the codec for an entry of a node list: a name, a range or a group. */
  public Codec<List<NodeId>> nodeRange() {
    return new NodeRangeCodec(oneNode(), roster.groupsAndClients(), roster);
  }

  /** Returns the codec for the name of a server group, or {@code clients}. */
  public Codec<String> group() {
    return new ServerGroupCodec(roster);
  }

  Path folder() {
    return folder;
  }

  public ScenarioNodes roster() {
    return roster;
  }

  /**
   * Returns the codec for text that matches a regular expression, valid in JavaScript and Python
   * too.
   */
  public static Codec<String> pattern(String what, String pattern) {
    return pattern(what, pattern, pattern);
  }

  /**
   * Like {@link #pattern(String, String)}, with a portable pattern for the schema that accepts at
   * least as much.
   */
  public static Codec<String> pattern(String what, String pattern, String schemaPattern) {
    return new PatternCodec(what, Pattern.compile(pattern), schemaPattern);
  }

  /** Returns the codec for a type with its own text format; see {@link TextCodec}. */
  public static <T> Codec<T> text(
      String what, String pattern, Function<String, T> parse, Function<T, String> print) {
    return new TextCodec<>(what, pattern, parse, print);
  }

  /** Returns the codec for a non-empty list. */
  public static <T> Codec<List<T>> list(Codec<T> item, String what) {
    return new ListCodec<>(item, what, 1);
  }

  /** Returns the codec for one value or a non-empty list of values. */
  static <T> Codec<List<T>> oneOrMany(Codec<T> item, String what) {
    return oneOr(list(item, what), item, what);
  }

  /** Returns the codec for one value or a list of values, which may be empty. */
  static <T> Codec<List<T>> anyNumberOf(Codec<T> item) {
    String what = item.what() + ", or a list of some";
    return oneOr(listOrNone(item, what), item, what);
  }

  private static <T> Codec<List<T>> oneOr(Codec<List<T>> list, Codec<T> item, String what) {
    return new UnionCodec<>(
        what,
        item.as(List::of, List::getFirst),
        list,
        value -> !(value.tree() instanceof Tree.Sequence),
        values -> values.size() == 1);
  }

  public static <T> Codec<List<T>> listOrNone(Codec<T> item, String what) {
    return new ListCodec<>(item, what, 0);
  }

  /** Returns the codec for a {@code long} within inclusive bounds. */
  public static Codec<Long> whole(long least, long most) {
    return new IntegerCodec(least, most);
  }

  /** Returns the codec for an {@code int} within inclusive bounds. */
  public static Codec<Integer> count(int least, int most) {
    return whole(least, most).as(Math::toIntExact, Integer::longValue);
  }

  /** Returns the codec for an integer within inclusive bounds, or {@code unlimited}. */
  public static Codec<Capacity> capacity(int least, int most) {
    return new IntOrUnlimitedCodec(least, most);
  }

  /** Returns the codec for a record: a mapping with a key for each component. */
  public <R extends Record> RecordCodec<R> record(Class<R> type) {
    return new RecordCodec<>(type, null, this);
  }

  /** Returns the codec for a record whose omitted keys take their values from {@code defaults}. */
  @SuppressWarnings("unchecked") // The class of an R is a Class<R> here.
  public <R extends Record> RecordCodec<R> record(R defaults) {
    return new RecordCodec<>((Class<R>) defaults.getClass(), defaults, this);
  }

  /** Returns the codec for a type, or throws {@link IllegalStateException} if it has none. */
  Codec<?> of(Type type) {
    return switch (type) {
      case ParameterizedType list when list.getRawType() == List.class ->
          new ListCodec<>(of(list.getActualTypeArguments()[0]), "a list", 0);
      case ParameterizedType map
          when map.getRawType() == SortedMap.class
              && map.getActualTypeArguments()[0] == NodeId.class ->
          new PerNodeValueCodec<>(roster.servers(), of(map.getActualTypeArguments()[1]));
      case ParameterizedType map
          when map.getRawType() == SortedMap.class
              && map.getActualTypeArguments()[0] == String.class ->
          new NamedValuesCodec<>(
              of(map.getActualTypeArguments()[1]),
              map.getActualTypeArguments()[1] instanceof Class<?> entry
                  && entry.isAnnotationPresent(KeyedByReference.class));
      case Class<?> simple -> of(simple);
      default ->
          throw new IllegalStateException("scenarios cannot represent values of the type " + type);
    };
  }

  @SuppressWarnings({
    "unchecked",
    "rawtypes"
  }) // The compiler cannot narrow a Class after isEnum or isRecord.
  private Codec<?> of(Class<?> type) {
    if (type == NodeId.class) {
      return node();
    }
    if (type == Path.class) {
      return new PathCodec(folder);
    }
    if (type == Distribution.class) {
      return distribution;
    }
    if (type == Arrivals.class) {
      return ArrivalProcessCodec.of(folder, this);
    }
    if (type == BurstLoss.class) {
      return record(BurstSection.class).as(BurstSection::burst, BurstSection::of);
    }
    AsText text = type.getAnnotation(AsText.class);
    if (text != null) {
      return TextFormatCodecFactory.of(type, text);
    }
    if (type.isEnum()) {
      return EnumCodec.of((Class) type);
    }
    if (type.isSealed()) {
      return SealedTypeCodec.of(type, this);
    }
    Codec<?> simple = SIMPLE.get(type);
    if (simple == null && !type.isRecord()) {
      throw new IllegalStateException("scenarios cannot represent values of the type " + type);
    }
    if (simple != null) {
      return simple;
    }
    Shorthand shorthand = type.getAnnotation(Shorthand.class);
    RecordCodec<?> keys = section((Class) type);
    return shorthand == null ? keys : new ShorthandCodec<>(keys, shorthand.value());
  }

  private <R extends Record> RecordCodec<R> section(Class<R> type) {
    return RecordShape.defaults(type).map(this::record).orElseGet(() -> record(type));
  }

  private static String notNegative(String text) {
    if (text.startsWith("-")) {
      throw new IllegalArgumentException("a duration must not be negative, got '" + text + "'");
    }
    return text;
  }

  private static Duration positive(Duration length) {
    if (length.isZero()) {
      throw new IllegalArgumentException("expected a duration above 0s, got 0s");
    }
    return length;
  }

  private static Duration parseShift(String text) {
    String shift = text.strip();
    return shift.startsWith("-")
        ? Durations.parse(shift.substring(1)).negated()
        : Durations.parse(shift.startsWith("+") ? shift.substring(1) : shift);
  }

  private static double parseFactor(String text) {
    String factor = text.strip();
    if (!factor.matches("[0-9]{0,9}\\.?[0-9]{1,9} *x")) {
      throw new IllegalArgumentException("expected a factor such as 20x, got '" + text + "'");
    }
    return Double.parseDouble(factor.substring(0, factor.length() - 1).strip());
  }

  private static String printFactor(double factor) {
    return BigDecimal.valueOf(factor).stripTrailingZeros().toPlainString() + "x";
  }
}
