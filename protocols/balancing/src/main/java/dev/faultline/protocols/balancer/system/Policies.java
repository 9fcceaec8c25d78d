package dev.faultline.protocols.balancer.system;

import dev.faultline.protocols.balancer.policy.HashingPolicy;
import dev.faultline.protocols.balancer.policy.PolicyName;
import dev.faultline.protocols.balancer.policy.PolicyProvider;
import dev.faultline.protocols.balancer.policy.RandomTwo;
import dev.faultline.protocols.balancer.policy.StandardPolicy;
import dev.faultline.values.UnknownWordException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The policies that scenarios can name: the standard ones, and then those of users. */
final class Policies {
  private final SequencedMap<String, Supplier<PolicyProvider>> byWord = new LinkedHashMap<>();

  Policies(List<PolicyProvider> own) {
    List.of(StandardPolicy.values()).forEach(this::add);
    List.of(HashingPolicy.values()).forEach(policy -> byWord.put(policy.word(), policy::provider));
    own.forEach(this::add);
    // Added after the first release, so a policy of the user's may have that name.
    byWord.putIfAbsent(RandomTwo.PROVIDER.word(), () -> RandomTwo.PROVIDER);
  }

  private void add(PolicyProvider policy) {
    @Nullable String word = policy.word();
    String called = "the policy " + policy.getClass().getName() + " is called '" + word + "'";
    if (word == null || !word.matches(PolicyName.PATTERN)) {
      throw new IllegalArgumentException(
          called + "; expected up to 63 lower-case letters, digits and hyphens, a letter first");
    }
    if (byWord.putIfAbsent(word, () -> policy) != null) {
      throw new IllegalArgumentException(called + ", as another is already");
    }
  }

  /** The provider for one system. */
  PolicyProvider named(PolicyName name) {
    Supplier<PolicyProvider> policy = byWord.get(name.word());
    if (policy == null) {
      throw new UnknownWordException(
          "policy",
          name.word(),
          List.copyOf(byWord.keySet()),
          "a policy of your own needs --classpath");
    }
    return policy.get();
  }
}
