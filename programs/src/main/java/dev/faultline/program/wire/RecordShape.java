package dev.faultline.program.wire;

import java.lang.reflect.AccessibleObject;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Stream;

/** How a record is taken apart and built. Reflection is too slow for the records of every event. */
record RecordShape(
    int size, Function<Object, Object[]> components, Function<Object[], Object> constructor) {

  @SuppressWarnings("unchecked") // The list was a response's outputs.
  private static final Map<Class<?>, RecordShape> FREQUENT =
      Map.ofEntries(
          direct(
              Request.class,
              it ->
                  new Object[] {
                    it.process(),
                    it.nanoTime(),
                    it.epochNanos(),
                    it.seed(),
                    it.isDiskFull(),
                    it.input()
                  },
              v ->
                  new Request(
                      (long) v[0],
                      (long) v[1],
                      (long) v[2],
                      (long) v[3],
                      (boolean) v[4],
                      (Input) v[5])),
          direct(
              Response.class,
              it -> new Object[] {it.outputs(), it.wakeAt()},
              v -> new Response((List<Output>) v[0], (long) v[1])),
          direct(
              Input.Receive.class,
              it -> new Object[] {it.peer(), it.segment()},
              v -> new Input.Receive((String) v[0], (Segment) v[1])),
          direct(
              Output.Send.class,
              it -> new Object[] {it.peer(), it.segment()},
              v -> new Output.Send((String) v[0], (Segment) v[1])),
          direct(
              Segment.Data.class,
              it -> new Object[] {it.socket(), it.payload()},
              v -> new Segment.Data((int) v[0], (String) v[1])));

  private static final ClassValue<RecordShape> SHAPES =
      new ClassValue<>() {
        @Override
        protected RecordShape computeValue(Class<?> type) {
          return Objects.requireNonNullElseGet(FREQUENT.get(type), () -> reflective(type));
        }
      };

  static RecordShape of(Class<?> type) {
    return SHAPES.get(type);
  }

  private static <R> Map.Entry<Class<?>, RecordShape> direct(
      Class<R> type, Function<R, Object[]> components, Function<Object[], Object> constructor) {
    return Map.entry(
        type,
        new RecordShape(
            type.getRecordComponents().length, components.compose(type::cast), constructor));
  }

  private static RecordShape reflective(Class<?> type) {
    Method[] accessors =
        Stream.of(type.getRecordComponents())
            .map(RecordComponent::getAccessor)
            .toArray(Method[]::new);
    AccessibleObject.setAccessible(accessors, true);
    try {
      Constructor<?> constructor =
          type.getDeclaredConstructor(
              Stream.of(accessors).map(Method::getReturnType).toArray(Class<?>[]::new));
      constructor.setAccessible(true);
      return new RecordShape(
          accessors.length,
          record -> read(record, accessors),
          values -> build(constructor, values));
    } catch (NoSuchMethodException e) {
      throw new IllegalArgumentException(type.getName() + " has no canonical constructor", e);
    }
  }

  private static Object[] read(Object record, Method[] accessors) {
    Object[] values = new Object[accessors.length];
    try {
      for (int i = 0; i < values.length; i++) {
        values[i] = accessors[i].invoke(record);
      }
    } catch (ReflectiveOperationException e) {
      throw new IllegalArgumentException("cannot read " + record.getClass().getName(), e);
    }
    return values;
  }

  private static Object build(Constructor<?> constructor, Object[] values) {
    try {
      return constructor.newInstance(values);
    } catch (ReflectiveOperationException e) {
      throw new IllegalArgumentException("cannot decode " + constructor.getName(), e);
    }
  }
}
