package dev.faultline.junit;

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
    StackWalker.StackFrame test =
        callers.stream().filter(CallingTest::isTest).findFirst().orElse(callers.getFirst());
    return test.getDeclaringClass().getSimpleName() + "." + test.getMethodName();
  }

  private static boolean isTest(StackWalker.StackFrame frame) {
    return !frame.getClassName().startsWith("java.")
        && Stream.of(frame.getDeclaringClass().getDeclaredMethods())
            .filter(method -> method.getName().equals(frame.getMethodName()))
            .anyMatch(method -> AnnotationSupport.isAnnotated(method, Testable.class));
  }
}
