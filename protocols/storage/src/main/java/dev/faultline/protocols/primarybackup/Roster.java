package dev.faultline.protocols.primarybackup;

import dev.faultline.values.NodeId;
import java.util.List;

/**
 * What monitors keep of a group: PacificA's configuration. It counts once a majority has it.
 *
 * @param version counts the changes within the epoch
 * @param inSync who may be promoted; the primary is one of them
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
