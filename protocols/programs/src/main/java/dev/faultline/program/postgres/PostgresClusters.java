package dev.faultline.program.postgres;

import dev.faultline.program.wire.ProcessInputEvent;
import dev.faultline.program.wire.WorkerRequest;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The clusters of a worker. That of a node outlives its processes, until the end of the run. */
public final class PostgresClusters {
  /** Names the folder in which a worker caches what it prepares for servers. */
  public static final String CACHE_VARIABLE = "FAULTLINE_SERVER_CACHE";

  private final Runnable heartbeat;
  private final Map<Node, SimulatedWal> wals = new HashMap<>();
  private @Nullable DataDirectoryPool folders;

  private record Node(long run, String host) {}

  /**
   * Creates an empty set.
   *
   * @param heartbeat is called while the worker waits for a real process
   */
  public PostgresClusters(Runnable heartbeat) {
    this.heartbeat = heartbeat;
  }

  public PostgresProcess start(WorkerRequest request, ProcessInputEvent.Start start)
      throws IOException {
    if (folders == null) {
      folders = new DataDirectoryPool(Path.of(System.getenv(CACHE_VARIABLE)), heartbeat);
    }
    PostgresInstallation installation =
        PostgresInstallation.find(start.spec().postgres().orElseThrow().binaries());
    Node node = new Node(WorkerRequest.runOf(request.process()), start.spec().host());
    SimulatedWal wal = wals.get(node);
    if (wal == null) {
      wal = new SimulatedWal(folders.acquire(installation));
      wals.put(node, wal);
    }
    return new PostgresProcess(request, start, installation, wal, folders.library(), heartbeat);
  }

  /** Releases the clusters of a run whose processes have ended. */
  public void endRun(long run) {
    for (Node node : wals.keySet().stream().filter(each -> each.run() == run).toList()) {
      Objects.requireNonNull(folders).release(Objects.requireNonNull(wals.remove(node)).folder());
    }
  }
}
