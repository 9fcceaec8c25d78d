package dev.faultline.program.kernel;

import dev.faultline.program.wire.FailureKind;
import dev.faultline.program.wire.NoticeKind;
import dev.faultline.program.wire.ProcessOutputAction;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Decides what happens when a guest calls something that is not simulated, or only in part. */
public final class UnsimulatedCalls {

  private static final int MAX_NOTICES = 100;

  private final SimulatedKernel kernel;
  private final Set<ProcessOutputAction.Notice> notices = new HashSet<>();

  UnsimulatedCalls(SimulatedKernel kernel) {
    this.kernel = kernel;
  }

  /** Returns whether the scenario lists the current call, which then has to throw. */
  public boolean isUnavailable() {
    List<String> listed = kernel.spec().unavailable();
    return !listed.isEmpty()
        && methods(GuestStackTraceFormatter.upToGuest().stream())
            .anyMatch(call -> listed.stream().anyMatch(call::startsWith));
  }

  /** Throws as a native method without a handler does, if the scenario lists the current call. */
  public void requireAvailable() {
    if (isUnavailable()) {
      throw refuse("the native method " + jdkCalls().getFirst());
    }
  }

  /**
   * Adds something to the run's summary.
   *
   * @param subject the name of a library, for example; may be empty
   */
  public void notice(NoticeKind kind, String subject) {
    ProcessOutputAction.Notice notice = new ProcessOutputAction.Notice(kind, subject);
    if ((notices.size() < MAX_NOTICES || subject.isEmpty()) && notices.add(notice)) {
      kernel.emit(notice);
    }
  }

  /** See {@link SimulatedKernel#unsupported}. */
  UnsupportedOperationException refuse(String feature) {
    if (isUnavailable()) {
      return new UnsupportedOperationException(feature + " is not simulated");
    }
    String call = jdkCalls().getLast();
    kernel.fail(
        FailureKind.UNSUPPORTED,
        "called "
            + call
            + " at "
            + GuestStackTraceFormatter.caller()
            + ", but "
            + feature
            + " is not simulated",
        "To make the call throw instead, put this line in system.config:\n"
            + Stream.concat(kernel.spec().unavailable().stream(), Stream.of(call))
                .collect(Collectors.joining(", ", "  unavailable: [", "]\n"))
            + GuestStackTraceFormatter.current());
    throw new ProcessKilledError();
  }

  /**
   * Returns the JDK's methods above the guest's frame, but not those of a reflective call. Without
   * any, as when a method handle calls native code, returns the guest's method.
   */
  private static List<String> jdkCalls() {
    List<StackTraceElement> frames = GuestStackTraceFormatter.upToGuest();
    List<String> calls =
        methods(
                frames.stream()
                    .filter(frame -> frame.getModuleName() != null || frames.size() == 1))
            .toList();
    return Stream.concat(
            calls.stream().limit(1),
            calls.stream()
                .skip(1)
                .takeWhile(call -> !call.matches("java\\.lang\\.(reflect|invoke)\\..*")))
        .toList();
  }

  private static Stream<String> methods(Stream<StackTraceElement> frames) {
    return frames.map(GuestStackTraceFormatter::method);
  }
}
