package dev.faultline.protocols.balancer.calls;

import dev.faultline.values.About;
import dev.faultline.values.Defaults;
import dev.faultline.values.Require;

/**
 * Stops retries while many attempts fail (gRPC A6, "Throttling Retry Attempts and Hedged RPCs").
 */
public final class RetryThrottle {
  /** Tokens count in thousandths. */
  private static final long TOKEN = 1000;

  private final long full;
  private final long reward;
  private long tokens;

  public record Settings(
      @About("A failure takes one, and retries need more than half of them; 1 to 1000.")
          int maxTokens,
      @About("How many tokens a success gives back; 0.001 to 1000.") double tokenRatio) {

    @Defaults public static final Settings DEFAULT = new Settings(10, 0.1);

    public Settings {
      Require.between("maxTokens", maxTokens, 1, 1000);
      Require.between("tokenRatio", tokenRatio, 0.001, 1000);
    }
  }

  public RetryThrottle(Settings settings) {
    this.full = settings.maxTokens() * TOKEN;
    this.reward = Math.round(settings.tokenRatio() * TOKEN);
    this.tokens = full;
  }

  public void succeeded() {
    tokens = Math.min(full, tokens + reward);
  }

  /** An attempt has failed in a way that is retried. */
  public void failed() {
    tokens = Math.max(0, tokens - TOKEN);
  }

  public boolean allowsRetry() {
    return tokens > full / 2;
  }
}
