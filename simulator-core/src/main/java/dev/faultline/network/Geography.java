package dev.faultline.network;

import dev.faultline.values.Require;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apiguardian.api.API;

/**
 * The failure domains of a network, and what lies between them.
 *
 * @param matrix round trips between regions; each holds the other way too, unless that has its own
 * @param zoneRoundTrip between zones of a region for which the matrix has none to itself
 * @param regionBandwidth shared by all that one region sends to another
 */
@API(status = API.Status.STABLE)
public record Geography(
    Domains domains,
    List<RoundTrip> matrix,
    Duration zoneRoundTrip,
    Optional<Bandwidth> regionBandwidth) {
  public static final Geography NONE = of(Domains.NONE);

  public Geography {
    matrix = List.copyOf(matrix);
  }

  /** Domains with no distance between them. */
  public static Geography of(Domains domains) {
    return new Geography(domains, List.of(), Duration.ZERO, Optional.empty());
  }

  /** The same distances between other domains. */
  public Geography with(Domains others) {
    return new Geography(others, matrix, zoneRoundTrip, regionBandwidth);
  }

  /** The most that distance adds to the travel time of a message. */
  public Duration farthest() {
    return Stream.concat(Stream.of(zoneRoundTrip), matrix.stream().map(RoundTrip::time))
        .max(Duration::compareTo)
        .orElseThrow()
        .dividedBy(2);
  }

  /** A cell of the matrix; a message from the one region to the other takes half of the time. */
  public record RoundTrip(String from, String to, Duration time) {
    public RoundTrip {
      Require.withinADay("a round trip", time);
    }
  }
}
