package dev.faultline.simulation;

import java.time.Duration;
import org.apiguardian.api.API;

/**
 * A time after which a node of a system no longer waits for answers. On a network where those take
 * longer, the system does not work as it should.
 *
 * @param setting the name of what decides it, in the system's configuration
 * @param longest the longest time that the node ever waits under this configuration
 * @param waiting who waits
 * @param answers how many servers have to answer at least; a server's own answer counts
 * @param otherwise what becomes of it when they do not, in words that follow a colon: {@code "no
 *     server can win an election"}
 */
@API(status = API.Status.STABLE)
public record Timeout(
    String setting, Duration longest, Waiting waiting, int answers, String otherwise) {
  /** Who waits for servers. */
  public enum Waiting {
    /** Each client. */
    CLIENTS,
    /** Servers that are members from the start. */
    SERVERS
  }
}
