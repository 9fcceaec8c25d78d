package dev.faultline.program.postgres;

import dev.faultline.program.lockstep.LockstepLibrary;
import dev.faultline.program.lockstep.Programs;
import dev.faultline.program.lockstep.ServerUser;
import dev.faultline.simulation.HangTimer;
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
 * The private folder of one worker, with a data directory for each server that it has run at once.
 * They are copies of a cluster that {@code initdb} creates once for each installation.
 */
final class DataDirectoryPool {
  /** The template's further database, which is renamed to the scenario's. */
  static final String SPARE_DATABASE = "faultline_spare";

  static final String SUPERUSER = "postgres";

  /** The path of a Unix socket has at most 107 bytes, so {@code TMPDIR} could be too long. */
  private static final Path TEMPORARY = Path.of("/tmp");

  /** Waits for the end of its input, and so also notices a worker that was killed. */
  private static final String CLEANER =
      "trap '' INT TERM HUP; read line; rm -rf \"$0\" || { sleep 1; rm -rf \"$0\"; }";

  private final Path cache;
  private final Runnable heartbeat;
  private final Path root;
  private final Path library;
  private final List<DataDirectory> idle = new ArrayList<>();
  private int created;

  @SuppressWarnings("UnusedVariable") // Its input must stay open.
  private final Process cleaner;

  DataDirectoryPool(Path cache, Runnable heartbeat) throws IOException {
    this.cache = Files.createDirectories(cache);
    this.heartbeat = heartbeat;
    this.root = Files.createTempDirectory(TEMPORARY, "faultline-postgres-");
    this.cleaner = new ProcessBuilder("/bin/sh", "-c", CLEANER, root.toString()).start();
    this.library = root.resolve("lockstep.so");
    LockstepLibrary.install(library, cache, heartbeat);
    ServerUser.give(root);
  }

  Path library() {
    return library;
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
    return new DataDirectory(root.resolve(Integer.toString(++created)), template);
  }

  void release(DataDirectory folder) {
    idle.add(folder);
  }

  /** The server's user may not be able to enter the cache, so the cluster is copied there. */
  private void create(PostgresInstallation installation, Path template) throws IOException {
    String data = root.resolve(String.valueOf(template.getFileName())).toString();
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
