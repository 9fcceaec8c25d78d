package dev.faultline.simulation;

import java.time.Duration;
import org.apiguardian.api.API;

/**
 * A timeout of the system under test. The system does not work properly on a network where
 * responses take longer.
 *
 * @param setting the name of the setting in the system's configuration
 * @param longest the longest time that the node ever waits under this configuration
 * @param waiting which nodes use the timeout
 * @param answers how many servers have to answer at least; a server's own answer counts
 * @param otherwise the consequence of missing it, as a phrase that follows a colon: {@code "no
 *     server can win an election"}
 */
@API(status = API.Status.STABLE)
public record Timeout(
    String setting, Duration longest, Waiting waiting, int answers, String otherwise) {
  /** The nodes that wait for responses from servers. */
  public enum Waiting {
    /** Every client uses the timeout. */
    CLIENTS,
    /** The servers that are members from the start use the timeout. */
    SERVERS
  }
}
