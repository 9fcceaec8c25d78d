package dev.faultline.protocols.balancer.policy;

import dev.faultline.values.AsText;
import dev.faultline.values.NodeId;
import dev.faultline.values.Varied;
import java.util.List;
import java.util.stream.Stream;

/** The name of a built-in or custom policy. */
@AsText(what = "a policy such as round-robin or p2c", pattern = PolicyName.PATTERN)
public record PolicyName(String word) implements Varied {
  public static final String PATTERN = "^[a-z][a-z0-9-]{0,62}$";

  /** Accepts any word: the protocol validates it later, when it knows the custom policies. */
  public static PolicyName parse(String word) {
    return new PolicyName(word);
  }

  /** Returns all standard or all hashing policies if this is one of them, else only this one. */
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
