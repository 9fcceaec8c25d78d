package dev.faultline.program.runtime;

import dev.faultline.program.kernel.AssertionLibraries;
import dev.faultline.program.kernel.SimulatedKernel;
import dev.faultline.program.wire.AssertionKind;
import dev.faultline.program.wire.ProcessOutputAction;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Implements the public methods of {@code faultline-assertions} and of Antithesis's SDK. The SDK's
 * own code does not run, so nothing depends on its internals or loads its native library.
 */
public final class AssertionLibraryCalls {
  // The parameters of the SDK's rawAssert.
  private static final int RAW_TYPE = 0;
  private static final int RAW_CONDITION = 8;
  private static final int RAW_MESSAGE = 9;
  private static final int RAW_DETAILS = 10;
  private static final int RAW_HIT = 11;
  private static final int RAW_MUST_HIT = 12;

  private final SimulatedKernel kernel;
  private final AssertionReporter reporter;

  public AssertionLibraryCalls(SimulatedKernel kernel) {
    this.kernel = kernel;
    this.reporter = new AssertionReporter(kernel);
  }

  /** Returns the result, which is any object for a void method, or null to let the original run. */
  public @Nullable Object call(String owner, String method, @Nullable Object[] arguments) {
    switch (method) {
      case "getRandom" -> {
        return kernel.random("antithesis").nextLong();
      }
      case "setupComplete" -> log("setup complete", arguments[0]);
      case "sendEvent" -> log(String.valueOf(arguments[0]).strip(), arguments[1]);
      case "rawAssert" -> rawAssert(arguments);
      case "rawGuidance" -> {}
      default -> evaluate(method, arguments);
    }
    return true;
  }

  private void evaluate(String method, @Nullable Object[] arguments) {
    AssertionKind kind =
        AssertionLibraries.kindOf(method)
            .orElseThrow(() ->
                kernel.unsupported(
                    "the method " + method + " of this version of the assertion library"));
    switch (method) {
      case "reachable", "unreachable" -> report(kind, kind.isGoal(), arguments, 0);
      case "always", "alwaysOrUnreachable", "sometimes" ->
          report(kind, isTrue(arguments[0]), arguments, 1);
      case "alwaysSome" -> report(kind, conditions(arguments).containsValue(true), arguments, 1);
      case "sometimesAll" ->
          report(kind, !conditions(arguments).containsValue(false), arguments, 1);
      default ->
          report(kind, compare(method, number(arguments[0]), number(arguments[1])), arguments, 2);
    }
  }

  /** The SDK compares all numbers as doubles. */
  private static boolean compare(String method, double left, double right) {
    return (method.contains("Greater") ? left > right : left < right)
        || (method.endsWith("OrEqualTo") && left == right);
  }

  /** The operands of a condition precede its message, and the details follow it. */
  private void report(
      AssertionKind kind, boolean condition, @Nullable Object[] arguments, int message) {
    Supplier<String> details =
        () -> {
          List<@Nullable Object> all = new ArrayList<>();
          if (message == 2) {
            all.add("left " + arguments[0] + ", right " + arguments[1]);
          } else if (arguments[0] instanceof Map<?, ?> conditions) {
            all.add(conditions);
          }
          Object last = arguments[message + 1];
          if (last instanceof Object[] several) {
            all.addAll(Arrays.asList(several));
          } else if (last != null) {
            all.add(last);
          }
          return all.stream().map(AssertionLibraryCalls::text).collect(Collectors.joining(", "));
        };
    reporter.evaluated(kind, String.valueOf(arguments[message]), condition, details);
  }

  private void rawAssert(@Nullable Object[] arguments) {
    boolean mustHit = isTrue(arguments[RAW_MUST_HIT]);
    AssertionKind kind =
        switch (String.valueOf(arguments[RAW_TYPE])) {
          case "Always" -> mustHit ? AssertionKind.ALWAYS : AssertionKind.ALWAYS_OR_UNREACHABLE;
          case "Sometimes" -> AssertionKind.SOMETIMES;
          default -> mustHit ? AssertionKind.REACHABLE : AssertionKind.UNREACHABLE;
        };
    String message = String.valueOf(arguments[RAW_MESSAGE]);
    if (!isTrue(arguments[RAW_HIT])) {
      reporter.declared(kind, message);
      return;
    }
    boolean condition =
        kind == AssertionKind.REACHABLE
            || (kind != AssertionKind.UNREACHABLE && isTrue(arguments[RAW_CONDITION]));
    Object details = arguments[RAW_DETAILS];
    reporter.evaluated(kind, message, condition, () -> details == null ? "" : text(details));
  }

  private void log(String event, @Nullable Object details) {
    String name = event.isEmpty() ? "anonymous" : event;
    kernel.emit(new ProcessOutputAction.Log(details == null ? name : name + " " + text(details)));
  }

  /** An assertion never throws, even if the details cannot be shown. */
  private static String text(@Nullable Object details) {
    try {
      String list = Arrays.deepToString(new @Nullable Object[] {details});
      return list.substring(1, list.length() - 1);
    } catch (RuntimeException e) {
      return "(toString threw " + e + ")";
    }
  }

  private static boolean isTrue(@Nullable Object flag) {
    return Boolean.TRUE.equals(flag);
  }

  private static double number(@Nullable Object operand) {
    return ((Number) Objects.requireNonNull(operand)).doubleValue();
  }

  private static Map<?, ?> conditions(@Nullable Object[] arguments) {
    return (Map<?, ?>) Objects.requireNonNull(arguments[0]);
  }
}
