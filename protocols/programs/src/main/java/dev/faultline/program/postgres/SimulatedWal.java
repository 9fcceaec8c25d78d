package dev.faultline.program.postgres;

import dev.faultline.program.kernel.SimulatedKernel;
import dev.faultline.program.lockstep.DiskRequest.WalWrite;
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
final class SimulatedWal {
  private final DataDirectory folder;
  private final NavigableMap<Long, WalWrite> unsynced = new TreeMap<>();
  private long lastNumber;
  private int inode;
  private boolean isSetUp;
  private boolean hasWritten;

  SimulatedWal(DataDirectory folder) {
    this.folder = folder;
  }

  DataDirectory folder() {
    return folder;
  }

  /** Brings the cluster to the state of the disk. */
  void recover(List<FileChange> files) throws IOException {
    Inode file =
        Objects.requireNonNull(new FileTree(files).root().child(PostgresSpec.WAL_POSITION_FILE));
    ByteBuffer content = ByteBuffer.allocate(Long.BYTES);
    file.content().read(0, content);
    inode = file.number();
    long survived = content.getLong(0);
    boolean isWiped = survived == 0 && hasWritten;
    if (isWiped || !isSetUp) {
      folder.reset();
      isSetUp = false;
      hasWritten = false;
    } else {
      for (WalWrite write : unsynced.headMap(survived, true).values()) {
        apply(write);
      }
    }
    unsynced.clear();
  }

  boolean isSetUp() {
    return isSetUp;
  }

  /** Notes that the cluster has its database, which from now on only a wipe removes. */
  void setUpHasEnded() {
    isSetUp = true;
  }

  private void apply(WalWrite write) throws IOException {
    folder.apply(write);
    hasWritten = true;
  }

  /** Begins a write, which {@link #end} must follow once the disk has answered. */
  void begin(WalWrite write, SimulatedKernel kernel) {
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
  WalWrite end(long number, boolean isDurable) throws IOException {
    WalWrite write = Objects.requireNonNull(unsynced.remove(number));
    if (isDurable) {
      apply(write);
    }
    return write;
  }
}
