package dev.faultline.protocols.business;

import static dev.faultline.protocols.orders.TransactionsCorrection.STEPS_FOLLOW_MACHINE_SPEED;

import dev.faultline.node.Context;
import dev.faultline.node.Timer;
import dev.faultline.protocols.client.TimerQueue;
import java.time.Duration;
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

  /** Runs the steps by the node's clock; null if they follow the machine's speed. */
  private final @Nullable TimerQueue<K> byClock;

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
    this.byClock =
        STEPS_FOLLOW_MACHINE_SPEED.appliesIn(context)
            ? null
            : new TimerQueue<>(context, NAME, onFinished);
  }

  /** Starts an execution of a step that has a duration, or starts it again. */
  public void start(K execution, Step step) {
    long nanos = step.duration().orElseThrow().sample(context.random().nextLong());
    if (byClock != null) {
      byClock.set(execution, Duration.ofNanos(nanos));
      return;
    }
    Slot slot = running.computeIfAbsent(execution, any -> idle.isEmpty() ? new Slot() : idle.pop());
    slot.execution = execution;
    slot.timer.restart(nanos);
  }

  public void cancel(K execution) {
    if (byClock != null) {
      byClock.cancel(execution);
    }
    Slot slot = running.remove(execution);
    if (slot != null) {
      slot.timer.cancel();
      slot.execution = null;
      idle.push(slot);
    }
  }
}
