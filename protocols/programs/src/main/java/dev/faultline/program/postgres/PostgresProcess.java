package dev.faultline.program.postgres;

import dev.faultline.program.lockstep.DiskRequest;
import dev.faultline.program.lockstep.DiskRequest.WalWrite;
import dev.faultline.program.lockstep.LockstepServer.Member;
import dev.faultline.program.server.ServerLaunch;
import dev.faultline.program.server.ServerProcess;
import dev.faultline.program.wire.FailureKind;
import dev.faultline.program.wire.PostgresSpec;
import dev.faultline.program.wire.ProcessInputEvent;
import dev.faultline.program.wire.ProcessOutputAction;
import dev.faultline.program.wire.WorkerRequest;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** One incarnation of a PostgreSQL server. The first creates the database and runs the scripts. */
final class PostgresProcess extends ServerProcess {
  /** A fast shutdown, with which PostgreSQL's container image and systemd unit stop it. */
  private static final int SIGINT = 2;

  private static final Pattern FATAL_LINE =
      Pattern.compile("FATAL|PANIC|invalid value|unrecognized");

  private final PostgresInstallation installation;
  private final SimulatedWal wal;

  /** What a new cluster still needs. Until then its disk takes no time. */
  private final Deque<SetUpSession> setUp = new ArrayDeque<>();

  private boolean isSessionRunning;

  /** Starts the server on a cluster that has been recovered. */
  PostgresProcess(
      WorkerRequest request,
      ProcessInputEvent.Start start,
      PostgresSpec spec,
      SimulatedWal wal,
      Runnable heartbeat)
      throws IOException {
    super(request, start, prepare(spec, wal.folder()), heartbeat);
    this.installation = PostgresInstallation.find(spec.binaries());
    this.wal = wal;
    if (!wal.isSetUp()) {
      setUp.addAll(SetUpSession.of(spec));
    }
  }

  private static ServerLaunch prepare(PostgresSpec spec, DataDirectory cluster) throws IOException {
    PostgresInstallation installation = PostgresInstallation.find(spec.binaries());
    PostgresSettings settings = new PostgresSettings(spec.settings(), installation.major());
    cluster.prepareStart(settings.configuration());
    return new ServerLaunch(
        cluster.folder(),
        List.of(installation.program("postgres"), "-D", cluster.folder().path().toString()),
        // Other builds read /dev/urandom with calls that the library does not replace.
        Map.of("LOCKSTEP_NEEDS_OPENSSL", "1"),
        cluster.clientSocket(),
        settings.keepalive(),
        SIGINT);
  }

  @Override
  protected boolean serveDisk(List<DiskRequest> requests) throws IOException {
    boolean canGoOn = false;
    for (DiskRequest request : requests) {
      if (request instanceof WalWrite write && !isSettingUp()) {
        wal.begin(write, kernel);
        continue;
      }
      if (request instanceof WalWrite write) {
        wal.folder().apply(write);
      }
      server.complete(request, true);
      canGoOn = true;
    }
    return canGoOn;
  }

  @Override
  protected DiskRequest endSync(ProcessInputEvent.Synced synced) throws IOException {
    return wal.end(synced.id(), synced.isDurable());
  }

  @Override
  protected List<Member> accept() throws IOException {
    List<Member> forked = server.fork();
    return forked.isEmpty() ? List.of(server.parent()) : forked;
  }

  @Override
  protected Optional<String> causeOfExit(List<String> lines) {
    return lines.stream().filter(FATAL_LINE.asPredicate()).findFirst();
  }

  @Override
  protected boolean isSettingUp() {
    return !setUp.isEmpty();
  }

  @Override
  protected boolean advanceSetUp() throws IOException {
    SetUpSession session = setUp.element();
    if (!isSessionRunning) {
      isSessionRunning = wal.folder().isReady() && connect(session);
      return isSessionRunning;
    }
    if (!session.hasEnded()) {
      return false;
    }
    session
        .error()
        .ifPresent(error ->
            kernel.emit(new ProcessOutputAction.Fail(FailureKind.EXIT, "failed in " + error, "")));
    isSessionRunning = false;
    setUp.remove();
    if (setUp.isEmpty()) {
      wal.setUpHasEnded();
      // These lines have the real time of initdb.
      discardLog();
      kernel.emit(new ProcessOutputAction.Log("created a cluster of " + installation.release()));
    }
    return true;
  }
}
