package dev.faultline.trace;

import dev.faultline.values.NodeId;
import org.apiguardian.api.API;

/**
 * The fact that the reporting node suspects another node of having failed. The first such report
 * for a fault determines that fault's time to detect.
 */
@API(status = API.Status.STABLE)
public interface Detection extends Fact {
  NodeId suspect();
}
