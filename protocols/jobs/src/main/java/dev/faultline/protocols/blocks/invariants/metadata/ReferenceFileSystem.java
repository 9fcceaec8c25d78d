package dev.faultline.protocols.blocks.invariants.metadata;

import dev.faultline.protocols.blocks.Block;
import dev.faultline.protocols.blocks.BlockStoreClusterSetup;
import dev.faultline.protocols.blocks.FileOperationStatus;
import dev.faultline.protocols.blocks.FileStatus;
import dev.faultline.protocols.blocks.MetadataFact.WriteAcknowledged;
import dev.faultline.protocols.blocks.NameNodeCall;
import dev.faultline.protocols.blocks.NameNodeCallResult;
import dev.faultline.protocols.blocks.NameNodeCallResult.Allocated;
import dev.faultline.protocols.blocks.NameNodeCallResult.Leased;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A sequential file system that shares no code with the name node. It takes ids and stamps from the
 * name node's results.
 */
final class ReferenceFileSystem {

  private static final class FileState {
    /** The preloaded blocks, until the list is first needed. */
    Supplier<IntStream> preloaded = IntStream::empty;

    @Nullable List<Block> blocks;
    @Nullable Long lease;
    @Nullable Allocated allocation;
  }

  private final BlockStoreClusterSetup cluster;
  private final TreeMap<String, FileState> files = new TreeMap<>();
  private final SortedMap<Long, FileState> leases = new TreeMap<>();
  private final Map<Long, WriteAcknowledged> added = new HashMap<>();
  private final Set<Integer> removed = new TreeSet<>();

  ReferenceFileSystem(BlockStoreClusterSetup cluster) {
    this.cluster = cluster;
    for (int i = 0; i < cluster.preloadedFiles().size(); i++) {
      FileState file = new FileState();
      int index = i;
      file.preloaded = () -> cluster.blocksOfFile(index);
      files.put(cluster.preloadedFiles().get(i).path(), file);
    }
  }

  /** Applies a mutation, and returns the status that it must have. */
  FileOperationStatus apply(NameNodeCall.Mutation mutation, NameNodeCallResult result) {
    removed.clear();
    return switch (mutation) {
      case NameNodeCall.Create create ->
          isTaken(create.path())
              ? FileOperationStatus.ALREADY_EXISTS
              : open(files.computeIfAbsent(create.path(), path -> new FileState()), result);
      case NameNodeCall.Reopen reopen -> open(files.get(reopen.path()), result);
      case NameNodeCall.Rename rename -> rename(rename);
      case NameNodeCall.Delete delete -> delete(delete.path());
      case NameNodeCall.UnderLease write -> write(write, result);
    };
  }

  /** Returns the blocks that the last mutation removed. */
  Set<Integer> removedBlocks() {
    return removed;
  }

  Set<Long> openLeases() {
    return leases.keySet();
  }

  /** Returns what has been committed under a lease. */
  WriteAcknowledged addedUnder(long lease) {
    return added.getOrDefault(lease, new WriteAcknowledged(lease, 0, 0));
  }

  Optional<List<Block>> blocksOf(String path) {
    return Optional.ofNullable(files.get(path)).map(this::blocks);
  }

  List<FileStatus> list(String path) {
    List<FileStatus> listing = new ArrayList<>();
    below(path)
        .forEach((name, file) ->
            listing.add(
                new FileStatus(
                    name,
                    blocks(file).stream().mapToLong(Block::length).sum(),
                    blocks(file).stream().mapToLong(Block::digest).sum(),
                    file.lease != null)));
    return listing;
  }

  private FileOperationStatus open(@Nullable FileState file, NameNodeCallResult result) {
    if (file == null || file.lease != null) {
      return file == null ? FileOperationStatus.NOT_FOUND : FileOperationStatus.LEASE_HELD;
    }
    if (result instanceof Leased(long lease)) {
      file.lease = lease;
      leases.put(lease, file);
    }
    return FileOperationStatus.OK;
  }

  private FileOperationStatus rename(NameNodeCall.Rename rename) {
    Map<String, FileState> moved = below(rename.from());
    boolean replaces =
        rename.overwrite() && files.containsKey(rename.to()) && !moved.containsKey(rename.to());
    if (moved.isEmpty() || (!replaces && isTaken(rename.to()))) {
      return moved.isEmpty() ? FileOperationStatus.NOT_FOUND : FileOperationStatus.ALREADY_EXISTS;
    }
    delete(rename.to());
    moved.keySet().forEach(files::remove);
    moved.forEach(
        (path, file) -> files.put(rename.to() + path.substring(rename.from().length()), file));
    return FileOperationStatus.OK;
  }

  private FileOperationStatus delete(String path) {
    Map<String, FileState> deleted = below(path);
    deleted.forEach((name, file) -> {
      files.remove(name);
      close(file);
      blocks(file).forEach(block -> removed.add(block.id()));
    });
    return deleted.isEmpty() ? FileOperationStatus.NOT_FOUND : FileOperationStatus.OK;
  }

  private FileOperationStatus write(NameNodeCall.UnderLease write, NameNodeCallResult result) {
    FileState file = leases.get(write.lease());
    if (file == null) {
      return FileOperationStatus.LEASE_EXPIRED;
    }
    if (write instanceof NameNodeCall.Commit commit) {
      return commit(file, commit);
    }
    if (write instanceof NameNodeCall.Close) {
      close(file);
    } else if (write instanceof NameNodeCall.Allocate) {
      abandon(file);
    }
    if (result instanceof Allocated allocated) {
      file.allocation = allocated;
    }
    return FileOperationStatus.OK;
  }

  private FileOperationStatus commit(FileState file, NameNodeCall.Commit commit) {
    Block block = commit.block();
    if (file.allocation == null || file.allocation.stamp() != block.stamp()) {
      return FileOperationStatus.LEASE_EXPIRED;
    }
    List<Block> blocks = blocks(file);
    Block replaced =
        isLast(file, block.id()) ? blocks.removeLast() : new Block(block.id(), 0, 0, 0);
    blocks.add(block);
    WriteAcknowledged before = addedUnder(commit.lease());
    added.put(
        commit.lease(),
        new WriteAcknowledged(
            commit.lease(),
            before.length() + block.length() - replaced.length(),
            before.digest() + block.digest() - replaced.digest()));
    file.allocation = null;
    if (commit.close()) {
      close(file);
    }
    return FileOperationStatus.OK;
  }

  private void close(FileState file) {
    abandon(file);
    if (file.lease != null) {
      leases.remove(file.lease);
      file.lease = null;
    }
  }

  private void abandon(FileState file) {
    if (file.allocation != null && !isLast(file, file.allocation.block())) {
      removed.add(file.allocation.block());
    }
    file.allocation = null;
  }

  private boolean isLast(FileState file, int block) {
    return !blocks(file).isEmpty() && blocks(file).getLast().id() == block;
  }

  private List<Block> blocks(FileState file) {
    if (file.blocks == null) {
      file.blocks =
          new ArrayList<>(file.preloaded.get().mapToObj(cluster::preloadedBlock).toList());
    }
    return file.blocks;
  }

  private boolean isTaken(String path) {
    return !below(path).isEmpty() || hasFileAbove(path);
  }

  private boolean hasFileAbove(String path) {
    String parent = path.substring(0, Math.max(0, path.lastIndexOf('/')));
    return !parent.isEmpty() && (files.containsKey(parent) || hasFileAbove(parent));
  }

  private Map<String, FileState> below(String path) {
    Map<String, FileState> found = new LinkedHashMap<>();
    for (Map.Entry<String, FileState> file : files.tailMap(path).entrySet()) {
      String name = file.getKey();
      if (!name.startsWith(path)) {
        break;
      }
      if (name.length() == path.length() || name.charAt(path.length()) == '/') {
        found.put(name, file.getValue());
      }
    }
    return found;
  }
}
