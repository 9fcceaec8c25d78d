package dev.faultline.histories;

import static java.util.Objects.requireNonNull;

import dev.faultline.histories.syntax.ParsedValueHelpers;
import dev.faultline.history.Counted;
import dev.faultline.values.AsText;
import dev.faultline.values.ClassValues;
import dev.faultline.values.NodeId;
import dev.faultline.values.RecordShape;
import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.WildcardType;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Rebuilds the records that a run wrote to {@code history.jsonl}, from their declared types. */
final class RecordDecoder {
  private static final double NANOS_PER_MILLI = 1e6;
  private static final ClassValue<List<Variant>> VARIANTS =
      ClassValues.of(sealed -> Variant.allOf(sealed).distinct().toList());

  private RecordDecoder() {}

  /** Decodes a request, whose fields stand among the other fields of its line. */
  static Record request(Class<? extends Record> type, Map<?, ?> line) {
    RecordShape shape = RecordShape.of(type);
    return type.cast(construct(shape, shape::key, line));
  }

  /** Decodes a result; {@code answer} distinguishes records that have the same fields. */
  static Object result(Type type, @Nullable Object value, @Nullable Object answer) {
    return type instanceof Class<?> sealed && sealed.isInterface() && sealed.isSealed()
        ? alternative(sealed, value, answer)
        : decode(type, value, "result");
  }

  private static Object decode(Type type, @Nullable Object value, String name) {
    return switch (type) {
      case ParameterizedType generic -> container(generic, value, name);
      case WildcardType wildcard -> decode(wildcard.getUpperBounds()[0], value, name);
      case Class<?> named when named.isEnum() -> constant(named, value, name);
      case Class<?> text when text.isAnnotationPresent(AsText.class) ->
          parse(text, ParsedValueHelpers.string(value, name));
      case Class<?> record when record.isRecord() -> {
        RecordShape shape = RecordShape.of(record);
        yield construct(shape, shape::name, ParsedValueHelpers.map(value, "an object as " + name));
      }
      case Class<?> sealed when sealed.isSealed() -> alternative(sealed, value, null);
      default -> simple(type, value, name);
    };
  }

  private static Object construct(RecordShape shape, IntFunction<String> names, Map<?, ?> fields) {
    @Nullable Object[] values = new Object[shape.size()];
    for (int i = 0; i < values.length; i++) {
      String name = names.apply(i);
      values[i] =
          decode(
              shape.components().get(i).getGenericType(),
              ParsedValueHelpers.field(fields, name),
              name);
    }
    return shape.make(values);
  }

  /** The file does not name the record, so its fields have to identify it. */
  private static Object alternative(
      Class<?> sealed, @Nullable Object value, @Nullable Object answer) {
    List<Variant> variants = VARIANTS.get(sealed);
    List<Object> matches = new ArrayList<>();
    for (Variant variant : variants) {
      if (value instanceof Map<?, ?> fields && variant.fields().equals(fields.keySet())) {
        matches.add(decode(variant.type(), value, "result"));
      }
    }
    if (matches.size() > 1 && answer != null) {
      matches.removeIf(
          match -> match instanceof Counted counted && !answer.equals(counted.countedAs()));
    }
    if (matches.size() != 1) {
      throw ParsedValueHelpers.expected(
          "the fields of exactly one of "
              + variants.stream()
                  .map(variant -> variant.type().getSimpleName() + variant.fields())
                  .collect(Collectors.joining(", ")),
          value);
    }
    return matches.getFirst();
  }

  private static Object container(ParameterizedType type, @Nullable Object value, String name) {
    Type raw = type.getRawType();
    Type[] arguments = type.getActualTypeArguments();
    if (raw.equals(Optional.class)) {
      return Optional.ofNullable(value).map(present -> decode(arguments[0], present, name));
    }
    if (Map.class.isAssignableFrom((Class<?>) raw)) {
      Map<Object, Object> map =
          raw.equals(SortedMap.class) ? new TreeMap<>() : new LinkedHashMap<>();
      ParsedValueHelpers.map(value, "an object as " + name)
          .forEach((key, item) ->
              map.put(
                  mapKey(arguments[0], String.valueOf(key), name),
                  decode(arguments[1], item, name)));
      return map;
    }
    if (!Collection.class.isAssignableFrom((Class<?>) raw)) {
      throw unsupported(type, name);
    }
    List<Object> items =
        ParsedValueHelpers.list(value, "an array as " + name).stream()
            .map(item -> decode(arguments[0], item, name))
            .toList();
    if (raw.equals(SortedSet.class)) {
      return new TreeSet<>(items);
    }
    return raw.equals(Set.class) ? new LinkedHashSet<>(items) : items;
  }

  private static Object mapKey(Type type, String key, String name) {
    return decode(
        type,
        type.equals(Long.class) || type.equals(Integer.class) ? Long.valueOf(key) : key,
        name);
  }

  private static Object simple(Type type, @Nullable Object value, String name) {
    return switch (type.getTypeName()) {
      case "java.lang.Object" -> ParsedValueHelpers.scalar(value, name);
      case "java.lang.String" -> ParsedValueHelpers.string(value, name);
      case "long", "java.lang.Long" -> ParsedValueHelpers.integer(value, name);
      case "int", "java.lang.Integer" -> Math.toIntExact(ParsedValueHelpers.integer(value, name));
      case "double", "java.lang.Double" -> as(Number.class, value, name).doubleValue();
      case "boolean", "java.lang.Boolean" -> as(Boolean.class, value, name);
      case "java.time.Duration" ->
          Duration.ofNanos(
              Math.round(as(Number.class, value, name).doubleValue() * NANOS_PER_MILLI));
      case "dev.faultline.values.NodeId" -> NodeId.parse(ParsedValueHelpers.string(value, name));
      default -> throw unsupported(type, name);
    };
  }

  private static <T> T as(Class<T> type, @Nullable Object value, String name) {
    if (value == null || !type.isInstance(value)) {
      throw ParsedValueHelpers.expected(
          "a " + type.getSimpleName().toLowerCase(Locale.ROOT) + " as " + name, value);
    }
    return type.cast(value);
  }

  private static Object constant(Class<?> type, @Nullable Object value, String name) {
    Object[] constants = requireNonNull(type.getEnumConstants());
    List<String> words = Stream.of(constants).map(Object::toString).toList();
    int index = words.indexOf(ParsedValueHelpers.string(value, name));
    if (index < 0) {
      throw ParsedValueHelpers.unknown(name, value, words);
    }
    return constants[index];
  }

  private static Object parse(Class<?> type, String text) {
    try {
      Method parse = type.getDeclaredMethod("parse", String.class);
      parse.setAccessible(true);
      return requireNonNull(parse.invoke(null, text));
    } catch (ReflectiveOperationException e) {
      throw ParsedValueHelpers.expected(
          requireNonNull(type.getAnnotation(AsText.class)).what(), text);
    }
  }

  private static IllegalArgumentException unsupported(Type type, String name) {
    return new IllegalArgumentException(
        "cannot read "
            + name
            + " as a "
            + type.getTypeName()
            + "; use records, sealed interfaces, enums, collections, strings and numbers");
  }

  /** A record that implements a sealed interface. */
  private record Variant(Class<?> type, Set<String> fields) {
    static Stream<Variant> allOf(Class<?> type) {
      if (!type.isRecord()) {
        return Stream.ofNullable(type.getPermittedSubclasses())
            .flatMap(Arrays::stream)
            .flatMap(Variant::allOf);
      }
      RecordShape shape = RecordShape.of(type);
      return Stream.of(
          new Variant(
              type,
              new LinkedHashSet<>(
                  IntStream.range(0, shape.size()).mapToObj(shape::name).toList())));
    }
  }
}
