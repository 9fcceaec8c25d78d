package dev.faultline.node;

import dev.faultline.random.Choices;
import dev.faultline.random.Decision;
import dev.faultline.random.KeyedRandom;
import dev.faultline.random.Ordinals;
import dev.faultline.values.NodeId;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** The state of the handler that is currently running; a run has at most one at a time. */
final class RunningHandler {
  private final Choices choices;
  private final Ordinals ordinals = new Ordinals();
  private long who;
  private long now;
  private int ordinal;
  private @Nullable KeyedRandom random;
  private @Nullable KeyedRandom secondaryRandom;
  private @Nullable NodeId node;

  RunningHandler(Choices choices) {
    this.choices = choices;
  }

  /**
   * Marks the start of a handler.
   *
   * @param acting the node that runs it
   * @param key the hash of that node's name
   * @param trigger a hash of what triggered it
   */
  void begin(NodeId acting, long key, long trigger, long time) {
    node = acting;
    who = key + Long.rotateLeft(trigger, 31);
    now = time;
    ordinal = ordinals.next(who, time);
    random = null;
    secondaryRandom = null;
  }

  /** Marks that the handler has returned or thrown. */
  void end() {
    node = null;
  }

  /** Returns the node that runs the handler, or null between handlers. */
  @Nullable NodeId node() {
    return node;
  }

  /**
   * Returns the random generator of the running handler. Its seed depends on what triggered the
   * handler, on the time, and on the number of earlier handlers with the same trigger at this
   * instant, whether or not those used randomness.
   */
  RandomGenerator random() {
    KeyedRandom current = random;
    if (current == null) {
      current = new KeyedRandom(choices.bits(Decision.HANDLER, who, now, ordinal));
      random = current;
    }
    return current;
  }

  /** Returns an independent generator whose draws do not affect {@link #random}. */
  RandomGenerator secondaryRandom() {
    KeyedRandom current = secondaryRandom;
    if (current == null) {
      current = new KeyedRandom(choices.bits(Decision.HANDLER, ~who, now, ordinal));
      secondaryRandom = current;
    }
    return current;
  }
}
