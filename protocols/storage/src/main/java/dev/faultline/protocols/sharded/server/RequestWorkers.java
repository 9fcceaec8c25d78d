package dev.faultline.protocols.sharded.server;

import dev.faultline.node.Context;
import dev.faultline.protocols.sharded.config.ShardedConfig;
import dev.faultline.random.Sampler;
import dev.faultline.values.Capacity;
import dev.faultline.work.Jobs;
import dev.faultline.work.QueuePolicy;
import dev.faultline.work.WorkerSettings;
import dev.faultline.work.Workers;
import org.jspecify.annotations.Nullable;

/** The workers of a storage node, which all its shards share. */
final class RequestWorkers {
  /** A request that has queued for this many client timeouts is dropped. */
  private static final int TIMEOUT_IN_RETRIES = 8;

  private final @Nullable Workers<Job> workers;
  private final long timeoutNanos;

  private record Job(Runnable done, Runnable dropped) {}

  private record Work(Context<?> context, Sampler time) implements Jobs<Job> {
    @Override
    public long begin(Job job) {
      return time.sample(context.random().nextLong());
    }

    @Override
    public void done(Job job) {
      job.done().run();
    }

    @Override
    public void shed(Job job, Jobs.Shed why) {
      job.dropped().run();
    }
  }

  RequestWorkers(Context<?> context, ShardedConfig config) {
    WorkerSettings settings =
        new WorkerSettings(config.workers(), Capacity.UNLIMITED, QueuePolicy.DROP_EXPIRED);
    workers =
        config
            .work()
            .map(time -> context.workers(settings, new Work(context, time.sampler())))
            .orElse(null);
    timeoutNanos = config.clientRetry().multipliedBy(TIMEOUT_IN_RETRIES).toNanos();
  }

  void submit(Runnable done, Runnable dropped) {
    if (workers == null) {
      done.run();
    } else {
      workers.submit(new Job(done, dropped), timeoutNanos);
    }
  }
}
