package dev.faultline.trace;

import dev.faultline.values.NodeId;
import org.apiguardian.api.API;

/** The fact that the reporting node suspects another. The first sets a fault's detection time. */
@API(status = API.Status.STABLE)
public interface Detection extends Fact {
  NodeId suspect();
}
