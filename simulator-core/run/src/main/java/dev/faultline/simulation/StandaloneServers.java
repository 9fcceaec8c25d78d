package dev.faultline.simulation;

import dev.faultline.values.NodeId;
import java.util.List;
import org.apiguardian.api.API;

/**
 * A {@link Deployment} with servers that are not replicas, such as load balancers, caches and
 * single brokers. The partitions {@code isolate} and {@code split} cut them off from clients too.
 * Any other server keeps its clients, because a replica that still answers without its peers is the
 * case to test.
 */
@API(status = API.Status.STABLE)
public interface StandaloneServers {
  /** Returns the servers that replicate no state among themselves. */
  List<NodeId> standaloneServers();
}
