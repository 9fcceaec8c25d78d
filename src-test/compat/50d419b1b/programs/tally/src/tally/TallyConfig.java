package tally;

import dev.faultline.protocols.kit.SharedSettings;
import dev.faultline.values.About;
import dev.faultline.values.Inline;

public record TallyConfig(
    @About("How many sessions the reply cache holds; at least 1.") int sessions,
    @Inline SharedSettings shared) {
  public TallyConfig {
    if (sessions < 1) {
      throw new IllegalArgumentException("sessions must be at least 1, got " + sessions);
    }
  }
}
