package leased;

import dev.faultline.protocols.kit.SharedSettings;
import dev.faultline.protocols.replicated.Lease;
import dev.faultline.values.About;
import dev.faultline.values.Drift;
import dev.faultline.values.Inline;
import java.time.Duration;

/** What scenarios can set under {@code system.config}. Campaigns vary each setting. */
public record Config(
    @About("How long a server that has heard from a leader votes for no other; at least 20ms.") Duration lease,
    @About("How much faster or slower than true time a clock may run.") Drift clockError,
    @Inline SharedSettings shared) {
  public Config {
    if (lease.toMillis() < 20) {
      throw new IllegalArgumentException("lease must be at least 20ms");
    }
    Lease.requireLasting(clockError);
  }
}
