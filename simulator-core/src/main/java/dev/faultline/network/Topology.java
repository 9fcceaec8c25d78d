package dev.faultline.network;

import dev.faultline.values.NodeId;
import java.time.Duration;
import org.apiguardian.api.API;

/** What nodes are told of where they all stand. Faults do not change it. */
@API(status = API.Status.STABLE)
public interface Topology {
  /** A network without regions, zones and racks. */
  Topology FLAT =
      new Topology() {
        @Override
        public Locality locality(NodeId node) {
          return Locality.NOWHERE;
        }

        @Override
        public Duration roundTrip(String from, String to) {
          return Duration.ZERO;
        }
      };

  Locality locality(NodeId node);

  /** The usual round trip between two regions; zero where nobody has said. */
  Duration roundTrip(String from, String to);
}
