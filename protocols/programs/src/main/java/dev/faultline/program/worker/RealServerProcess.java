package dev.faultline.program.worker;

import dev.faultline.program.postgres.PostgresClusters;
import dev.faultline.program.postgres.PostgresProcess;
import dev.faultline.program.wire.ProcessInputEvent;
import dev.faultline.program.wire.WorkerRequest;
import dev.faultline.program.wire.WorkerResponse;
import java.io.IOException;

/** A real server. What goes wrong on the real machine is a failure of the simulator. */
final class RealServerProcess implements NodeProcess {
  private final String host;
  private final PostgresProcess server;

  RealServerProcess(
      PostgresClusters clusters, WorkerRequest request, ProcessInputEvent.Start start) {
    this.host = start.spec().host();
    try {
      this.server = clusters.start(request, start);
    } catch (IOException e) {
      throw failure(e);
    }
  }

  @Override
  public WorkerResponse handle(WorkerRequest request) {
    try {
      return server.handle(request);
    } catch (IOException e) {
      throw failure(e);
    }
  }

  @Override
  public boolean destroy() {
    try {
      server.destroy();
      return true;
    } catch (IOException e) {
      throw failure(e);
    }
  }

  private RealServerException failure(IOException cause) {
    return new RealServerException(
        "cannot run PostgreSQL on " + host + ": " + cause.getMessage(), cause);
  }
}
