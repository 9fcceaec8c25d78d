package dev.faultline.node;

import dev.faultline.random.Choices;
import dev.faultline.random.Decision;
import dev.faultline.random.KeyedRandom;
import dev.faultline.random.Ordinals;
import dev.faultline.values.NodeId;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** The state of the handler that is currently running; a run has at most one at a time. */
final class CurrentHandlerState {
  private final Choices choices;
  private final Ordinals ordinals = new Ordinals();
  private long who;
  private long now;
  private int ordinal;
  private @Nullable KeyedRandom random;
  private @Nullable KeyedRandom secondaryRandom;
  private @Nullable NodeId node;

  CurrentHandlerState(Choices choices) {
    this.choices = choices;
  }

  /** Starts a handler; the hashes of the node's name and of the trigger seed its randomness. */
  void begin(NodeId acting, long nodeKey, long triggerKey, long time) {
    node = acting;
    who = nodeKey + Long.rotateLeft(triggerKey, 31);
    now = time;
    ordinal = ordinals.next(who, time);
    random = null;
    secondaryRandom = null;
  }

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
    if (random == null) {
      random = new KeyedRandom(choices.bits(Decision.HANDLER, who, now, ordinal));
    }
    return random;
  }

  /** Returns an independent generator whose draws do not affect {@link #random}. */
  RandomGenerator secondaryRandom() {
    if (secondaryRandom == null) {
      secondaryRandom = new KeyedRandom(choices.bits(Decision.HANDLER, ~who, now, ordinal));
    }
    return secondaryRandom;
  }
}
