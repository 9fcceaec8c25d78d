package dev.faultline.protocols.services.config;

import dev.faultline.values.About;
import dev.faultline.values.Defaults;
import dev.faultline.values.NotSimulated;
import dev.faultline.values.Require;
import java.util.Optional;

/** A probe of the kubelet. */
@NotSimulated(value = "httpGet tcpSocket grpc exec path port", see = "endpoint")
@NotSimulated("terminationGracePeriodSeconds")
public record Probe(
    @About("How long after the start of the container the first probe may be sent.")
        int initialDelaySeconds,
    @About("The interval between probes.") int periodSeconds,
    @About("How long a probe waits for its response.") int timeoutSeconds,
    @About("After how many consecutive failures the probe has failed.") int failureThreshold,
    @About("After how many consecutive successes the probe has succeeded.") int successThreshold,
    @About(
            "An endpoint of this service that the probe requests, so that it waits for a thread and makes that endpoint's calls. If omitted, any running process responds at once.")
        Optional<String> endpoint) {

  @Defaults public static final Probe DEFAULT = new Probe(0, 10, 1, 3, 1, Optional.empty());

  public Probe {
    WholeSecondsValidator.require("initialDelaySeconds", initialDelaySeconds, 0);
    WholeSecondsValidator.require("periodSeconds", periodSeconds, 1);
    WholeSecondsValidator.require("timeoutSeconds", timeoutSeconds, 1);
    Require.between("failureThreshold", failureThreshold, 1, 10_000);
    Require.between("successThreshold", successThreshold, 1, 10_000);
  }
}
