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
public record Roster(long epoch, long version, NodeId primary, List<NodeId> inSync) {
  public Roster {
    inSync = List.copyOf(inSync);
  }

  Roster orNewer(Roster other) {
    return (epoch == other.epoch ? version >= other.version : epoch > other.epoch) ? this : other;
  }

  Roster with(List<NodeId> servers) {
    return new Roster(epoch, version + 1, primary, servers);
  }
}
