package dev.faultline.program.fs;

import dev.faultline.program.kernel.SimulatedKernel;
import dev.faultline.program.kernel.WaitQueue;
import dev.faultline.program.storage.Inode;
import dev.faultline.program.wire.FileChange;
import dev.faultline.program.wire.ProcessInputEvent;
import dev.faultline.program.wire.ProcessOutputAction;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The content of open files, which need not be in the tree any more. It reports changes to the
 * node, and keeps mappings coherent with reads and writes.
 */
final class PageCache {

  /** Longer writes are split, so that overwriting a part of one does not copy all of it. */
  private static final int MAX_EXTENT = 65_536;

  private static final byte[] ZEROS = new byte[MAX_EXTENT];

  private final SimulatedKernel kernel;
  private final WaitQueue syncing;
  private final Map<Long, Boolean> syncResults = new HashMap<>();
  private final Map<Integer, Integer> failedSyncs = new HashMap<>();
  private final Map<Integer, MappedFile> mapped = new LinkedHashMap<>();
  private long syncs;

  PageCache(SimulatedKernel kernel) {
    this.kernel = kernel;
    this.syncing = new WaitQueue(kernel);
  }

  int read(Inode file, long offset, ByteBuffer target) {
    mappingOf(file).ifPresent(mapping -> mapping.collect(offset, offset + target.remaining()));
    return file.content().read(offset, target);
  }

  void write(Inode file, long offset, ByteBuffer source) {
    long end = offset + source.remaining();
    mappingOf(file).ifPresent(mapping -> mapping.collect(offset, end));
    store(file, offset, source);
    mappingOf(file).ifPresent(mapping -> mapping.load(offset, end));
  }

  /** Writes without regard to mappings. */
  void store(Inode file, long offset, ByteBuffer source) {
    for (long next = offset; source.hasRemaining(); next += MAX_EXTENT) {
      int length = Math.min(source.remaining(), MAX_EXTENT);
      String data = dataOf(source.slice().limit(length));
      change(
          file,
          new FileChange.Write(file.number(), next, length, data, kernel.timers().epochNanos()));
      source.position(source.position() + length);
    }
  }

  private static String dataOf(ByteBuffer part) {
    if (part.mismatch(ByteBuffer.wrap(ZEROS, 0, part.remaining())) < 0) {
      return "";
    }
    byte[] bytes = new byte[part.remaining()];
    part.get(bytes);
    return new String(bytes, StandardCharsets.ISO_8859_1);
  }

  void truncate(Inode file, long size) {
    long old = file.content().size();
    change(file, new FileChange.Truncate(file.number(), size, kernel.timers().epochNanos()));
    mappingOf(file).ifPresent(mapping -> mapping.load(Math.min(old, size), Math.max(old, size)));
  }

  private void change(Inode file, FileChange.Content change) {
    file.apply(change);
    kernel.emit(new ProcessOutputAction.Change(change));
  }

  /**
   * Blocks until the node's disk has synced a file; a failure shows in {@link #failedSyncs(Inode)}.
   */
  void sync(Inode file) {
    mappingOf(file).ifPresent(MappedFile::collectAll);
    long id = ++syncs;
    kernel.emit(new ProcessOutputAction.Sync(id, file.number()));
    syncing.await(() -> syncResults.containsKey(id), WaitQueue.FOREVER);
    if (Boolean.FALSE.equals(syncResults.remove(id))) {
      kernel.emit(new ProcessOutputAction.DiskError());
      failedSyncs.merge(file.number(), 1, Integer::sum);
    }
  }

  int failedSyncs(Inode file) {
    return failedSyncs.getOrDefault(file.number(), 0);
  }

  void synced(ProcessInputEvent.Synced result) {
    syncResults.put(result.id(), result.isDurable());
    syncing.wakeAll();
  }

  /** Returns the memory that all shared mappings of a file are views of. */
  MappedFile map(OpenFile file) throws IOException {
    MappedFile mapping = mapped.get(file.inode.number());
    if (mapping == null) {
      mapping = new MappedFile(this, file);
      mapped.put(file.inode.number(), mapping);
    }
    return mapping;
  }

  private Optional<MappedFile> mappingOf(Inode file) {
    return Optional.ofNullable(mapped.get(file.number()));
  }

  Optional<MappedFile> mappingAt(long address) {
    return mapped.values().stream().filter(each -> each.contains(address)).findFirst();
  }

  void unmap(MappedFile mapping) {
    mapping.collectAll();
    if (mapping.removeView()) {
      mapped.remove(mapping.file.inode.number());
      mapping.free();
    }
  }

  void collectStores() {
    for (MappedFile mapping : mapped.values()) {
      if (mapping.file.inode.links() > 0) {
        mapping.collectAll();
      }
    }
  }

  void unmapAll() {
    mapped.values().forEach(MappedFile::free);
    mapped.clear();
  }
}
