package dev.faultline.protocols.counter;

import dev.faultline.values.NodeId;
import java.util.List;

/**
 * @deprecated Use {@link CounterNodeFactory}.
 */
@Deprecated
public final class CounterNodes extends CounterNodeFactory {
  public CounterNodes(CounterConfig config, List<NodeId> servers, CounterRules rules) {
    super(config, servers, rules);
  }
}
