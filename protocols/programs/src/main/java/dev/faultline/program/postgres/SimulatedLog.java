package dev.faultline.program.postgres;

import dev.faultline.program.kernel.SimulatedKernel;
import dev.faultline.program.lockstep.LogWrite;
import dev.faultline.program.storage.FileTree;
import dev.faultline.program.storage.Inode;
import dev.faultline.program.wire.FileChange;
import dev.faultline.program.wire.PostgresSpec;
import dev.faultline.program.wire.ProcessOutputAction;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;

/**
 * Ties a cluster's write-ahead log to the node's simulated disk, across restarts.
 *
 * <p>That disk has only the number of the last write. A write reaches the real log once its number
 * is synced, or at the next start if the number has survived. So the simulated disk decides how
 * long a commit takes, and whether a crash loses it.
 */
final class SimulatedLog {
  private final ClusterFolder folder;
  private final NavigableMap<Long, LogWrite> unsynced = new TreeMap<>();
  private long lastNumber;
  private int inode;

  SimulatedLog(ClusterFolder folder) {
    this.folder = folder;
  }

  ClusterFolder folder() {
    return folder;
  }

  /** Brings the cluster to the state of the disk, and returns whether that is empty. */
  boolean recover(List<FileChange> files) throws IOException {
    Inode file =
        Objects.requireNonNull(new FileTree(files).root().child(PostgresSpec.LOG_POSITION_FILE));
    ByteBuffer content = ByteBuffer.allocate(Long.BYTES);
    file.content().read(0, content);
    inode = file.number();
    long survived = content.getLong(0);
    if (survived == 0) {
      folder.reset();
    } else {
      for (LogWrite write : unsynced.headMap(survived, true).values()) {
        folder.apply(write);
      }
    }
    unsynced.clear();
    return survived == 0;
  }

  /** Begins a write, which {@link #end} must follow once the disk has answered. */
  void begin(LogWrite write, SimulatedKernel kernel) {
    unsynced.put(++lastNumber, write);
    String number =
        new String(
            ByteBuffer.allocate(Long.BYTES).putLong(lastNumber).array(),
            StandardCharsets.ISO_8859_1);
    kernel.emit(
        new ProcessOutputAction.Change(
            new FileChange.Write(inode, 0, Long.BYTES, number, kernel.timers().epochNanos())));
    kernel.emit(new ProcessOutputAction.Sync(lastNumber, inode));
  }

  /** A write whose sync has failed is lost. */
  LogWrite end(long number, boolean isDurable) throws IOException {
    LogWrite write = Objects.requireNonNull(unsynced.remove(number));
    if (isDurable) {
      folder.apply(write);
    }
    return write;
  }
}
