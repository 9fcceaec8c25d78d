package dev.faultline.protocols.client;

import dev.faultline.node.Context;
import dev.faultline.node.Timer;
import dev.faultline.values.DurationRange;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.SequencedSet;
import java.util.function.Consumer;

/**
 * Asks for many things, each again and again until it is answered, with pauses that grow.
 *
 * <p>Answers pay for repeating. Otherwise, once a server has fallen behind, requests that are
 * repeated keep it busy for ever, also when nothing else is wrong any more. RPC libraries call that
 * a retry budget.
 *
 * @param <K> the things, with {@code equals} and {@code hashCode}
 */
public final class Retries<K> {
  /** More than one, so that a server which was down is soon asked for everything again. */
  private static final int REPEATED_FOR_EACH_ANSWER = 2;

  private final Context<?> context;
  private final DurationRange pauses;
  private final Consumer<K> ask;
  private final Alarms<K> alarms;

  /** Where nobody answers, one thing may be repeated now and then, after pauses that grow too. */
  private final Timer allowance;

  /** The next pause of each, nanoseconds; looked up only. */
  private final Map<K, Long> next = new HashMap<>();

  /** What is due, and nothing pays for. */
  private final SequencedSet<K> waiting = new LinkedHashSet<>();

  private int budget;

  /** How long nothing is repeated that nothing pays for, nanoseconds. */
  private long silence;

  /** When something was repeated last. */
  private long last;

  /**
   * @param name what the timers are for, shown in traces
   * @param pauses the first and the longest; each is twice as long as the one before
   * @param ask asks once
   */
  public Retries(Context<?> context, String name, DurationRange pauses, Consumer<K> ask) {
    this.context = context;
    this.pauses = pauses;
    this.ask = ask;
    this.alarms = new Alarms<>(context, name, this::repeat);
    this.allowance = context.timer(name + " allowance", this::spend);
    this.silence = pauses.min().toNanos();
    this.last = context.nanoTime();
  }

  /** Asks now, and begins to wait. */
  public void ask(K thing) {
    askOnce(thing, pauses.min().toNanos());
  }

  private void askOnce(K thing, long pause) {
    next.put(thing, longer(pause));
    alarms.set(thing, Duration.ofNanos(pause));
    ask.accept(thing);
  }

  private void repeat(K thing) {
    waiting.add(thing);
    spend();
  }

  private long longer(long pause) {
    return Math.min(2 * pause, pauses.max().toNanos());
  }

  private void spend() {
    while (!waiting.isEmpty() && (budget > 0 || sinceLast() >= silence)) {
      if (budget > 0) {
        budget--;
      } else {
        silence = longer(silence);
      }
      last = context.nanoTime();
      K thing = waiting.removeFirst();
      askOnce(thing, next.getOrDefault(thing, 0L));
    }
    if (!waiting.isEmpty() && !allowance.isRunning()) {
      allowance.restart(silence - sinceLast());
    }
  }

  private long sinceLast() {
    return context.nanoTime() - last;
  }

  /** It was answered. */
  public void stop(K thing) {
    if (isAsking(thing)) {
      giveUp(thing);
      silence = pauses.min().toNanos();
      budget = Math.min(budget + REPEATED_FOR_EACH_ANSWER, next.size() + 1);
      spend();
    }
  }

  /** Nobody wants an answer any more. */
  public void giveUp(K thing) {
    next.remove(thing);
    alarms.cancel(thing);
    if (!waiting.isEmpty()) {
      waiting.remove(thing);
    }
  }

  /** Is it still open? */
  public boolean isAsking(K thing) {
    return next.containsKey(thing);
  }

  /** How many are open. */
  public int size() {
    return next.size();
  }
}
