package dev.faultline.protocols.balancer.policy;

import java.util.ArrayList;
import java.util.List;

/** A policy that ships with Faultline. Unlike a custom one, it declares the settings it reads. */
public interface BuiltInPolicy extends PolicyProvider {
  /** A setting that only some policies read. */
  enum Setting {
    WEIGHTS,
    ACTIVE_REQUEST_BIAS,
    CHOICES,
    /** A policy that reads this remembers latencies, so recovery allows time for them to decay. */
    DECAY,
    FAILURE_PENALTY,
    REPORT_CHOICES,
    REPORT_PERIOD,
    POINTS,
    TABLE_SIZE,
    BALANCE_FACTOR,
    SESSIONS
  }

  /** Returns the settings that this policy reads. Setting any other causes a warning. */
  List<Setting> settings();

  /** Returns all built-in policies. */
  static List<BuiltInPolicy> all() {
    List<BuiltInPolicy> all = new ArrayList<>(List.of(StandardPolicy.values()));
    List.of(HashingPolicy.values()).forEach(policy -> all.add(policy.builtIn()));
    all.addAll(List.of(NonFuzzedBuiltInPolicy.values()));
    return all;
  }
}
