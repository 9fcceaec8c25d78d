package dev.faultline.program.redis;

import dev.faultline.program.lockstep.DiskRequest;
import dev.faultline.program.lockstep.LockstepServer.Member;
import dev.faultline.program.server.RealFiles;
import dev.faultline.program.server.ServerFolder;
import dev.faultline.program.server.ServerLaunch;
import dev.faultline.program.server.ServerProcess;
import dev.faultline.program.server.ServerWorkspace;
import dev.faultline.program.wire.ProcessInputEvent;
import dev.faultline.program.wire.ProcessOutputAction;
import dev.faultline.program.wire.RedisSpec;
import dev.faultline.program.wire.WorkerRequest;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;

/** One incarnation of a Redis or Valkey server. It keeps only what its simulated disk has. */
public final class RedisProcess extends ServerProcess {
  private static final int SIGTERM = 15;

  private final ServerFolder folder;
  private final MirroredFiles files;
  private final Map<Long, DiskRequest> syncs = new HashMap<>();
  private long lastSync;

  private RedisProcess(
      WorkerRequest request,
      ProcessInputEvent.Start start,
      ServerLaunch launch,
      MirroredFiles files,
      Runnable heartbeat)
      throws IOException {
    super(request, start, launch, heartbeat);
    this.folder = launch.folder();
    this.files = files;
  }

  public static ServerProcess start(
      WorkerRequest request,
      ProcessInputEvent.Start start,
      RedisSpec spec,
      ServerWorkspace workspace)
      throws IOException {
    ServerFolder folder = workspace.newFolder();
    RedisSettings settings = new RedisSettings(spec.settings());
    ServerLaunch launch =
        new ServerLaunch(
            folder,
            settings.command(RedisInstallation.find(spec.binaries())),
            Map.of("TZ", "UTC"),
            folder.path().resolve(RedisSettings.SOCKET),
            settings.keepalive(),
            SIGTERM);
    MirroredFiles files =
        new MirroredFiles(folder.path().resolve(RedisSettings.DATA), start.files());
    return new RedisProcess(request, start, launch, files, workspace.heartbeat());
  }

  @Override
  protected boolean serveDisk(List<DiskRequest> requests) throws IOException {
    files
        .takeChanges(kernel.timers().epochNanos())
        .forEach(change -> kernel.emit(new ProcessOutputAction.Change(change)));
    boolean canGoOn = false;
    for (DiskRequest request : requests) {
      OptionalInt inode =
          request instanceof DiskRequest.FileSync sync
              ? files.simulatedInode(sync.inode())
              : OptionalInt.empty();
      if (inode.isPresent()) {
        syncs.put(++lastSync, request);
        kernel.emit(new ProcessOutputAction.Sync(lastSync, inode.getAsInt()));
      } else {
        // The file has been deleted.
        server.complete(request, true);
        canGoOn = true;
      }
    }
    return canGoOn;
  }

  @Override
  protected DiskRequest endSync(ProcessInputEvent.Synced synced) {
    return Objects.requireNonNull(syncs.remove(synced.id()));
  }

  @Override
  protected List<Member> accept() {
    server.wake(server.parent());
    return List.of(server.parent());
  }

  /** Returns the last warning, whose level is a number sign. */
  @Override
  protected Optional<String> causeOfExit(List<String> lines) {
    return lines.reversed().stream().filter(line -> line.contains(" # ")).findFirst();
  }

  @Override
  public void destroy() throws IOException {
    super.destroy();
    files.close();
    RealFiles.deleteTree(folder.path());
  }
}
