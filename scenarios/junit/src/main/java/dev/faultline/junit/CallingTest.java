package dev.faultline.junit;

import dev.faultline.values.Hash;
import java.lang.reflect.Method;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.platform.commons.annotation.Testable;
import org.junit.platform.commons.support.AnnotationSupport;

/** Finds the test that has called this package, whose name the folder of its failures gets. */
final class CallingTest {
  private CallingTest() {}

  /**
   * Returns {@code Class.method} of the nearest caller that is a test, or else of the nearest
   * caller.
   */
  static String name() {
    return name(frame());
  }

  /**
   * Like {@link #name()}, but appends a hash of the overrides unless the caller is a plain test.
   * Otherwise the invocations of a parameterized test or a factory would overwrite each other's
   * failures.
   */
  static String nameFor(List<String> overrides) {
    StackWalker.StackFrame test = frame();
    return overrides.isEmpty() || isPlainTest(test)
        ? name(test)
        : name(test) + "-" + HexFormat.of().toHexDigits(Hash.of(String.join("\n", overrides)), 6);
  }

  private static String name(StackWalker.StackFrame test) {
    return test.getDeclaringClass().getSimpleName() + "." + test.getMethodName();
  }

  private static StackWalker.StackFrame frame() {
    List<StackWalker.StackFrame> callers =
        StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE)
            .walk(frames ->
                frames
                    .dropWhile(frame ->
                        Set.of(
                                CallingTest.class,
                                Simulations.class,
                                Optional.class,
                                DirectedTest.class,
                                DirectedTestVerdict.class)
                            .contains(frame.getDeclaringClass()))
                    .toList());
    return callers.stream().filter(CallingTest::isTest).findFirst().orElse(callers.getFirst());
  }

  private static boolean isTest(StackWalker.StackFrame frame) {
    return methods(frame).anyMatch(method -> AnnotationSupport.isAnnotated(method, Testable.class));
  }

  /** Compares names, because a project that uses only jqwik lacks Jupiter's classes. */
  private static boolean isPlainTest(StackWalker.StackFrame frame) {
    return methods(frame)
        .flatMap(method -> Stream.of(method.getAnnotations()))
        .anyMatch(annotation ->
            annotation.annotationType().getName().equals("org.junit.jupiter.api.Test"));
  }

  private static Stream<Method> methods(StackWalker.StackFrame frame) {
    return frame.getClassName().startsWith("java.")
        ? Stream.empty()
        : Stream.of(frame.getDeclaringClass().getDeclaredMethods())
            .filter(method -> method.getName().equals(frame.getMethodName()));
  }
}
