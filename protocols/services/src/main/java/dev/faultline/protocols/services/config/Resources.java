package dev.faultline.protocols.services.config;

import dev.faultline.values.About;
import dev.faultline.values.Defaults;
import java.util.Optional;

/** The requests and limits of a pod. An omitted request equals its limit, as in Kubernetes. */
public record Resources(
    @About("What the scheduler reserves; the CPU request is also the pod's weight on a busy host.")
        Amounts requests,
    @About("A pod is throttled at its CPU limit. Memory use is not simulated.") Amounts limits) {

  @Defaults public static final Resources NONE = new Resources(Amounts.NONE, Amounts.NONE);

  public record Amounts(
      @About("Cores, such as 2, 0.5 or 500m.") Optional<Cpu> cpu,
      @About("Bytes, such as 512Mi or 2G.") Optional<Memory> memory) {

    @Defaults public static final Amounts NONE = new Amounts(Optional.empty(), Optional.empty());
  }

  public Resources {
    if (requests.cpu().isPresent()
        && limits.cpu().filter(limit -> limit.millicores() > 0).isPresent()
        && requests.cpu().get().millicores() > limits.cpu().get().millicores()) {
      throw new IllegalArgumentException(
          "requests.cpu: expected at most the limit of "
              + limits.cpu().get()
              + ", got "
              + requests.cpu().get());
    }
  }

  /** Returns the requested millicores; 0 for none. */
  public long cpuRequest() {
    return requests.cpu().or(limits::cpu).map(Cpu::millicores).orElse(0L);
  }

  /** Returns the requested bytes; 0 for none. */
  public long memoryRequest() {
    return requests.memory().or(limits::memory).map(Memory::bytes).orElse(0L);
  }
}
