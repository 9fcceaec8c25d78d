package dev.faultline.network;

import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The topology of a run: a geography with the nodes placed in it. */
final class GeoTopology implements Topology {
  private final Placement placement;
  private final Duration zoneRoundTrip;
  private final Map<List<String>, Duration> matrix = new HashMap<>();

  GeoTopology(Geography geography, Placement placement) {
    this.placement = placement;
    this.zoneRoundTrip = geography.zoneRoundTrip();
    for (Geography.RoundTrip cell : geography.matrix()) {
      matrix.put(List.of(cell.from(), cell.to()), cell.time());
      matrix.putIfAbsent(List.of(cell.to(), cell.from()), cell.time());
    }
  }

  @Override
  public Locality locality(NodeId node) {
    return placement.locality(node);
  }

  @Override
  public Duration roundTrip(String from, String to) {
    return from.equals(to) ? Duration.ZERO : matrix.getOrDefault(List.of(from, to), Duration.ZERO);
  }

  /** Returns the one-way latency that distance adds to a message. */
  long oneWayNanos(Locality from, Locality to) {
    boolean acrossZones = from.region().equals(to.region()) && !from.zone().equals(to.zone());
    Duration roundTrip =
        acrossZones
            ? matrix.getOrDefault(List.of(from.region(), to.region()), zoneRoundTrip)
            : roundTrip(from.region(), to.region());
    return roundTrip.toNanos() / 2;
  }
}
