package dev.faultline.protocols.balancer.policy;

import dev.faultline.values.AsText;
import dev.faultline.values.NodeId;
import dev.faultline.values.Varied;
import java.util.List;
import java.util.stream.Stream;

/** The name of a built-in or custom policy. Campaigns vary only the built-in ones. */
@AsText(what = "a policy such as round-robin or p2c", pattern = PolicyName.PATTERN)
public record PolicyName(String word) implements Varied {
  public static final String PATTERN = "^[a-z][a-z0-9-]{0,62}$";

  /**
   * Parses a policy name without validating it, because only the protocol knows the valid names and
   * can suggest one.
   */
  public static PolicyName parse(String word) {
    return new PolicyName(word);
  }

  /** Returns the policies of the same family, key-based or not. A custom policy is not varied. */
  @Override
  public List<PolicyName> variants(List<NodeId> servers) {
    List<PolicyName> standard =
        Stream.of(StandardPolicy.values()).map(policy -> new PolicyName(policy.word())).toList();
    List<PolicyName> hashing =
        Stream.of(HashingPolicy.values()).map(policy -> new PolicyName(policy.word())).toList();
    return Stream.of(standard, hashing)
        .filter(family -> family.contains(this))
        .findFirst()
        .orElse(List.of(this));
  }

  @Override
  public String toString() {
    return word;
  }
}
