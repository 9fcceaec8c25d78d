package dev.faultline.protocols.balancer.system;

import dev.faultline.protocols.balancer.policy.HashingPolicy;
import dev.faultline.protocols.balancer.policy.NonFuzzedBuiltInPolicy;
import dev.faultline.protocols.balancer.policy.OtherSystemsPolicyNames;
import dev.faultline.protocols.balancer.policy.PolicyName;
import dev.faultline.protocols.balancer.policy.PolicyProvider;
import dev.faultline.protocols.balancer.policy.StandardPolicy;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The registry of the policies that scenarios can name: built-in ones, then custom ones. */
public final class PolicyRegistry {
  private final SequencedMap<String, Supplier<PolicyProvider>> byName = new LinkedHashMap<>();

  public PolicyRegistry(List<PolicyProvider> custom) {
    List.of(StandardPolicy.values()).forEach(this::add);
    List.of(HashingPolicy.values()).forEach(policy -> byName.put(policy.word(), policy::provider));
    custom.forEach(this::add);
    // Added last, because a custom policy may already have one of these names.
    List.of(NonFuzzedBuiltInPolicy.values())
        .forEach(policy -> byName.putIfAbsent(policy.word(), () -> policy));
  }

  private void add(PolicyProvider policy) {
    @Nullable String word = policy.word();
    String called = "the policy " + policy.getClass().getName() + " is called '" + word + "'";
    if (word == null || !word.matches(PolicyName.PATTERN)) {
      throw new IllegalArgumentException(
          called + "; expected up to 63 lower-case letters, digits and hyphens, a letter first");
    }
    if (byName.putIfAbsent(word, () -> policy) != null) {
      throw new IllegalArgumentException(called + ", but that name is already taken");
    }
  }

  /** Returns the named provider for one deployment. */
  public PolicyProvider named(PolicyName name) {
    Supplier<PolicyProvider> policy = byName.get(name.word());
    if (policy == null) {
      throw OtherSystemsPolicyNames.unknown(
          "policy", name, List.copyOf(byName.keySet()), "a policy of your own needs --classpath");
    }
    return policy.get();
  }
}
