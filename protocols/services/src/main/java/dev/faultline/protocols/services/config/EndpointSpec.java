package dev.faultline.protocols.services.config;

import dev.faultline.random.Distribution;
import dev.faultline.values.About;
import dev.faultline.values.Defaults;
import dev.faultline.values.DefinesWork;
import dev.faultline.values.Share;
import dev.faultline.values.Spelled;
import dev.faultline.values.UnknownKeyHint;
import java.time.Duration;
import java.util.List;

/** What a request to an endpoint does, in the order of these components. */
@UnknownKeyHint(
    keys = {"latency", "duration", "time", "delay"},
    advice = "write the CPU time of a request as cpu: 5ms, and its further time as wait: 20ms")
@UnknownKeyHint(keys = "errorRate", advice = "write errors: 1%")
@UnknownKeyHint(
    keys = {"timeout", "retries"},
    advice = "set it in the caller, under edges.NAME for this service")
public record EndpointSpec(
    @DefinesWork @About("The CPU time of a request.") Distribution cpu,
    @About("The share of requests that fail after their CPU work.") Share errors,
    @Spelled("wait")
        @DefinesWork
        @About("Further time in which it holds its thread but no CPU, such as for I/O.")
        Distribution waitTime,
    @About("The calls to other services, one after the other.") List<CallStep> calls) {

  @Defaults
  public static final EndpointSpec DEFAULT =
      new EndpointSpec(
          new Distribution.Constant(Duration.ofMillis(1)),
          Share.NONE,
          new Distribution.Constant(Duration.ZERO),
          List.of());

  public EndpointSpec {
    calls = List.copyOf(calls);
  }
}
