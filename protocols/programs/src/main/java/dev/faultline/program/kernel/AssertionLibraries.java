package dev.faultline.program.kernel;

import dev.faultline.program.wire.AssertionKind;
import java.util.List;
import java.util.Optional;

/** The classes and methods of {@code faultline-assertions} and of Antithesis's SDK. */
public final class AssertionLibraries {
  public static final String OWN_ASSERT = "dev/faultline/assertions/Assert";
  public static final String SDK_ASSERT = "com/antithesis/sdk/Assert";
  public static final String SDK_LIFECYCLE = "com/antithesis/sdk/Lifecycle";
  public static final String SDK_RANDOM = "com/antithesis/sdk/Random";

  public static final List<String> ASSERT_CLASSES = List.of(OWN_ASSERT, SDK_ASSERT);

  private AssertionLibraries() {}

  /** Returns the kind of assertion that a method makes; its only string is then the message. */
  public static Optional<AssertionKind> kindOf(String method) {
    return Optional.ofNullable(
        switch (method) {
          case "always",
              "alwaysGreaterThan",
              "alwaysGreaterThanOrEqualTo",
              "alwaysLessThan",
              "alwaysLessThanOrEqualTo",
              "alwaysSome" ->
              AssertionKind.ALWAYS;
          case "sometimes",
              "sometimesGreaterThan",
              "sometimesGreaterThanOrEqualTo",
              "sometimesLessThan",
              "sometimesLessThanOrEqualTo",
              "sometimesAll" ->
              AssertionKind.SOMETIMES;
          case "alwaysOrUnreachable" -> AssertionKind.ALWAYS_OR_UNREACHABLE;
          case "unreachable" -> AssertionKind.UNREACHABLE;
          case "reachable" -> AssertionKind.REACHABLE;
          default -> null;
        });
  }
}
