package dev.faultline.protocols.replicated;

import dev.faultline.check.FactAssertion;
import dev.faultline.check.Invariant;
import dev.faultline.check.Sighting;
import dev.faultline.check.Verdicts;
import dev.faultline.check.ViolationMessage;
import dev.faultline.protocols.replicated.Command.Write;
import dev.faultline.values.NodeId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The exactly-once invariant: a command takes effect only at its first execution, however often it
 * is retried (Ongaro's dissertation, section 6.3). Clients may not notice a second execution, so
 * this invariant detects the root cause. Subclasses read the facts of their protocol.
 */
public abstract class TakesEffectOnce implements Invariant {
  /** The last command of each session that any server executed. */
  private final Map<Session, Effect> latest = new HashMap<>();

  private long lastExecuted;

  private record Effect(long sequence, long place, Sighting sighting) {}

  @Override
  public final boolean seesCause() {
    return true;
  }

  @Override
  public final String reason() {
    return "A client repeats its request when the answer is late. If that is executed twice, it"
        + " can undo what others wrote in between, or add the same thing again.";
  }

  /**
   * Returns the claim that a command took effect at a log position. For readability it omits the
   * session id, although a restarted client reuses sequence numbers.
   *
   * @param place the position as text, such as {@code "entry 15"}
   */
  protected static FactAssertion effect(Session session, long sequence, String place) {
    return new FactAssertion("command " + sequence + " of " + session.client(), place);
  }

  /** Records that a server executed the command at a log index. */
  protected final void executed(long place, Command command, Verdicts verdicts) {
    if (place <= lastExecuted) {
      return;
    }
    lastExecuted = place;
    if (command instanceof Write write) {
      Effect before = latest.get(write.session());
      if (before == null || write.sequence() > before.sequence()) {
        latest.put(write.session(), new Effect(write.sequence(), place, verdicts.sighting()));
      }
    }
  }

  /** Checks a server's acknowledgement that a command took effect at a log index. */
  protected final void acknowledged(
      Session session, long sequence, long place, NodeId node, Verdicts verdicts) {
    Effect first = latest.get(session);
    if (first != null && first.sequence() == sequence && first.place() != place) {
      verdicts.violated(
          List.of(first.sighting(), verdicts.sighting()),
          ViolationMessage.of(
              "%s executed %s's command %d again at index %d, although it had taken effect at index %d",
              node, session.client(), sequence, place, first.place()));
    }
  }
}
