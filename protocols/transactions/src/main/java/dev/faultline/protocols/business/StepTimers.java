package dev.faultline.protocols.business;

import dev.faultline.node.Context;
import dev.faultline.node.Timer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Times the steps that a server executes in parallel. They slow down and pause with its machine.
 *
 * @param <K> the executions, with {@code equals} and {@code hashCode}
 */
public final class StepTimers<K> {
  private static final String NAME = "step";

  private final Context<?> context;
  private final Consumer<K> onFinished;

  /** Never iterated. */
  private final Map<K, Slot> running = new HashMap<>();

  /** Timers are reused, because a node keeps each one until its incarnation ends. */
  private final Deque<Slot> idle = new ArrayDeque<>();

  private final class Slot {
    private final Timer timer = context.workTimer(NAME, this::finish);
    private @Nullable K execution;

    private void finish() {
      K finished = Objects.requireNonNull(execution);
      cancel(finished);
      onFinished.accept(finished);
    }
  }

  public StepTimers(Context<?> context, Consumer<K> onFinished) {
    this.context = context;
    this.onFinished = onFinished;
  }

  /** Starts an execution of a step that has a duration, or starts it again. */
  public void start(K execution, Step step) {
    long nanos = step.duration().orElseThrow().sample(context.random().nextLong());

    Slot slot = running.computeIfAbsent(execution, any -> idle.isEmpty() ? new Slot() : idle.pop());
    slot.execution = execution;
    slot.timer.restart(nanos);
  }

  public void cancel(K execution) {

    Slot slot = running.remove(execution);
    if (slot != null) {
      slot.timer.cancel();
      slot.execution = null;
      idle.push(slot);
    }
  }
}
