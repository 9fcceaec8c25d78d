package dev.faultline.program.postgres;

import dev.faultline.program.server.ServerProcess;
import dev.faultline.program.server.ServerWorkspace;
import dev.faultline.program.wire.PostgresSpec;
import dev.faultline.program.wire.ProcessInputEvent;
import dev.faultline.program.wire.WorkerRequest;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;

/** The clusters of a worker. That of a node outlives its processes, until the end of the run. */
public final class PostgresClusters {
  private final Runnable heartbeat;
  private final DataDirectoryPool folders;
  private final Map<Node, SimulatedWal> wals = new HashMap<>();

  private record Node(long run, String host) {}

  public PostgresClusters(ServerWorkspace workspace) {
    this.heartbeat = workspace.heartbeat();
    this.folders = new DataDirectoryPool(workspace);
  }

  public ServerProcess start(
      WorkerRequest request, ProcessInputEvent.Start start, PostgresSpec spec) throws IOException {
    Node node = new Node(WorkerRequest.runOf(request.process()), start.spec().host());
    SimulatedWal wal = wals.get(node);
    if (wal == null) {
      wal = new SimulatedWal(folders.acquire(PostgresInstallation.find(spec.binaries())));
      wals.put(node, wal);
    }
    wal.recover(start.files());
    return new PostgresProcess(request, start, spec, wal, heartbeat);
  }

  /** Releases the clusters of a run whose processes have ended. */
  public void endRun(long run) {
    for (Node node : wals.keySet().stream().filter(each -> each.run() == run).toList()) {
      folders.release(Objects.requireNonNull(wals.remove(node)).folder());
    }
  }
}
