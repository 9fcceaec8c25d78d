package dev.faultline.junit;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.platform.commons.annotation.Testable;
import org.junit.platform.commons.support.AnnotationSupport;

/** Finds the test that has called this package, whose name the folder of its failures gets. */
final class CallingTest {
  /** For each test, the number of each list of overrides that it has used in this JVM. */
  private static final Map<String, Map<List<String>, Integer>> VARIANTS = new HashMap<>();

  private CallingTest() {}

  /**
   * Like {@link #name}, but appends a number for each further list of overrides. Otherwise the
   * invocations of a parameterized test would overwrite each other's failures.
   */
  static synchronized String nameFor(List<String> overrides) {
    String test = name();
    Map<List<String>, Integer> numbers = VARIANTS.computeIfAbsent(test, any -> new HashMap<>());
    numbers.putIfAbsent(List.copyOf(overrides), numbers.size() + 1);
    int number = numbers.getOrDefault(overrides, 1);
    return number == 1 ? test : test + "-" + number;
  }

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
