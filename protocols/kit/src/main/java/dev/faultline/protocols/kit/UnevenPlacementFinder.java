package dev.faultline.protocols.kit;

import dev.faultline.network.Placement;
import dev.faultline.values.NodeId;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/** Finds the failure domain about which a system with a fixed placement of replicas warns. */
public final class UnevenPlacementFinder {
  private final List<Placement.Site> sites;

  /** Considers the domains that have any of the servers that could hold a replica. */
  public UnevenPlacementFinder(List<NodeId> servers, List<Placement.Site> all) {
    sites = all.stream().filter(site -> !Collections.disjoint(site.servers(), servers)).toList();
  }

  /**
   * Describes the widest domain that has more than an even share of some replicas, as in {@code 2
   * replicas in eu}; empty if they are spread evenly.
   */
  public Optional<String> describe(List<NodeId> replicas) {
    for (Placement.Site site : sites) {
      long peers = sites.stream().filter(other -> other.extent() == site.extent()).count();
      long inSite = replicas.stream().filter(site.servers()::contains).count();
      if (inSite > Math.ceilDiv(replicas.size(), peers)) {
        return Optional.of(inSite + " replicas in " + site.name());
      }
    }
    return Optional.empty();
  }
}
