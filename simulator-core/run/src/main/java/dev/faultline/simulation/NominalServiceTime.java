package dev.faultline.simulation;

import dev.faultline.values.NodeId;
import java.time.Duration;
import org.apiguardian.api.API;

/**
 * A {@link Deployment} whose servers wait for neither work nor syncs, so that the factor of a
 * {@code slow} fault would multiply zero.
 */
@API(status = API.Status.STABLE)
public interface NominalServiceTime {
  /**
   * Returns the time per message that the factor multiplies if the scenario sets no service time.
   * It applies only while the server is slowed.
   */
  Duration nominalServiceTime(NodeId server);
}
