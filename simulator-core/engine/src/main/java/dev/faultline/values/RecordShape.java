package dev.faultline.values;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.AccessibleObject;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * Cached reflection over the components of a record class, with fast accessors. An {@link Inline}
 * component is replaced by the components of its record.
 */
@API(status = API.Status.STABLE)
public final class RecordShape {
  private static final ClassValue<RecordShape> SHAPES = ClassValues.of(RecordShape::new);

  private static final ClassValue<Optional<Field>> DEFAULTS =
      ClassValues.of(RecordShape::defaultsField);

  private static final List<Class<?>> INTEGRAL =
      List.of(long.class, int.class, short.class, byte.class);

  private final Class<?> type;

  private final long typeKey;
  private final RecordComponent[] components;
  private final String[] keys;
  private final boolean[] integral;
  private final Class<?>[] types;
  private final Constructor<?> constructor;

  /** For each component, the accessors of the inlined records that hold it, and then its own. */
  private final Method[][] accessors;

  /** For each parameter of the constructor, the shape of its record if that is inlined. */
  private final @Nullable RecordShape[] inlined;

  /** Created on demand: method handles generate classes, which takes long in a new JVM. */
  private final @Nullable MethodHandle[] readers;

  private RecordShape(Class<?> type) {
    if (!type.isRecord()) {
      throw new IllegalArgumentException(type.getName() + " is not a record");
    }
    this.type = type;
    typeKey = Hash.of(type.getSimpleName());
    RecordComponent[] declared = type.getRecordComponents();
    constructor = canonicalConstructor(type, declared);
    inlined = new RecordShape[declared.length];
    List<RecordComponent> flattened = new ArrayList<>();
    List<Method[]> paths = new ArrayList<>();
    for (int i = 0; i < declared.length; i++) {
      Method accessor = accessible(declared[i].getAccessor());
      if (declared[i].isAnnotationPresent(Inline.class)) {
        RecordShape inner = inlinedShape(type, declared[i]);
        inlined[i] = inner;
        flattened.addAll(inner.components());
        for (Method[] path : inner.accessors) {
          paths.add(Stream.concat(Stream.of(accessor), Stream.of(path)).toArray(Method[]::new));
        }
      } else {
        flattened.add(declared[i]);
        paths.add(new Method[] {accessor});
      }
    }
    components = flattened.toArray(RecordComponent[]::new);
    accessors = paths.toArray(Method[][]::new);
    readers = new MethodHandle[components.length];
    keys = flattened.stream().map(RecordShape::key).toArray(String[]::new);
    types = flattened.stream().map(RecordComponent::getType).toArray(Class<?>[]::new);
    integral = new boolean[keys.length];
    for (int i = 0; i < keys.length; i++) {
      integral[i] = INTEGRAL.contains(types[i]);
      if (Arrays.asList(keys).indexOf(keys[i]) < i) {
        throw new IllegalArgumentException(
            type.getName() + " has the key " + keys[i] + " twice, counting its @Inline records");
      }
    }
  }

  private static Constructor<?> canonicalConstructor(Class<?> type, RecordComponent[] declared) {
    try {
      // Refuses a record that is not open, such as one of the JDK, even if its members are public.
      MethodHandles.privateLookupIn(type, MethodHandles.lookup());
      return accessible(
          type.getDeclaredConstructor(
              Arrays.stream(declared).map(RecordComponent::getType).toArray(Class<?>[]::new)));
    } catch (ReflectiveOperationException e) {
      throw failed(e);
    }
  }

  private static RecordShape inlinedShape(Class<?> type, RecordComponent component) {
    if (!component.getType().isRecord() || component.getType() == type) {
      throw new IllegalArgumentException(
          type.getName()
              + "."
              + component.getName()
              + ": an @Inline component must be a record of another type");
    }
    return of(component.getType());
  }

  /**
   * Returns the shape of a record class.
   *
   * @throws IllegalArgumentException when the class is not a record
   */
  public static RecordShape of(Class<?> type) {
    return SHAPES.get(type);
  }

  /** Returns the record's constant that is annotated with {@link Defaults}, if any. */
  public static <R> Optional<R> defaults(Class<R> type) {
    Optional<Field> field = DEFAULTS.get(type);
    try {
      return field.isEmpty()
          ? Optional.empty()
          : Optional.ofNullable(type.cast(field.get().get(null)));
    } catch (IllegalAccessException e) {
      throw failed(e);
    }
  }

  private static Optional<Field> defaultsField(Class<?> type) {
    for (Field field : type.getDeclaredFields()) {
      if (field.isAnnotationPresent(Defaults.class)) {
        return Optional.of(accessible(field));
      }
    }
    return Optional.empty();
  }

  /**
   * Returns the {@link Defaults} constant of a component that is a nested configuration record (a
   * section) or an {@code Optional} of one; otherwise empty.
   */
  public Optional<Record> sectionDefaults(int component) {
    Type held =
        types[component] == Optional.class
                && components[component].getGenericType() instanceof ParameterizedType optional
            ? optional.getActualTypeArguments()[0]
            : types[component];
    return held instanceof Class<?> section && section.isRecord()
        ? defaults(section).map(Record.class::cast)
        : Optional.empty();
  }

  /** Reads a nested configuration record (a section); empty if it is absent or not a section. */
  public Optional<Record> section(Object record, int component) {
    Object value = read(record, component);
    return sectionDefaults(component)
        .map(usual ->
            (Record) (value instanceof Optional<?> optional ? optional.orElse(null) : value));
  }

  /** Returns the indexes of the components in which two records differ. */
  public List<Integer> differing(Record one, Record other) {
    return IntStream.range(0, size())
        .filter(i -> !Objects.equals(read(one, i), read(other, i)))
        .boxed()
        .toList();
  }

  /**
   * Applies {@code compare} to a nested configuration record (a section) of {@code present} and to
   * the same section of {@code usual}. If {@code usual} lacks the section, its defaults are used.
   * Returns empty if {@code present} lacks it.
   */
  public <T> Optional<T> inSection(
      Record present, Record usual, int component, BiFunction<Record, Record, T> compare) {
    Optional<Record> defaults = section(usual, component).or(() -> sectionDefaults(component));
    return section(present, component).map(inner -> compare.apply(inner, defaults.orElseThrow()));
  }

  /** Returns the components, in the order of their indexes. */
  public List<RecordComponent> components() {
    return List.of(components);
  }

  /** Returns the number of components. */
  public int size() {
    return readers.length;
  }

  /** Returns a hash of the simple name of the class. */
  public long typeKey() {
    return typeKey;
  }

  /** Returns the name of a component. */
  public String name(int component) {
    return components[component].getName();
  }

  /** Returns the key under which a record component is written in scenario files. */
  public String key(int component) {
    return keys[component];
  }

  /** Returns a component's key in scenario files: its name, unless {@link Spelled} overrides it. */
  public static String key(RecordComponent component) {
    Spelled spelled = component.getAnnotation(Spelled.class);
    return spelled == null ? component.getName() : spelled.value();
  }

  /** Returns whether a component is a long, int, short or byte; see {@link #readLong}. */
  public boolean isIntegral(int component) {
    return integral[component];
  }

  /** Returns the declared type of a component. */
  public Class<?> type(int component) {
    return types[component];
  }

  /** Returns whether a component is declared as a {@code List} of the given element type. */
  public boolean isListOf(Class<?> element, int component) {
    return types[component] == List.class
        && components[component].getGenericType() instanceof ParameterizedType list
        && list.getActualTypeArguments()[0] == element;
  }

  /**
   * Returns a getter that takes the record as {@code Object} and returns {@code long} for an
   * integral component, or {@code Object} for any other.
   */
  public MethodHandle reader(int component) {
    // Threads may race here, and create equivalent handles.
    MethodHandle reader = readers[component];
    if (reader == null) {
      reader = newReader(component);
      readers[component] = reader;
    }
    return reader;
  }

  private MethodHandle newReader(int component) {
    Method[] path = accessors[component];
    MethodHandle reader =
        getter(path[path.length - 1], integral[component] ? long.class : Object.class);
    for (int i = path.length - 2; i >= 0; i--) {
      reader = MethodHandles.filterReturnValue(getter(path[i], Object.class), reader);
    }
    return reader;
  }

  private static MethodHandle getter(Method accessor, Class<?> result) {
    try {
      return MethodHandles.lookup()
          .unreflect(accessor)
          .asType(MethodType.methodType(result, Object.class));
    } catch (IllegalAccessException e) {
      throw failed(e);
    }
  }

  /** Reads an {@linkplain #isIntegral integral} component without boxing it. */
  public long readLong(Object record, int component) {
    try {
      return (long) reader(component).invokeExact(record);
    } catch (Throwable e) {
      throw failed(e);
    }
  }

  /** Reads a component of any type; an integral one is returned as a {@code Long}. */
  public @Nullable Object read(Object record, int component) {
    if (integral[component]) {
      return readLong(record, component);
    }
    try {
      return (Object) reader(component).invokeExact(record);
    } catch (Throwable e) {
      throw failed(e);
    }
  }

  /** Reads a component as the wrapper of its declared type: an {@code int} as {@code Integer}. */
  public @Nullable Object readAsDeclared(Object record, int component) {
    try {
      Object value = record;
      for (Method accessor : accessors[component]) {
        value = accessor.invoke(value);
      }
      return value;
    } catch (InvocationTargetException e) {
      throw failed(e.getTargetException());
    } catch (IllegalAccessException | RuntimeException e) {
      throw failed(e);
    }
  }

  /**
   * Returns a copy of a record with one component replaced.
   *
   * @return empty if the record's constructor rejects the value
   */
  public Optional<Object> with(Object record, int component, Object value) {
    @Nullable Object[] values = new Object[readers.length];
    for (int i = 0; i < values.length; i++) {
      values[i] = i == component ? value : read(record, i);
    }
    try {
      return Optional.of(make(values));
    } catch (RuntimeException refused) {
      return Optional.empty();
    }
  }

  /**
   * Creates a record through its canonical constructor.
   *
   * @param values the components in order, with integral ones as {@code Long}
   * @throws RuntimeException if the constructor rejects the values
   */
  public Object make(@Nullable Object... values) {
    if (values.length != size()) {
      throw new IllegalStateException(
          type.getName() + " has " + size() + " components, got " + values.length);
    }
    return make(values, 0);
  }

  private Object make(@Nullable Object[] values, int first) {
    @Nullable Object[] arguments = new Object[inlined.length];
    int next = first;
    for (int i = 0; i < arguments.length; i++) {
      RecordShape inner = inlined[i];
      arguments[i] =
          inner == null ? narrowed(values[next], types[next - first]) : inner.make(values, next);
      next += inner == null ? 1 : inner.size();
    }
    try {
      return constructor.newInstance(arguments);
    } catch (InvocationTargetException e) {
      if (e.getTargetException() instanceof RuntimeException refused) {
        throw refused;
      }
      if (e.getTargetException() instanceof Error error) {
        throw error;
      }
      throw cannotConstruct(e.getTargetException());
    } catch (ReflectiveOperationException | IllegalArgumentException e) {
      // Callers take an IllegalArgumentException for the record's own refusal.
      throw cannotConstruct(e);
    }
  }

  private IllegalStateException cannotConstruct(Throwable cause) {
    return new IllegalStateException("cannot construct an instance of " + type, cause);
  }

  private static @Nullable Object narrowed(@Nullable Object value, Class<?> type) {
    if (value instanceof Long number) {
      long whole = number;
      if (type == int.class) {
        return (int) whole;
      }
      if (type == short.class) {
        return (short) whole;
      }
      if (type == byte.class) {
        return (byte) whole;
      }
    }
    return value;
  }

  /** Records need not be public. If their module refuses, using the member reports that. */
  private static <T extends AccessibleObject> T accessible(T member) {
    var unused = member.trySetAccessible();
    return member;
  }

  private static IllegalStateException failed(Throwable cause) {
    return new IllegalStateException("cannot access the components of a record", cause);
  }
}
