package dev.faultline.protocols.services.config;

import dev.faultline.values.About;
import dev.faultline.values.Defaults;
import dev.faultline.values.Require;
import dev.faultline.values.Share;
import dev.faultline.values.Shorthand;
import dev.faultline.values.UnknownKeyHint;
import java.time.Duration;
import java.util.Optional;

/** A call to an endpoint. */
@Shorthand("call")
@UnknownKeyHint(
    keys = {
      "retries",
      "attemptTimeout",
      "hedging",
      "budget",
      "throttle",
      "breaker",
      "connections",
      "policy"
    },
    advice = "set it for all calls to the callee, under this service's edges.NAME")
public record CallSpec(
    @About("The endpoint: service/endpoint, or a service that has only one.")
        Optional<EndpointRef> call,
    @About("How often it is called: in turn, or at once inside parallel; 1 to 1000.") int times,
    @About("The probability with which each of these calls is made.") Share probability,
    @About("Whether the request continues if the call, and its fallback, fail.") boolean optional,
    @About("An endpoint to call if the call fails.") Optional<EndpointRef> fallback,
    @About("The timeout of this call with all its attempts, in place of the edge's.")
        Optional<Duration> timeout) {

  @Defaults
  public static final CallSpec DEFAULT =
      new CallSpec(Optional.empty(), 1, Share.ALL, false, Optional.empty(), Optional.empty());

  public CallSpec {
    Require.between("times", times, 1, 1000);
    timeout.ifPresent(time -> Require.atLeast(Duration.ofNanos(1), "timeout", time));
  }
}
