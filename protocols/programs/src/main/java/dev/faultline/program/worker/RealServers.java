package dev.faultline.program.worker;

import dev.faultline.program.postgres.PostgresClusters;
import dev.faultline.program.redis.RedisProcess;
import dev.faultline.program.server.ServerProcess;
import dev.faultline.program.server.ServerWorkspace;
import dev.faultline.program.wire.PostgresSpec;
import dev.faultline.program.wire.ProcessInputEvent;
import dev.faultline.program.wire.RedisSpec;
import dev.faultline.program.wire.WorkerRequest;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** Starts the real servers of a worker. Until the first, it touches no file. */
final class RealServers {
  private final Runnable heartbeat;
  private @Nullable ServerWorkspace workspace;
  private @Nullable PostgresClusters clusters;

  RealServers(Runnable heartbeat) {
    this.heartbeat = heartbeat;
  }

  ServerProcess start(WorkerRequest request, ProcessInputEvent.Start start) throws IOException {
    if (workspace == null || clusters == null) {
      workspace = new ServerWorkspace(heartbeat);
      clusters = new PostgresClusters(workspace);
    }
    return switch (start.spec().realServer().orElseThrow()) {
      case PostgresSpec postgres -> clusters.start(request, start, postgres);
      case RedisSpec redis -> RedisProcess.start(request, start, redis, workspace);
    };
  }

  /** Releases what the servers of a run have left, after their processes have ended. */
  void endRun(long run) {
    if (clusters != null) {
      clusters.endRun(run);
    }
  }
}
