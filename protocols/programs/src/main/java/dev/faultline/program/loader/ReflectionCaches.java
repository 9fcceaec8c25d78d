package dev.faultline.program.loader;

import dev.faultline.program.bridge.JdkInternals;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The fields in which reflection keeps objects of a process, such as its enum constants. */
final class ReflectionCaches {

  private static final long[] OF_CLASS =
      offsets(
          Class.class,
          "reflectionData",
          "cachedConstructor",
          "enumConstants",
          "enumConstantDirectory",
          "annotationData",
          "annotationType",
          "classValueMap");
  private static final long[] OF_EXECUTABLE =
      offsets(Executable.class, "declaredAnnotations", "parameterData");

  /** Creating an accessor initializes the method's class. */
  private static final long[] OF_METHOD = offsets(Method.class, "methodAccessor");

  private ReflectionCaches() {}

  private static long[] offsets(Class<?> type, String... fields) {
    return Stream.of(fields)
        .mapToLong(name -> JdkInternals.fieldOffset(JdkInternals.unsafe(), type, name))
        .toArray();
  }

  static void clear(Class<?> type) {
    clear(type, OF_CLASS);
  }

  /** A proxy class keeps the methods that it passes to invocation handlers in static fields. */
  static void clearProxyMethods(Class<?> proxy) {
    Object unsafe = JdkInternals.unsafe();
    for (Field field : JdkInternals.declaredFields(proxy, false)) {
      if (JdkInternals.getReference(unsafe, proxy, JdkInternals.staticFieldOffset(unsafe, field))
          instanceof Method method) {
        method.setAccessible(false);
        clearMethod(method);
        clearMethod(JdkInternals.root(method));
      }
    }
  }

  private static void clearMethod(@Nullable Method method) {
    if (method != null) {
      clear(method, OF_EXECUTABLE);
      clear(method, OF_METHOD);
    }
  }

  private static void clear(Object owner, long[] fields) {
    for (long field : fields) {
      JdkInternals.putReference(JdkInternals.unsafe(), owner, field, null);
    }
  }
}
