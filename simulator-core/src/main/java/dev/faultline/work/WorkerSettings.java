package dev.faultline.work;

import dev.faultline.values.Capacity;
import dev.faultline.values.Require;
import org.apiguardian.api.API;

/**
 * The workers of a node.
 *
 * @param workers how many jobs are worked on at once; at least 1
 * @param queue how many more may wait
 */
@API(status = API.Status.STABLE)
public record WorkerSettings(int workers, Capacity queue, QueuePolicy policy) {
  public WorkerSettings {
    Require.atLeast(1, "workers", workers);
  }
}
