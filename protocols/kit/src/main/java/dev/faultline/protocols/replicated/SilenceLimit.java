package dev.faultline.protocols.replicated;

import dev.faultline.values.Durations;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.Collections;
import java.util.List;

/**
 * How long a change of members waits for a joining server that does not answer (Ongaro's
 * dissertation, section 4.2.1).
 */
public record SilenceLimit(Duration limit) {
  /** LogCabin waits for one election timeout, which a restart or a short partition would exceed. */
  private static final int TIMEOUTS = 10;

  /** Returns the limit that suits the longest of these timeouts. */
  public static SilenceLimit of(Duration... timeouts) {
    return new SilenceLimit(Collections.max(List.of(timeouts)).multipliedBy(TIMEOUTS));
  }

  public boolean isReachedBy(Duration silence) {
    return silence.compareTo(limit) >= 0;
  }

  /** Returns why the change is refused. */
  public String refusal(NodeId server) {
    return server + " did not answer for " + Durations.format(limit);
  }
}
