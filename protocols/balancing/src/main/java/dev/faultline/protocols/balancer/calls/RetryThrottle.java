package dev.faultline.protocols.balancer.calls;

import dev.faultline.values.About;
import dev.faultline.values.Defaults;
import dev.faultline.values.Require;

/** Stops retries after failures (gRPC A6, "Throttling Retry Attempts and Hedged RPCs"). */
public final class RetryThrottle {
  /** Tokens are counted in thousandths. */
  private static final long TOKEN = 1000;

  private final long capacity;
  private final long refillPerSuccess;
  private long tokens;

  public record Settings(
      @About(
              "The size of the token bucket. A failure takes one token, and retries need more than half of the bucket; 1 to 1000.")
          int maxTokens,
      @About("How many tokens a success adds; 0.001 to 1000.") double tokenRatio) {

    @Defaults public static final Settings DEFAULT = new Settings(10, 0.1);

    public Settings {
      Require.between("maxTokens", maxTokens, 1, 1000);
      Require.between("tokenRatio", tokenRatio, 0.001, 1000);
    }
  }

  public RetryThrottle(Settings settings) {
    this.capacity = settings.maxTokens() * TOKEN;
    this.refillPerSuccess = Math.round(settings.tokenRatio() * TOKEN);
    this.tokens = capacity;
  }

  public void succeeded() {
    tokens = Math.min(capacity, tokens + refillPerSuccess);
  }

  /** Records a retryable failure. */
  public void failed() {
    tokens = Math.max(0, tokens - TOKEN);
  }

  public boolean allowsRetry() {
    return tokens > capacity / 2;
  }
}
