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

  /** A campaign about somebody's own policy stays with it. */
  @Override
  public List<PolicyName> variants(List<NodeId> servers) {
    List<PolicyName> standard =
        Stream.of(StandardPolicy.values()).map(policy -> new PolicyName(policy.word())).toList();
    return standard.contains(this) ? standard : List.of(this);
  }

  @Override
  public String toString() {
    return word;
  }
}
