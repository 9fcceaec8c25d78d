package dev.faultline.protocols.sharded;

import dev.faultline.network.Locality;
import dev.faultline.network.Topology;
import dev.faultline.values.NodeId;
import java.time.Duration;

/** The topology that placement sees before semantics 6: unrelated zones, without racks. */
record ZoneOnlyTopology(Topology actual) implements Topology {
  @Override
  public Locality locality(NodeId node) {
    Locality at = actual.locality(node);
    return new Locality("", at.region() + "/" + at.zone(), "");
  }

  @Override
  public Duration roundTrip(String from, String to) {
    return actual.roundTrip(from, to);
  }
}
