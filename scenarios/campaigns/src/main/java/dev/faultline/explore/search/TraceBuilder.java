package dev.faultline.explore.search;

import dev.faultline.explore.model.ModelRun;
import dev.faultline.explore.model.NodeStep;
import dev.faultline.schedule.Action;
import dev.faultline.schedule.Schedule;
import java.util.Arrays;
import java.util.Objects;
import java.util.Optional;

/** Turns a path of the search into a schedule. */
final class TraceBuilder {
  private final StateSpace space;
  private final ModelRun run;
  private int[] state;

  TraceBuilder(StateSpace space, int[] root) {
    this.space = space;
    this.run = space.start();
    this.state = root;
  }

  /** Moves to the successor with this ordinal. */
  void follow(int wanted) {
    int[] parent = state;
    new Expander(
            space,
            true,
            (next, length, ordinal, steps, fate) -> {
              if (ordinal == wanted) {
                state = Arrays.copyOf(next, length);
                append(new Move(steps, fate));
              }
            })
        .expand(parent, 0, parent.length);
  }

  /** Returns the schedule of the path, with the move that violated a check. */
  Schedule finish(Optional<Move> last) {
    last.ifPresentOrElse(this::append, this::deliverIdleMessages);
    return run.schedule();
  }

  /** The engine sees that nothing can happen only once no message is in flight. */
  private void deliverIdleMessages() {
    for (int i = space.firstMessage; i < state.length; i++) {
      Input message = space.nodes.input(state[i]);
      Transition[] idle =
          space.nodes.transitions(state[GlobalState.FIRST_NODE + message.node()], message);
      append(new Move(Objects.requireNonNull(idle)[0].steps(), Action.Fate.DELIVER));
    }
  }

  private void append(Move move) {
    Action.Fate fate = move.fate();
    for (NodeStep step : move.steps()) {
      run.append(step, fate);
      fate = Action.Fate.DELIVER;
      if (space.bounds.isFifo() && step.action() instanceof Action.Crash crash) {
        run.inFlight().stream()
            .filter(
                message -> message.from().equals(crash.node()) || message.to().equals(crash.node()))
            .forEach(message -> run.append(NodeStep.delivering(message), Action.Fate.DROP));
      }
    }
  }
}
