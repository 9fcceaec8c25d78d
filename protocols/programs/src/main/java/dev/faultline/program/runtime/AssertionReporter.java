package dev.faultline.program.runtime;

import dev.faultline.program.kernel.GuestStackTraceFormatter;
import dev.faultline.program.kernel.SimulatedKernel;
import dev.faultline.program.wire.AssertionKind;
import dev.faultline.program.wire.GuestAssertion;
import dev.faultline.program.wire.ProcessOutputAction;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;

/** Tells the node what is new about a process's assertions, which may run in its hottest loops. */
final class AssertionReporter {
  /** Messages that contain values would otherwise grow without bound. Failures are exempt. */
  private static final int MAX_ASSERTIONS = 1_000;

  private static final int MAX_DETAILS_LENGTH = 2_000;

  private record Key(AssertionKind kind, String message) {}

  private static final class State {
    private final GuestAssertion assertion;
    private boolean wasSatisfied;
    private long satisfiedAt;
    private boolean hasFailed;

    State(GuestAssertion assertion) {
      this.assertion = assertion;
    }
  }

  private final SimulatedKernel kernel;

  /** Never iterated. */
  private final Map<Key, State> states = new HashMap<>();

  AssertionReporter(SimulatedKernel kernel) {
    this.kernel = kernel;
  }

  /** Reports an assertion that has not been satisfied, unless it is known. */
  void declared(AssertionKind kind, String message) {
    Key key = new Key(kind, message);
    if (!states.containsKey(key) && states.size() < MAX_ASSERTIONS) {
      kernel.emit(new ProcessOutputAction.AssertionSeen(stateOf(key).assertion, false));
    }
  }

  void evaluated(AssertionKind kind, String message, boolean condition, Supplier<String> details) {
    Key key = new Key(kind, message);
    if (condition) {
      if (states.size() < MAX_ASSERTIONS || states.containsKey(key)) {
        satisfied(stateOf(key));
      }
    } else if (kind.isGoal()) {
      declared(kind, message);
    } else {
      failed(stateOf(key), details);
    }
  }

  /** A goal can trigger faults, so it is reported again at each later instant. */
  private void satisfied(State state) {
    long now = kernel.timers().nanoTime();
    if (!state.wasSatisfied || (state.assertion.kind().isGoal() && state.satisfiedAt != now)) {
      state.wasSatisfied = true;
      state.satisfiedAt = now;
      kernel.emit(new ProcessOutputAction.AssertionSeen(state.assertion, true));
    }
  }

  private void failed(State state, Supplier<String> details) {
    if (!state.hasFailed) {
      state.hasFailed = true;
      String text = details.get();
      kernel.emit(
          new ProcessOutputAction.AssertionFailed(
              state.assertion,
              text.length() > MAX_DETAILS_LENGTH
                  ? text.substring(0, MAX_DETAILS_LENGTH) + "…"
                  : text,
              GuestStackTraceFormatter.current()));
    }
  }

  private State stateOf(Key key) {
    return states.computeIfAbsent(
        key,
        first ->
            new State(
                new GuestAssertion(
                    key.kind(), key.message(), GuestStackTraceFormatter.callerOfLibrary())));
  }
}
