package dev.faultline.program.postgres;

import dev.faultline.program.kernel.SimulatedKernel;
import dev.faultline.program.lockstep.LockstepServer;
import dev.faultline.program.lockstep.ServerUser;
import dev.faultline.program.lockstep.WalWrite;
import dev.faultline.program.net.HostTable;
import dev.faultline.program.net.TcpListener;
import dev.faultline.program.net.TcpStack;
import dev.faultline.program.wire.FailureKind;
import dev.faultline.program.wire.PostgresSpec;
import dev.faultline.program.wire.ProcessInputEvent;
import dev.faultline.program.wire.ProcessOutputAction;
import dev.faultline.program.wire.WorkerRequest;
import dev.faultline.program.wire.WorkerResponse;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * One incarnation of a server: it handles an event by giving turns until all its processes wait.
 */
public final class PostgresProcess {
  /** A fast shutdown, with which PostgreSQL's container image and systemd unit stop it. */
  private static final int SIGINT = 2;

  private static final int EIO = 5;

  private final SimulatedKernel kernel;
  private final TcpStack network;
  private final PostgresInstallation installation;
  private final PostgresSettings settings;
  private final SimulatedWal wal;
  private final DataDirectory folder;
  private final LockstepServer server;
  private final ServerLog log;
  private final List<ClientRelay> relays = new ArrayList<>();

  /**
   * What a new cluster still needs. Until then it is closed, silent, and its disk takes no time.
   */
  private final Deque<SetUpSession> setUp = new ArrayDeque<>();

  private boolean isSetUpRunning;
  private boolean isStopping;
  private @Nullable TcpListener listener;

  PostgresProcess(
      WorkerRequest request,
      ProcessInputEvent.Start start,
      PostgresInstallation installation,
      SimulatedWal wal,
      Path library,
      Runnable heartbeat)
      throws IOException {
    PostgresSpec spec = start.spec().postgres().orElseThrow();
    this.kernel = new SimulatedKernel(start.spec(), request.seed(), start.semantics());
    kernel.timers().advanceTo(request.nanoTime(), request.epochNanos());
    this.network = new TcpStack(kernel, new HostTable(start.spec()));
    this.installation = installation;
    this.settings = new PostgresSettings(spec.settings(), installation.major());
    this.wal = wal;
    this.folder = wal.folder();
    if (wal.recover(start.files())) {
      setUp.addAll(SetUpSession.of(spec));
    }
    folder.prepareStart(settings.configuration());
    ProcessBuilder command =
        ServerUser.command(
                library, List.of(installation.program("postgres"), "-D", folder.data().toString()))
            .directory(folder.data().toFile())
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.appendTo(folder.log().toFile()));
    try {
      this.server =
          new LockstepServer(
              command, folder.controlSocket(), kernel.timers(), kernel.random("turns"), heartbeat);
    } catch (IOException e) {
      String output = Files.exists(folder.log()) ? Files.readString(folder.log()).strip() : "";
      throw new IOException(output.isEmpty() ? e.getMessage() : output, e);
    }
    this.log = new ServerLog(folder);
  }

  public WorkerResponse handle(WorkerRequest request) throws IOException {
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
    } else if (setUp.isEmpty()) {
      emitLog();
    }
    network.flush();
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
      server.signal(SIGINT);
    } else if (input instanceof ProcessInputEvent.Synced synced) {
      server.complete(wal.end(synced.id(), synced.isDurable()), synced.isDurable() ? 0 : EIO);
      if (!synced.isDurable()) {
        kernel.emit(new ProcessOutputAction.DiskError());
      }
    }
  }

  /** Serves what the waiting processes need, and returns whether any of them can go on. */
  private boolean step() throws IOException {
    boolean canGoOn = false;
    for (WalWrite write : server.takeWrites()) {
      if (setUp.isEmpty()) {
        wal.begin(write, kernel);
      } else {
        folder.apply(write);
        server.complete(write, 0);
        canGoOn = true;
      }
    }
    for (ClientRelay relay : relays) {
      canGoOn |= relay.pump();
    }
    relays.removeIf(relay -> !relay.isOpen());
    return (setUp.isEmpty() ? acceptClient() : !isStopping && advanceSetUp()) || canGoOn;
  }

  private boolean advanceSetUp() throws IOException {
    SetUpSession session = setUp.element();
    if (!isSetUpRunning) {
      isSetUpRunning = folder.isReady() && connect(session);
      return isSetUpRunning;
    }
    if (!session.hasEnded()) {
      return false;
    }
    session
        .error()
        .ifPresent(error ->
            kernel.emit(new ProcessOutputAction.Fail(FailureKind.EXIT, "failed in " + error, "")));
    isSetUpRunning = false;
    setUp.remove();
    if (setUp.isEmpty()) {
      wal.setUpHasEnded();
      // These lines have the real time of initdb.
      log.takeLines();
      kernel.emit(
          new ProcessOutputAction.Log("created a cluster of PostgreSQL " + installation.version()));
    }
    return true;
  }

  private boolean acceptClient() throws IOException {
    if (listener == null) {
      listener = new TcpListener(kernel, network, PostgresSpec.PORT, settings.keepalive());
    }
    Optional<TcpListener.Stream> client = listener.accept();
    return client.isPresent() && connect(client.get());
  }

  private boolean connect(TcpListener.Stream client) throws IOException {
    relays.add(new ClientRelay(client, server, folder.clientSocket()));
    return true;
  }

  private List<String> emitLog() throws IOException {
    List<String> lines = log.takeLines();
    lines.forEach(line -> kernel.emit(new ProcessOutputAction.Log(line)));
    return lines;
  }

  private void exit() throws IOException {
    Optional<String> cause =
        emitLog().stream()
            .filter(line -> line.matches(".*(FATAL|PANIC|invalid value|unrecognized).*"))
            .findFirst();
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
        setUp.isEmpty() || status == 0
            ? new ProcessOutputAction.Exit(status, reason, "")
            : new ProcessOutputAction.Fail(FailureKind.EXIT, reason, ""));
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
