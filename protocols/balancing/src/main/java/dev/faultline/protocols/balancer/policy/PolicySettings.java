package dev.faultline.protocols.balancer.policy;

import dev.faultline.values.Capacity;
import java.time.Duration;
import java.util.Optional;
import org.apiguardian.api.API;

/** The part of the configuration that is for policies. */
@API(status = API.Status.STABLE)
public interface PolicySettings {
  /** How many servers to draw and compare. */
  int choices();

  /** How strongly active requests lower a weight. */
  double activeRequestBias();

  /** The time in which a measured latency fades to 1/e. */
  Duration decay();

  /** The least latency that a failure counts as. */
  Duration failurePenalty();

  /** How often servers report. */
  Duration reportPeriod();

  /** How many reports to draw and compare. */
  Capacity reportChoices();

  /** Empty for the defaults. */
  default Optional<HashSettings> hashing() {
    return Optional.empty();
  }
}
