package dev.faultline.network;

import dev.faultline.values.Require;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The failure domains of a network, and the latency and bandwidth between them.
 *
 * @param matrix round-trip times between regions; symmetric unless both directions are listed
 * @param zoneRoundTrip the round-trip time between zones of a region without a diagonal entry
 * @param regionBandwidth the bandwidth shared by all traffic from one region to another
 */
public record Geography(
    Domains domains,
    List<RoundTrip> matrix,
    Duration zoneRoundTrip,
    Optional<Bandwidth> regionBandwidth) {
  public static final Geography NONE = of(Domains.NONE);

  public Geography {
    matrix = List.copyOf(matrix);
  }

  /** Returns a geography in which distance adds no latency between these domains. */
  public static Geography of(Domains domains) {
    return new Geography(domains, List.of(), Duration.ZERO, Optional.empty());
  }

  /** Returns a copy with other domains and the same distances. */
  public Geography with(Domains others) {
    return new Geography(others, matrix, zoneRoundTrip, regionBandwidth);
  }

  /** Returns the maximum one-way latency that distance adds to a message. */
  public Duration farthest() {
    return Stream.concat(Stream.of(zoneRoundTrip), matrix.stream().map(RoundTrip::time))
        .max(Duration::compareTo)
        .orElseThrow()
        .dividedBy(2);
  }

  /** The round-trip time between two regions; a message from the first to the second takes half. */
  public record RoundTrip(String from, String to, Duration time) {
    public RoundTrip {
      Require.withinADay("a round trip", time);
    }
  }
}
