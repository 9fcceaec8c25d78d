package dev.faultline.program.worker;

import dev.faultline.program.server.ServerProcess;
import dev.faultline.program.wire.ProcessInputEvent;
import dev.faultline.program.wire.WorkerRequest;
import dev.faultline.program.wire.WorkerResponse;
import java.io.IOException;

/** A real server. What goes wrong on the real machine is a failure of the simulator. */
final class RealServerProcess implements NodeProcess {
  private final String name;
  private final ServerProcess server;

  RealServerProcess(RealServers servers, WorkerRequest request, ProcessInputEvent.Start start) {
    this.name = start.spec().entryPoint() + " on " + start.spec().host();
    try {
      this.server = servers.start(request, start);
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
    return new RealServerException("cannot run " + name + ": " + cause.getMessage(), cause);
  }
}
