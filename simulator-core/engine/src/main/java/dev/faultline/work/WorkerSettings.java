package dev.faultline.work;

import dev.faultline.values.Capacity;
import dev.faultline.values.Require;
import org.apiguardian.api.API;

/**
 * The settings of a node's worker pool.
 *
 * @param workers the number of jobs that run concurrently; at least 1
 * @param queue the number of further jobs that may wait
 */
@API(status = API.Status.STABLE)
public record WorkerSettings(int workers, Capacity queue, QueuePolicy policy) {
  public WorkerSettings {
    Require.atLeast(1, "workers", workers);
  }
}
