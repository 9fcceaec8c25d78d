package dev.faultline.protocols.balancer.policy;

import java.util.List;
import java.util.Locale;

/**
 * The built-in policies that campaigns never draw. They are newer than the first release, so
 * drawing them would change existing campaigns, and a custom policy of the same name takes
 * precedence.
 */
public enum NonFuzzedBuiltInPolicy implements BuiltInPolicy {
  RANDOM_TWO;

  @Override
  public String word() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  @Override
  public Policy create(PolicySettings settings) {
    return switch (this) {
      case RANDOM_TWO -> new RandomTwoLeastConnections();
    };
  }

  @Override
  public List<Setting> settings() {
    return switch (this) {
      case RANDOM_TWO -> List.of(Setting.WEIGHTS);
    };
  }
}
