package dev.faultline.protocols.balancer.policy;

import dev.faultline.values.Capacity;
import java.time.Duration;
import java.util.Optional;
import org.apiguardian.api.API;

/** The settings that policies can read. */
@API(status = API.Status.STABLE)
public interface PolicySettings {
  /** Returns how many servers to sample and compare. */
  int choices();

  /** Returns how strongly active requests lower a server's effective weight. */
  double activeRequestBias();

  /** Returns the time in which a measured latency decays to 1/e. */
  Duration decay();

  /** Returns the minimum latency to record for a failure. */
  Duration failurePenalty();

  /** Returns the interval between a server's reports. */
  Duration reportPeriod();

  /** Returns how many load reports to sample and compare. */
  Capacity reportChoices();

  /** Returns the hashing settings, or empty for the defaults. */
  default Optional<HashSettings> hashing() {
    return Optional.empty();
  }
}
