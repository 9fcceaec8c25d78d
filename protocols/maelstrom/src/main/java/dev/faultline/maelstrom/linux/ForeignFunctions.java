package dev.faultline.maelstrom.linux;

import java.lang.invoke.MethodHandle;
import java.lang.reflect.Array;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;

/**
 * Binds functions of the C library. It reaches {@code java.lang.foreign} through reflection,
 * because release 21, for which this project is compiled, has that package only as a preview.
 */
final class ForeignFunctions {
  /** All functions get one signature, because each further one costs the JVM a generated class. */
  private static final int ARGUMENTS = 7;

  private ForeignFunctions() {}

  /**
   * Binds a function whose arguments and result are integers or pointers. The handle takes a
   * {@linkplain #segment segment} that receives {@code errno}, and then seven longs.
   */
  static MethodHandle bind(String name) {
    try {
      Object linker = type("Linker").getMethod("nativeLinker").invoke(null);
      Object library = type("Linker").getMethod("defaultLookup").invoke(linker);
      Optional<?> function =
          (Optional<?>) type("SymbolLookup").getMethod("find", String.class).invoke(library, name);
      Class<?> option = type("Linker$Option");
      Object captureErrno =
          option
              .getMethod("captureCallState", String[].class)
              .invoke(null, (Object) new String[] {"errno"});
      MethodHandle handle =
          (MethodHandle)
              type("Linker")
                  .getMethod(
                      "downcallHandle",
                      type("MemorySegment"),
                      type("FunctionDescriptor"),
                      option.arrayType())
                  .invoke(
                      linker,
                      function.orElseThrow(),
                      descriptor(),
                      repeated(option, captureErrno, 1));
      return handle.asType(handle.type().changeParameterType(0, Object.class));
    } catch (ReflectiveOperationException e) {
      throw new LinkageError("cannot bind " + name, e);
    }
  }

  /** Returns the {@code MemorySegment} of a direct buffer. */
  static Object segment(ByteBuffer buffer) {
    try {
      return type("MemorySegment")
          .getMethod("ofBuffer", java.nio.Buffer.class)
          .invoke(null, buffer);
    } catch (ReflectiveOperationException e) {
      throw new LinkageError("cannot use native memory", e);
    }
  }

  static long address(Object segment) {
    try {
      return (long) type("MemorySegment").getMethod("address").invoke(segment);
    } catch (ReflectiveOperationException e) {
      throw new LinkageError("cannot use native memory", e);
    }
  }

  private static Object descriptor() throws ReflectiveOperationException {
    Class<?> layout = type("MemoryLayout");
    Object word = type("ValueLayout").getField("JAVA_LONG").get(null);
    return type("FunctionDescriptor")
        .getMethod("of", layout, layout.arrayType())
        .invoke(null, word, repeated(layout, word, ARGUMENTS));
  }

  private static Object repeated(Class<?> type, Object element, int count) {
    Object[] array = (Object[]) Array.newInstance(type, count);
    Arrays.fill(array, element);
    return array;
  }

  private static Class<?> type(String name) throws ClassNotFoundException {
    return Class.forName("java.lang.foreign." + name);
  }
}
