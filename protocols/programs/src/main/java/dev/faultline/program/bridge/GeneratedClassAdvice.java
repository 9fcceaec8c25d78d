package dev.faultline.program.bridge;

import org.jspecify.annotations.Nullable;

/**
 * The states of a class that a guest has generated in its application class loader. The JVM cannot
 * forget such a class, so it is hidden from the next process until that defines it again.
 */
public final class GeneratedClassAdvice {

  /** Also the state of all classes that are not generated. */
  public static final int INITIALIZED = 0;

  public static final int UNINITIALIZED = 1;
  public static final int UNDEFINED = 2;

  private GeneratedClassAdvice() {}

  static boolean isUndefined(Class<?> type) {
    return type.isArray()
        ? isUndefined(type.getComponentType())
        : JdkInternals.generatedState(type) == UNDEFINED;
  }

  @BytecodeAdvice(after = "java.lang.ClassLoader.findLoadedClass")
  public static @Nullable Class<?> ifDefined(@Nullable Class<?> type) {
    return type == null || isUndefined(type) ? null : type;
  }
}
