package dev.faultline.trace;

import dev.faultline.values.NodeId;
import org.apiguardian.api.API;

/**
 * The fact that its node takes another for failed. The time to detect a fault ends with the first.
 */
@API(status = API.Status.STABLE)
public interface Detection extends Fact {
  NodeId suspect();
}
