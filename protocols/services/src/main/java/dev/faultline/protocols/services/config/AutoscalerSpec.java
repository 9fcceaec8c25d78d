package dev.faultline.protocols.services.config;

import dev.faultline.values.About;
import dev.faultline.values.NotSimulated;
import dev.faultline.values.Require;
import dev.faultline.values.UnknownKeyHint;
import java.util.Optional;

/** A horizontal pod autoscaler. With two metrics, the higher recommendation applies. */
@UnknownKeyHint(
    keys = {
      "metrics",
      "averageUtilization",
      "targetCPUUtilizationPercentage",
      "targetCPU",
      "cpu",
      "target"
    },
    advice = "write the target in percent of the CPU request, as cpuUtilization: 70")
@UnknownKeyHint(
    keys = "averageValue",
    advice = "write the target for the busy threads of a pod, as busyThreads: 10")
@NotSimulated("scaleTargetRef")
public record AutoscalerSpec(
    @About("The lowest number of replicas; 1 if omitted.") Optional<Integer> minReplicas,
    @About("The highest number of replicas.") int maxReplicas,
    @About("The target for the mean CPU use, in percent of the request (averageUtilization).")
        Optional<Integer> cpuUtilization,
    @About("The target for the mean number of busy threads of a pod (averageValue).")
        Optional<Double> busyThreads,
    @About("Limits on how fast it scales; if omitted, it grows to at most max(2n, 4) per period.")
        Optional<ScalingBehavior> behavior) {

  public AutoscalerSpec {
    minReplicas.ifPresent(min -> Require.between("minReplicas", min, 1, ServiceSpec.MAX_REPLICAS));
    Require.between("maxReplicas", maxReplicas, minReplicas.orElse(1), ServiceSpec.MAX_REPLICAS);
    cpuUtilization.ifPresent(percent -> Require.between("cpuUtilization", percent, 1, 10_000));
    busyThreads.ifPresent(threads -> Require.between("busyThreads", threads, 0.001, 1_000_000));
    if (cpuUtilization.isEmpty() && busyThreads.isEmpty()) {
      throw new IllegalArgumentException(
          "expected a target: cpuUtilization, such as 70, or busyThreads");
    }
  }

  public int lowestReplicas() {
    return minReplicas.orElse(1);
  }
}
