package dev.faultline.protocols.primarybackup;

import dev.faultline.values.NodeId;
import java.util.List;

/**
 * A group's primary and in-sync set: PacificA's configuration. It takes effect once a majority of
 * monitors has stored it.
 *
 * @param version counts the changes within the epoch
 * @param inSync the servers that may be promoted, including the primary
 */
public record GroupConfiguration(long epoch, long version, NodeId primary, List<NodeId> inSync) {
  public GroupConfiguration {
    inSync = List.copyOf(inSync);
  }

  GroupConfiguration orNewer(GroupConfiguration other) {
    return (epoch == other.epoch ? version >= other.version : epoch > other.epoch) ? this : other;
  }

  GroupConfiguration with(List<NodeId> servers) {
    return new GroupConfiguration(epoch, version + 1, primary, servers);
  }
}
