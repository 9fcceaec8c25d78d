package dev.faultline.protocols.balancer.policy;

import dev.faultline.values.AsText;
import dev.faultline.values.NodeId;
import dev.faultline.values.Varied;
import java.util.List;
import java.util.stream.Stream;

/** The word for a policy, which may be one of the class path. Campaigns draw the standard ones. */
@AsText(what = "a policy such as round-robin or p2c", pattern = PolicyName.PATTERN)
public record PolicyName(String word) implements Varied {
  public static final String PATTERN = "^[a-z][a-z0-9-]{0,62}$";

  /** Takes any word: only the protocol knows which there are, and can name the nearest. */
  public static PolicyName parse(String word) {
    return new PolicyName(word);
  }

  /**
   * A campaign about a policy that goes by keys stays with such, and one about somebody's own with
   * that.
   */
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
