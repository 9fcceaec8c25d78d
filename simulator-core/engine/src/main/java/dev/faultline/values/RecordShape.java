package dev.faultline.values;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.invoke.VarHandle;
import java.lang.reflect.Field;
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
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * Cached reflection over the components of a record class, with fast accessors. An {@link Inline}
 * component is replaced by the components of its record.
 */
@API(status = API.Status.STABLE)
public final class RecordShape {
  private static final ClassValue<RecordShape> SHAPES = ClassValues.of(RecordShape::new);

  private static final ClassValue<Optional<VarHandle>> DEFAULTS =
      ClassValues.of(RecordShape::defaultsField);

  private static final List<Class<?>> INTEGRAL =
      List.of(long.class, int.class, short.class, byte.class);

  private final Class<?> type;

  private final long typeKey;
  private final RecordComponent[] components;
  private final String[] keys;
  private final boolean[] integral;
  private final MethodHandle[] readers;
  private final Class<?>[] types;

  private final MethodHandle constructor;

  private RecordShape(Class<?> type) {
    if (!type.isRecord()) {
      throw new IllegalArgumentException(type.getName() + " is not a record");
    }
    this.type = type;
    typeKey = Hash.of(type.getSimpleName());
    List<RecordComponent> flattened = new ArrayList<>();
    List<MethodHandle> getters = new ArrayList<>();
    try {
      constructor = flatten(flattened, getters);
    } catch (ReflectiveOperationException e) {
      throw failed(e);
    }
    components = flattened.toArray(RecordComponent[]::new);
    readers = getters.toArray(MethodHandle[]::new);
    keys = flattened.stream().map(RecordShape::key).toArray(String[]::new);
    types = constructor.type().parameterArray();
    integral = new boolean[keys.length];
    for (int i = 0; i < keys.length; i++) {
      integral[i] = INTEGRAL.contains(types[i]);
      if (Arrays.asList(keys).indexOf(keys[i]) < i) {
        throw new IllegalArgumentException(
            type.getName() + " has the key " + keys[i] + " twice, counting its @Inline records");
      }
    }
  }

  /** Collects the components and their getters, and returns a constructor that takes them all. */
  private MethodHandle flatten(List<RecordComponent> flattened, List<MethodHandle> getters)
      throws ReflectiveOperationException {
    MethodHandles.Lookup lookup = privateLookup(type);
    RecordComponent[] declared = type.getRecordComponents();
    Class<?>[] parameters =
        Arrays.stream(declared).map(RecordComponent::getType).toArray(Class<?>[]::new);
    MethodHandle make = lookup.findConstructor(type, MethodType.methodType(void.class, parameters));
    for (RecordComponent component : declared) {
      Class<?> result = INTEGRAL.contains(component.getType()) ? long.class : Object.class;
      MethodHandle getter =
          lookup
              .unreflect(component.getAccessor())
              .asType(MethodType.methodType(result, Object.class));
      if (component.isAnnotationPresent(Inline.class)) {
        if (!component.getType().isRecord() || component.getType() == type) {
          throw new IllegalArgumentException(
              type.getName()
                  + "."
                  + component.getName()
                  + ": an @Inline component must be a record of another type");
        }
        RecordShape inner = of(component.getType());
        make = MethodHandles.collectArguments(make, flattened.size(), inner.constructor);
        flattened.addAll(inner.components());
        for (MethodHandle reader : inner.readers) {
          getters.add(MethodHandles.filterReturnValue(getter, reader));
        }
      } else {
        flattened.add(component);
        getters.add(getter);
      }
    }
    return make;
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
    return DEFAULTS.get(type).map(field -> type.cast(field.get()));
  }

  private static Optional<VarHandle> defaultsField(Class<?> type) {
    for (Field field : type.getDeclaredFields()) {
      if (field.isAnnotationPresent(Defaults.class)) {
        try {
          return Optional.of(privateLookup(type).unreflectVarHandle(field));
        } catch (IllegalAccessException e) {
          throw failed(e);
        }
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
    return readers[component];
  }

  /** Reads an {@linkplain #isIntegral integral} component without boxing it. */
  public long readLong(Object record, int component) {
    try {
      return (long) readers[component].invokeExact(record);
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
      return (Object) readers[component].invokeExact(record);
    } catch (Throwable e) {
      throw failed(e);
    }
  }

  /** Reads a component as the wrapper of its declared type: an {@code int} as {@code Integer}. */
  public @Nullable Object readAsDeclared(Object record, int component) {
    return narrowed(read(record, component), types[component]);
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
    @Nullable Object[] narrow = new Object[values.length];
    for (int i = 0; i < narrow.length; i++) {
      narrow[i] = narrowed(values[i], types[i]);
    }
    try {
      return constructor.invokeWithArguments(narrow);
    } catch (RuntimeException | Error e) {
      throw e;
    } catch (Throwable e) {
      throw new IllegalStateException("cannot construct an instance of " + type, e);
    }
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

  /** Returns a lookup with private access, because records need not be public. */
  private static MethodHandles.Lookup privateLookup(Class<?> type) throws IllegalAccessException {
    return MethodHandles.privateLookupIn(type, MethodHandles.lookup());
  }

  private static IllegalStateException failed(Throwable cause) {
    return new IllegalStateException("cannot access the components of a record", cause);
  }
}
