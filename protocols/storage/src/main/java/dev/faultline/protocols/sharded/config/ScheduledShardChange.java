package dev.faultline.protocols.sharded.config;

import dev.faultline.values.About;
import dev.faultline.values.NodeId;
import dev.faultline.values.Require;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** A move or a split that an operator requests at a fixed time. */
public record ScheduledShardChange(
    @About("When it is requested.") Duration at,
    @About("Moves the shard that holds this key.") Optional<String> move,
    @About("The new replicas of the moved shard, its preferred leader first.")
        Optional<List<NodeId>> to,
    @About("Splits a shard so that a new one begins at this key.") Optional<String> split,
    @About("A column of the shard's column group; the default is the first group.")
        Optional<String> column) {
  public ScheduledShardChange {
    Require.withinADay("at", at);
    if (move.isPresent() == split.isPresent() || move.isPresent() != to.isPresent()) {
      throw new IllegalArgumentException(
          "expected either the keys 'move' and 'to', or the key 'split'");
    }
    to = to.map(List::copyOf);
  }

  /** Returns the key that selects the shard. */
  public String key() {
    return move.or(() -> split).orElseThrow();
  }
}
