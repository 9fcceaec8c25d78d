package dev.faultline.protocols.services.config;

import dev.faultline.protocols.balancer.calls.CallSettings;
import dev.faultline.protocols.balancer.calls.RetryPolicy;
import dev.faultline.protocols.balancer.policy.PolicyName;
import dev.faultline.values.About;
import dev.faultline.values.Defaults;
import dev.faultline.values.DurationRange;
import dev.faultline.values.Durations;
import dev.faultline.values.NotSimulated;
import dev.faultline.values.Require;
import dev.faultline.values.UnknownKeyHint;
import java.time.Duration;
import java.util.Optional;

/** The caller's proxy in a service mesh, with the defaults of Istio 1.24 and later. */
@UnknownKeyHint(keys = "outlierDetection", advice = "write it beside mesh, in the edge")
@UnknownKeyHint(
    keys = "loadBalancer",
    advice = "write policy: p2c for LEAST_REQUEST, or round-robin or random")
@NotSimulated("connectionPool tls")
public record MeshSettings(
    @About("How the proxy picks a pod for each attempt; p2c is Istio's LEAST_REQUEST.")
        PolicyName policy,
    @About(
            "The timeout of the route, which covers the proxy's retries and counts against a pod; none if omitted. The edge's timeout is the application's.")
        Optional<Duration> timeout,
    @About("After how long the attempts to an unreachable pod end with a connect failure.")
        Duration connectTimeout,
    @About(
            "Whether calls stay in the caller's zone while it has enough healthy pods; needs outlierDetection.")
        boolean localityLb,
    @About("The proxy's retries, which it makes for each attempt of the application.")
        Retries retries) {

  @Defaults
  public static final MeshSettings DEFAULT =
      new MeshSettings(
          new PolicyName("p2c"), Optional.empty(), Duration.ofSeconds(10), true, Retries.DEFAULT);

  /** The {@code retries} of a VirtualService. */
  @NotSimulated("retryRemoteLocalities retryIgnorePreviousHosts")
  public record Retries(
      @About("The number of retries after the first attempt, as in Istio; 0 to 99.") int attempts,
      @About("The timeout of each attempt; none if omitted.") Optional<Duration> perTryTimeout,
      @About("The conditions under which an attempt is retried, in Envoy's words.")
          RetryConditions retryOn,
      @About("The base of the exponential backoff, which grows to ten times this; 1ms to 1h.")
          Duration backoff) {

    @Defaults
    public static final Retries DEFAULT =
        new Retries(
            2,
            Optional.empty(),
            RetryConditions.parse(
                "connect-failure,refused-stream,unavailable,cancelled,retriable-status-codes"),
            Duration.ofMillis(25));

    public Retries {
      Require.between("attempts", attempts, 0, CallSettings.MOST_ATTEMPTS - 1);
      perTryTimeout.ifPresent(time -> Require.atLeast(Duration.ofMillis(1), "perTryTimeout", time));
      Require.atLeast(Duration.ofMillis(1), "backoff", backoff);
      if (backoff.compareTo(Duration.ofHours(1)) > 0) {
        throw new IllegalArgumentException(
            "backoff: expected at most 1h, got " + Durations.format(backoff));
      }
    }
  }

  public MeshSettings {
    timeout.ifPresent(time -> Require.atLeast(Duration.ofMillis(1), "timeout", time));
    Require.atLeast(Duration.ofMillis(1), "connectTimeout", connectTimeout);
  }

  /** Returns the proxy's retry logic, after {@code ConvertPolicy} in Istio's {@code retry.go}. */
  public CallSettings calls(boolean isGrpc) {
    boolean isEnabled = retries.attempts() > 0;
    Optional<RetryPolicy> policy =
        Optional.of(retries.retryOn().failures(isGrpc))
            .filter(failures -> isEnabled && !failures.isEmpty())
            .map(failures ->
                new RetryPolicy(
                    retries.attempts() + 1,
                    failures,
                    new DurationRange(retries.backoff(), retries.backoff().multipliedBy(10)),
                    RetryPolicy.Jitter.FULL));
    return new CallSettings(
        /* connectTimeout= */ Optional.empty(),
        retries.perTryTimeout().filter(any -> isEnabled),
        policy,
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        false,
        Duration.ZERO);
  }
}
