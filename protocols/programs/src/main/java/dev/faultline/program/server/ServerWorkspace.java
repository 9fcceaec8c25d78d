package dev.faultline.program.server;

import dev.faultline.program.lockstep.LockstepLibrary;
import dev.faultline.program.lockstep.ServerUser;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The private folder for the servers of one worker, which is removed when the worker ends. */
public final class ServerWorkspace {
  /** Names the folder in which a worker caches what it prepares for servers. */
  public static final String CACHE_VARIABLE = "FAULTLINE_SERVER_CACHE";

  /** The path of a Unix socket has at most 107 bytes, so {@code TMPDIR} could be too long. */
  private static final Path TEMPORARY = Path.of("/tmp");

  /** Waits for the end of its input, and so also notices a worker that was killed. */
  private static final String CLEANER =
      "trap '' INT TERM HUP; read line; rm -rf \"$0\" || { sleep 1; rm -rf \"$0\"; }";

  private final Path cache;
  private final Runnable heartbeat;
  private final Path root;
  private final Path library;
  private int folders;

  @SuppressWarnings("UnusedVariable") // Its input must stay open.
  private final Process cleaner;

  /**
   * Creates the folder.
   *
   * @param heartbeat is called while the worker waits for a real process
   */
  public ServerWorkspace(Runnable heartbeat) throws IOException {
    this.cache = Files.createDirectories(Path.of(System.getenv(CACHE_VARIABLE)));
    this.heartbeat = heartbeat;
    this.root = Files.createTempDirectory(TEMPORARY, "faultline-servers-");
    this.cleaner = new ProcessBuilder("/bin/sh", "-c", CLEANER, root.toString()).start();
    this.library = root.resolve("lockstep.so");
    LockstepLibrary.install(library, cache, heartbeat);
    ServerUser.give(root);
  }

  /** Returns the folder that outlives the worker, and that the server's user may not enter. */
  public Path cache() {
    return cache;
  }

  public Runnable heartbeat() {
    return heartbeat;
  }

  public ServerFolder newFolder() throws IOException {
    return ServerFolder.create(root.resolve(Integer.toString(++folders)), library);
  }
}
