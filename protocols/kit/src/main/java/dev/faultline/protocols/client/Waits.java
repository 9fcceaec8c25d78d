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

/**
 * Helpers for timeouts: they lengthen default timeouts on slow networks, and describe common
 * timeouts so that a run can warn when its network is too slow for them.
 */
@API(status = API.Status.STABLE)
public final class Waits {
  private Waits() {}

  /**
   * Returns the timeout {@code usual}, lengthened to this many round trips if it is shorter.
   *
   * @param roundTrips the round trips that a response takes, plus one to leave time for disks
   * @return {@code usual}, or else a whole number of milliseconds
   */
  public static Duration fitting(Duration usual, int roundTrips, Duration roundTrip) {
    Duration needed = roundTrip.multipliedBy(roundTrips);
    return needed.compareTo(usual) <= 0 ? usual : Duration.ofMillis(needed.toMillis() + 1);
  }

  /**
   * Returns the configuration with one timeout lengthened, if the scenario does not set that
   * timeout and its default is too short.
   *
   * @param setting the name of the timeout
   * @param stated the names of the settings that the scenario sets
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
        "clients retry on another server before the first can answer");
  }

  /** Declares the timeout {@code retry} of a server that calls other services for its clients. */
  public static Timeout ofRequests(DurationRange retry) {
    return new Timeout(
        "retry",
        retry.max(),
        Waiting.CLIENTS,
        1,
        "requests are retried before services can answer");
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
   * Declares a timeout within which a server needs a response from any one other server, even the
   * nearest.
   *
   * @param otherwise what goes wrong if responses take longer; see {@link Timeout}
   */
  public static Timeout ofPeer(String setting, Duration longest, String otherwise) {
    // The server itself counts as one of the two responses.
    return new Timeout(setting, longest, Waiting.SERVERS, 2, otherwise);
  }

  /** Declares the timeout of a coordinator that collects votes. */
  public static Timeout ofVotes(Duration timeout) {
    return ofPeer("timeout", timeout, "transactions are aborted before their votes arrive");
  }

  /**
   * Declares the timeout {@code timeout}: how long a Paxos proposer waits for a quorum before its
   * next ballot.
   *
   * @param quorum the minimum number of servers that must respond
   */
  public static Timeout ofBallots(Duration longest, int quorum) {
    return new Timeout("timeout", longest, Waiting.SERVERS, quorum, "no ballot can succeed");
  }
}
