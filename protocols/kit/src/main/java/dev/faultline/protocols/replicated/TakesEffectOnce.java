package dev.faultline.protocols.replicated;

import dev.faultline.check.Claim;
import dev.faultline.check.Invariant;
import dev.faultline.check.Sighting;
import dev.faultline.check.Verdicts;
import dev.faultline.protocols.replicated.Command.Write;
import dev.faultline.values.NodeId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A command takes effect once, where it was executed first, however often its client sent it
 * (Ongaro's dissertation, section 6.3). Whoever executes it again may write over what came between,
 * but nobody may notice: this check sees the mistake itself. Each protocol reads its own facts.
 */
public abstract class TakesEffectOnce implements Invariant {
  /** By session, its last command that was executed anywhere. */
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
   * Where a client's command took effect. A client that lost its memory numbers its commands anew,
   * which the subject does not tell: few do, and readers need no numbers of sessions.
   *
   * @param place in words: {@code "entry 15"}
   */
  protected static Claim effect(Session session, long sequence, String place) {
    return new Claim("command " + sequence + " of " + session.client(), place);
  }

  /** A server executed what stands at a place of the log. */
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

  /** A server told a client that its command took effect at a place of the log. */
  protected final void acknowledged(
      Session session, long sequence, long place, NodeId node, Verdicts verdicts) {
    Effect first = latest.get(session);
    if (first != null && first.sequence() == sequence && first.place() != place) {
      verdicts.violated(
          List.of(first.sighting(), verdicts.sighting()),
          "%s executed %s's command %d again at %d, which had taken effect at %d",
          node,
          session.client(),
          sequence,
          place,
          first.place());
    }
  }
}
