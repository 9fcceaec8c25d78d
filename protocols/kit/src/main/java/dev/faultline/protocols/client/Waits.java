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

/** How long nodes wait for answers: on a slow network, and at most. */
@API(status = API.Status.STABLE)
public final class Waits {
  private Waits() {}

  /**
   * The usual wait, or a longer one if it would be over before so many round trips.
   *
   * @param roundTrips one more than the answer takes, which leaves time for disks
   * @return in whole milliseconds, unless it is the usual one
   */
  public static Duration fitting(Duration usual, int roundTrips, Duration roundTrip) {
    Duration needed = roundTrip.multipliedBy(roundTrips);
    return needed.compareTo(usual) <= 0 ? usual : Duration.ofMillis(needed.toMillis() + 1);
  }

  /**
   * A configuration in which a wait that the scenario leaves out is long enough.
   *
   * @param setting the name of the wait
   * @param stated the settings that the scenario states
   * @param least a default that is so long stays
   * @param longer replaces a shorter one, up to the 24h that a wait may have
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

  /** What {@code clientRetry} means in every protocol. */
  public static Timeout ofClients(Duration clientRetry) {
    return new Timeout(
        "clientRetry",
        clientRetry,
        Waiting.CLIENTS,
        1,
        "clients ask another server before the first can answer");
  }

  /**
   * What {@code retry} means where one server has others do something for its clients: it is a
   * client of theirs.
   */
  public static Timeout ofRequests(DurationRange retry) {
    return new Timeout(
        "retry",
        retry.max(),
        Waiting.CLIENTS,
        1,
        "services are asked again before they can answer");
  }

  /**
   * What {@code electionTimeout} means where leaders are elected.
   *
   * @param quorum how many servers have to vote at least
   */
  public static Timeout ofElections(Duration longest, int quorum) {
    return new Timeout(
        "electionTimeout", longest, Waiting.SERVERS, quorum, "no server can win an election");
  }

  /**
   * A time that a server waits for another, be it the nearest.
   *
   * @param otherwise as in {@link Timeout}
   */
  public static Timeout ofPeer(String setting, Duration longest, String otherwise) {
    // The server's own answer counts as one.
    return new Timeout(setting, longest, Waiting.SERVERS, 2, otherwise);
  }

  /** What {@code patience} means where a coordinator collects votes. */
  public static Timeout ofVotes(Duration patience) {
    return ofPeer("patience", patience, "transactions are aborted before their votes arrive");
  }

  /**
   * What {@code patience} means where proposers compete.
   *
   * @param quorum how many servers have to answer at least
   */
  public static Timeout ofBallots(Duration longest, int quorum) {
    return new Timeout("patience", longest, Waiting.SERVERS, quorum, "no ballot can succeed");
  }
}
