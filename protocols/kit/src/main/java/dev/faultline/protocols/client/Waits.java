package dev.faultline.protocols.client;

import dev.faultline.simulation.Timeout;
import dev.faultline.simulation.Timeout.Waiting;
import dev.faultline.values.DurationRange;
import dev.faultline.values.RecordShape;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.apiguardian.api.API;

/** Timeouts: helpers that adapt defaults to slow networks, and declarations of common ones. */
@API(status = API.Status.STABLE)
public final class Waits {
  private Waits() {}

  /**
   * Returns the default timeout, raised if it would expire within this many round trips.
   *
   * @param roundTrips one more than the response takes, which leaves time for disks
   * @return whole milliseconds, unless it is the default
   */
  public static Duration fitting(Duration usual, int roundTrips, Duration roundTrip) {
    Duration needed = roundTrip.multipliedBy(roundTrips);
    return needed.compareTo(usual) <= 0 ? usual : Duration.ofMillis(needed.toMillis() + 1);
  }

  /**
   * Returns a configuration in which a timeout that the scenario omits is long enough.
   *
   * @param setting the name of the timeout
   * @param stated the settings that the scenario states
   * @param least the shortest default that is kept
   * @param longer replaces a shorter default, capped at 24h
   */
  @SuppressWarnings("unchecked") // A copy of a record has the class of the record.
  public static <C extends Record> C lengthened(
      C config, String setting, Set<String> stated, Duration least, Duration longer) {
    RecordShape shape = RecordShape.of(config.getClass());
    int component =
        IntStream.range(0, shape.size())
            .filter(i -> shape.key(i).equals(setting))
            .findFirst()
            .orElseThrow();
    boolean tooShort =
        shape.read(config, component) instanceof Duration wait && wait.compareTo(least) < 0;
    return tooShort && !stated.contains(setting)
        ? (C)
            shape
                .with(config, component, Collections.min(List.of(longer, Duration.ofDays(1))))
                .orElse(config)
        : config;
  }

  /** Declares the timeout {@code clientRetry}, which means the same in every protocol. */
  public static Timeout ofClients(Duration clientRetry) {
    return new Timeout(
        "clientRetry",
        clientRetry,
        Waiting.CLIENTS,
        1,
        "clients ask another server before the first can answer");
  }

  /** Declares the timeout {@code retry} of a server that calls other services for its clients. */
  public static Timeout ofRequests(DurationRange retry) {
    return new Timeout(
        "retry",
        retry.max(),
        Waiting.CLIENTS,
        1,
        "services are asked again before they can answer");
  }

  /**
   * Declares the timeout {@code electionTimeout}.
   *
   * @param quorum the minimum number of servers that must vote
   */
  public static Timeout ofElections(Duration longest, int quorum) {
    return new Timeout(
        "electionTimeout", longest, Waiting.SERVERS, quorum, "no server can win an election");
  }

  /**
   * Declares a timeout for the response of one other server, which may be the nearest.
   *
   * @param otherwise as in {@link Timeout}
   */
  public static Timeout ofPeer(String setting, Duration longest, String otherwise) {
    // The server itself counts as one of the two responses.
    return new Timeout(setting, longest, Waiting.SERVERS, 2, otherwise);
  }

  /** Declares the timeout of a coordinator that collects votes. */
  public static Timeout ofVotes(Duration timeout) {
    return ofPeer("patience", timeout, "transactions are aborted before their votes arrive");
  }

  /**
   * Declares the timeout of competing proposers.
   *
   * @param quorum the minimum number of servers that must respond
   */
  public static Timeout ofBallots(Duration longest, int quorum) {
    return new Timeout("patience", longest, Waiting.SERVERS, quorum, "no ballot can succeed");
  }
}
