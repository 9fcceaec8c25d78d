package dev.faultline.program.postgres;

import dev.faultline.program.lockstep.Programs;
import dev.faultline.program.lockstep.ServerUser;
import dev.faultline.program.server.ServerFolder;
import dev.faultline.program.server.ServerWorkspace;
import dev.faultline.simulation.external.HangTimer;
import dev.faultline.values.Hash;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;

/**
 * A data directory for each server that a worker has run at once. They are copies of a cluster that
 * {@code initdb} creates once for each installation.
 */
final class DataDirectoryPool {
  /** The template's further database, which is renamed to the scenario's. */
  static final String SPARE_DATABASE = "faultline_spare";

  static final String SUPERUSER = "postgres";

  private final ServerWorkspace workspace;
  private final Path cache;
  private final Runnable heartbeat;
  private final List<DataDirectory> idle = new ArrayList<>();

  DataDirectoryPool(ServerWorkspace workspace) {
    this.workspace = workspace;
    this.cache = workspace.cache();
    this.heartbeat = workspace.heartbeat();
  }

  /** Returns a folder that may still have the data of an earlier run. */
  DataDirectory acquire(PostgresInstallation installation) throws IOException {
    Path template =
        cache.resolve(
            "postgres-"
                + installation.major()
                + "-"
                + Long.toHexString(Hash.of(installation.toString())));
    for (DataDirectory folder : idle) {
      if (folder.isCopyOf(template)) {
        idle.remove(folder);
        return folder;
      }
    }
    try (FileChannel lock =
        FileChannel.open(
            cache.resolve("postgres.lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
      while (!Files.isDirectory(template) && lock.tryLock() == null) {
        heartbeat.run();
        LockSupport.parkNanos(HangTimer.POLL_INTERVAL.toNanos());
      }
      if (!Files.isDirectory(template)) {
        create(installation, template);
      }
    }
    return new DataDirectory(workspace.newFolder(), template);
  }

  void release(DataDirectory folder) {
    idle.add(folder);
  }

  /** The server's user may not be able to enter the cache, so the cluster is copied there. */
  private void create(PostgresInstallation installation, Path template) throws IOException {
    ServerFolder folder = workspace.newFolder();
    Path root = folder.path();
    Path library = folder.library();
    String data = root.resolve("template").toString();
    Path log = root.resolve("initdb.log");
    List<String> initdb =
        List.of(
            installation.program("initdb"),
            "--no-sync",
            "--auth=trust",
            "--username=" + SUPERUSER,
            "--encoding=UTF8",
            "--locale=C",
            "--wal-segsize=1",
            data);
    Programs.run(ServerUser.command(library, initdb).directory(root.toFile()), log, heartbeat);
    Path script =
        Files.writeString(
            root.resolve("spare.sql"),
            "create database " + SPARE_DATABASE + " strategy file_copy\n");
    List<String> single =
        List.of(
            installation.program("postgres"),
            "--single",
            "-F",
            "-D",
            data,
            "--exit_on_error=on",
            "postgres");
    Programs.run(
        ServerUser.command(library, single).directory(root.toFile()).redirectInput(script.toFile()),
        log,
        heartbeat);
    Path partial = Files.createTempDirectory(cache, "postgres-partial");
    FolderMirror.update(Path.of(data), partial, file -> {});
    Files.move(partial, template, StandardCopyOption.ATOMIC_MOVE);
  }
}
