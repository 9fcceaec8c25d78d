package dev.faultline.fault;

import dev.faultline.network.Envelope;
import dev.faultline.values.NodeId;
import dev.faultline.values.Require;
import dev.faultline.values.Share;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * A rule for what a {@linkplain Effect.Traitor traitor} sends in place of some of its messages.
 *
 * @param send {@link #NOTHING}, {@link #ORIGINAL}, or the name of one of the system's {@linkplain
 *     Forgery forgeries}
 * @param to the receivers to match; empty for all
 * @param message the simple name of the message class to match; empty for all
 * @param share the probability that the rule applies to a matching message
 * @param after how long the traitor waits before it sends
 */
public record Lie(
    String send, List<NodeId> to, Optional<String> message, Share share, Duration after) {
  /** Omits the message. */
  public static final String NOTHING = "nothing";

  /** Sends the message unchanged. */
  public static final String ORIGINAL = "original";

  public Lie {
    to = List.copyOf(to);
    Require.withinADay("after", after);
    if (share.isNone()) {
      throw new IllegalArgumentException("share: expected more than 0%");
    }
    if (send.equals(NOTHING) && !after.isZero()) {
      throw new IllegalArgumentException("after: has no effect with 'send: nothing'");
    }
  }

  /** Creates a lie about every message to these receivers, or to all if none is given. */
  public static Lie of(String send, NodeId... to) {
    return new Lie(send, List.of(to), Optional.empty(), Share.ALL, Duration.ZERO);
  }

  /** Returns a copy that is sent after this delay. */
  public Lie delayed(Duration delay) {
    return new Lie(send, to, message, share, delay);
  }

  boolean matches(NodeId receiver, Object sent) {
    return (to.isEmpty() || to.contains(receiver.machine()))
        && (message.isEmpty() || message.get().equals(Envelope.typeOf(sent).getSimpleName()));
  }
}
