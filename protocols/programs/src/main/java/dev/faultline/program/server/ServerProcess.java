package dev.faultline.program.server;

import dev.faultline.program.kernel.SimulatedKernel;
import dev.faultline.program.lockstep.DiskRequest;
import dev.faultline.program.lockstep.LockstepServer;
import dev.faultline.program.lockstep.LockstepServer.Member;
import dev.faultline.program.lockstep.ServerUser;
import dev.faultline.program.net.HostTable;
import dev.faultline.program.net.TcpListener;
import dev.faultline.program.net.TcpStack;
import dev.faultline.program.wire.FailureKind;
import dev.faultline.program.wire.ProcessInputEvent;
import dev.faultline.program.wire.ProcessOutputAction;
import dev.faultline.program.wire.WorkerRequest;
import dev.faultline.program.wire.WorkerResponse;
import java.io.IOException;
import java.net.SocketException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * One incarnation of a server: it handles an event by giving turns until all its processes wait. A
 * subclass ties the server's files to the simulated disk.
 */
public abstract class ServerProcess {
  protected final SimulatedKernel kernel;
  protected final LockstepServer server;

  private final ServerLaunch launch;
  private final int port;
  private final TcpStack network;
  private final ServerLog log;
  private final List<ClientRelay> relays = new ArrayList<>();
  private boolean isStopping;
  private @Nullable TcpListener listener;

  /** The next client, until the real socket has room for it. */
  private TcpListener.@Nullable Stream unconnected;

  protected ServerProcess(
      WorkerRequest request, ProcessInputEvent.Start start, ServerLaunch launch, Runnable heartbeat)
      throws IOException {
    this.kernel = new SimulatedKernel(start.spec(), request.seed());
    kernel.timers().advanceTo(request.nanoTime(), request.epochNanos());
    this.launch = launch;
    this.port = start.spec().realServer().orElseThrow().port();
    this.network = new TcpStack(kernel, new HostTable(start.spec()));
    ServerFolder folder = launch.folder();
    Path output = folder.log();
    Files.deleteIfExists(output);
    Files.deleteIfExists(launch.socket());
    ProcessBuilder command =
        ServerUser.command(folder.library(), launch.command())
            .directory(folder.path().toFile())
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.appendTo(output.toFile()));
    command.environment().putAll(launch.environment());
    try {
      this.server =
          new LockstepServer(
              command, folder.controlSocket(), kernel.timers(), kernel.random("turns"), heartbeat);
    } catch (IOException e) {
      String said = Files.exists(output) ? Files.readString(output).strip() : "";
      throw new IOException(said.isEmpty() ? e.getMessage() : said, e);
    }
    this.log = new ServerLog(folder);
  }

  /** Passes what the processes have asked of the disk on, and returns whether any can go on. */
  protected abstract boolean serveDisk(List<DiskRequest> requests) throws IOException;

  /** Returns the request that a sync of the simulated disk was for. */
  protected abstract DiskRequest endSync(ProcessInputEvent.Synced synced) throws IOException;

  /** Lets the server accept a new connection, and returns those that may serve it. */
  protected abstract List<Member> accept() throws IOException;

  /** Returns which of its last lines explains why the server has exited. */
  protected abstract Optional<String> causeOfExit(List<String> lines);

  /** Returns whether a new server is still being prepared. Until then it is closed and silent. */
  protected boolean isSettingUp() {
    return false;
  }

  /** Returns whether a process can go on. */
  protected boolean advanceSetUp() throws IOException {
    return false;
  }

  public final WorkerResponse handle(WorkerRequest request) throws IOException {
    if (request.input() instanceof ProcessInputEvent.DumpThreads) {
      return new WorkerResponse(
          List.of(new ProcessOutputAction.BusyThreads(List.of())), WorkerResponse.NEVER);
    }
    kernel.timers().advanceTo(request.nanoTime(), request.epochNanos());
    apply(request.input());
    do {
      server.run();
    } while (server.isRunning() && step());
    if (!server.isRunning()) {
      exit();
    } else if (!isSettingUp()) {
      emitLog();
    }
    network.flush();
    relays.forEach(ClientRelay::reportLockWait);
    return new WorkerResponse(
        kernel.takeOutputs(), Math.min(kernel.timers().next(), server.nextDeadline()));
  }

  private void apply(ProcessInputEvent input) throws IOException {
    if (input instanceof ProcessInputEvent.Receive receive) {
      network.receive(receive.peer(), receive.segment());
    } else if (input instanceof ProcessInputEvent.Disconnect disconnect) {
      network.disconnect(disconnect.peer());
    } else if (input instanceof ProcessInputEvent.Stop) {
      isStopping = true;
      server.signal(launch.stopSignal());
    } else if (input instanceof ProcessInputEvent.Synced synced) {
      server.complete(endSync(synced), synced.isDurable());
      if (!synced.isDurable()) {
        kernel.emit(new ProcessOutputAction.DiskError());
      }
    }
  }

  /** Serves what the waiting processes need, and returns whether any of them can go on. */
  private boolean step() throws IOException {
    boolean canGoOn = serveDisk(server.takeRequests());
    for (ClientRelay relay : relays) {
      canGoOn |= relay.pump();
    }
    relays.removeIf(relay -> !relay.isOpen());
    return (isSettingUp() ? !isStopping && advanceSetUp() : acceptClient()) || canGoOn;
  }

  private boolean acceptClient() throws IOException {
    if (listener == null && Files.exists(launch.socket())) {
      listener = new TcpListener(kernel, network, port, launch.keepalive());
    }
    if (unconnected == null && listener != null) {
      unconnected = listener.accept().orElse(null);
    }
    if (unconnected == null || !connect(unconnected)) {
      return false;
    }
    unconnected = null;
    return true;
  }

  /** Returns false if the real socket's backlog is full, as while the server waits for its disk. */
  protected final boolean connect(TcpListener.Stream client) throws IOException {
    SocketChannel socket = SocketChannel.open(StandardProtocolFamily.UNIX);
    try {
      socket.configureBlocking(false);
      socket.connect(UnixDomainSocketAddress.of(launch.socket()));
    } catch (SocketException isFull) {
      socket.close();
      return false;
    }
    relays.add(new ClientRelay(client, server, socket, accept()));
    return true;
  }

  protected final void discardLog() throws IOException {
    log.takeLines();
  }

  private List<String> emitLog() throws IOException {
    List<String> lines = log.takeLines();
    lines.forEach(line -> kernel.emit(new ProcessOutputAction.Log(line)));
    return lines;
  }

  private void exit() throws IOException {
    serveDisk(List.of());
    Optional<String> cause = causeOfExit(emitLog());
    for (ClientRelay relay : relays) {
      relay.pump();
    }
    destroy();
    network.abortAll();
    int status = server.exitStatus();
    String reason =
        "exited with status "
            + status
            + cause.filter(any -> status != 0).map(line -> "; it logged " + line).orElse("");
    // A restart would not help a server that its settings keep from starting at all.
    kernel.emit(
        isSettingUp() && status != 0
            ? new ProcessOutputAction.Fail(FailureKind.EXIT, reason, "")
            : new ProcessOutputAction.Exit(status, reason, ""));
  }

  /** Ends all processes at once, so that none commits or answers any more. */
  public void destroy() throws IOException {
    server.close();
    log.close();
    for (ClientRelay relay : relays) {
      relay.close();
    }
    relays.clear();
  }
}
