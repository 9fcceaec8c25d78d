package dev.faultline.protocols.blocks.namespace;

import dev.faultline.protocols.blocks.Block;
import dev.faultline.protocols.blocks.BlockStoreClusterSetup;
import dev.faultline.protocols.blocks.Edit;
import dev.faultline.protocols.blocks.FileOperationStatus;
import dev.faultline.protocols.blocks.FileStatus;
import dev.faultline.protocols.blocks.NameNodeCall;
import dev.faultline.protocols.blocks.NameNodeCallResult;
import dev.faultline.protocols.blocks.NameNodeCallResult.Allocated;
import dev.faultline.protocols.blocks.NameNodeCallResult.Done;
import dev.faultline.protocols.blocks.NameNodeCallResult.Leased;
import dev.faultline.protocols.kit.RequestId;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The state machine of the edit log. Generation stamps and leases are the ids of the edits that
 * issue them.
 */
public final class Namespace {
  private static final NameNodeCallResult OK = new Done(FileOperationStatus.OK);

  /** Is told of changes to blocks, after they are made. */
  public interface Listener {
    void committed(Block block, List<NodeId> pipeline);

    void removed(int block);

    /** An append to a committed block began or was abandoned. */
    void constructionChanged(int block);
  }

  private final long blockBytes;
  private final Listener listener;
  private final BlockVersions versions;
  private final SortedMap<String, INode> files = new TreeMap<>();
  private final Map<Long, INode> leased = new LinkedHashMap<>();
  private final RetryCache retries = new RetryCache();
  private int txid;

  public Namespace(BlockStoreClusterSetup cluster, Listener listener) {
    this.blockBytes = cluster.blockBytes();
    this.listener = listener;
    this.versions = new BlockVersions(cluster);
    for (int i = 0; i < cluster.preloadedFiles().size(); i++) {
      INode file = new INode();
      cluster
          .blocksOfFile(i)
          .forEach(id -> file.commit(cluster.preloadedBlock(id), Optional.empty()));
      files.put(cluster.preloadedFiles().get(i).path(), file);
    }
  }

  /** Returns the id of the last applied edit. */
  public int txid() {
    return txid;
  }

  public BlockVersions versions() {
    return versions;
  }

  /** Returns a view of the open leases, oldest first. */
  public Set<Long> leases() {
    return Collections.unmodifiableSet(leased.keySet());
  }

  public Optional<Long> leaseOf(String path) {
    return Optional.ofNullable(files.get(path)).map(file -> file.lease).filter(leased::containsKey);
  }

  /** Returns the result of a mutation that has been applied and may still be retried. */
  public Optional<NameNodeCallResult> resultOf(RequestId id) {
    return retries.result(id);
  }

  public Optional<List<Block>> blocksOf(String path) {
    return Optional.ofNullable(files.get(path))
        .map(file -> file.blocks.stream().mapToObj(this::versionOf).toList());
  }

  public List<FileStatus> list(String path) {
    List<FileStatus> found = new ArrayList<>();
    subtree(path)
        .forEach((name, file) ->
            found.add(
                new FileStatus(name, file.length, file.digest, file.lease != INode.NO_LEASE)));
    return found;
  }

  /** Applies the next edit, and returns its result unless it is a duplicate. */
  public Optional<NameNodeCallResult> apply(Edit edit) {
    txid++;
    if (edit.request().filter(retries::isFinished).isPresent()) {
      return Optional.empty();
    }
    NameNodeCallResult result =
        switch (edit.mutation()) {
          case NameNodeCall.Create create -> create(create);
          case NameNodeCall.Reopen reopen -> reopen(reopen.path());
          case NameNodeCall.Rename rename -> rename(rename);
          case NameNodeCall.Delete delete -> delete(delete.path());
          case NameNodeCall.UnderLease write -> write(write);
        };
    edit.request().ifPresent(id -> retries.add(id, edit.oldestOpen(), result));
    return Optional.of(result);
  }

  private NameNodeCallResult create(NameNodeCall.Create create) {
    if (!isFree(create.path())) {
      return new Done(FileOperationStatus.ALREADY_EXISTS);
    }
    INode file = new INode();
    files.put(create.path(), file);
    return create.open() ? grantLease(file) : OK;
  }

  private NameNodeCallResult reopen(String path) {
    INode file = files.get(path);
    if (file == null) {
      return new Done(FileOperationStatus.NOT_FOUND);
    }
    return file.lease == INode.NO_LEASE
        ? grantLease(file)
        : new Done(FileOperationStatus.LEASE_HELD);
  }

  private NameNodeCallResult grantLease(INode file) {
    file.lease = txid;
    leased.put(file.lease, file);
    return new Leased(file.lease);
  }

  private NameNodeCallResult rename(NameNodeCall.Rename rename) {
    SortedMap<String, INode> moved = new TreeMap<>(subtree(rename.from()));
    if (moved.isEmpty()) {
      return new Done(FileOperationStatus.NOT_FOUND);
    }
    if (rename.overwrite() && files.containsKey(rename.to()) && !moved.containsKey(rename.to())) {
      delete(rename.to());
    }
    if (!isFree(rename.to())) {
      return new Done(FileOperationStatus.ALREADY_EXISTS);
    }
    subtree(rename.from()).clear();
    moved.forEach(
        (path, file) -> files.put(rename.to() + path.substring(rename.from().length()), file));
    return OK;
  }

  private NameNodeCallResult delete(String path) {
    SortedMap<String, INode> deleted = subtree(path);
    if (deleted.isEmpty()) {
      return new Done(FileOperationStatus.NOT_FOUND);
    }
    for (INode file : deleted.values()) {
      close(file);
      file.blocks.stream().forEach(this::remove);
    }
    deleted.clear();
    return OK;
  }

  private NameNodeCallResult write(NameNodeCall.UnderLease write) {
    INode file = leased.get(write.lease());
    if (file == null) {
      return new Done(FileOperationStatus.LEASE_EXPIRED);
    }
    return switch (write) {
      case NameNodeCall.Allocate allocate -> allocate(file, allocate.bytes());
      case NameNodeCall.UpdatePipeline update ->
          file.allocation == null
              ? new Done(FileOperationStatus.LEASE_EXPIRED)
              : issueStamp(file, file.allocation.block(), file.allocation.base());
      case NameNodeCall.Commit commit -> commit(file, commit);
      case NameNodeCall.Close close -> close(file);
    };
  }

  private NameNodeCallResult allocate(INode file, long bytes) {
    abandonAllocation(file);
    Optional<Block> base =
        file.blocks.isEmpty()
            ? Optional.empty()
            : Optional.of(versionOf(file.blocks.get(file.blocks.size() - 1)))
                .filter(last -> last.length() + bytes <= blockBytes);
    int id = base.map(Block::id).orElseGet(versions::newId);
    versions.setUnderConstruction(id, true);
    base.ifPresent(last -> listener.constructionChanged(id));
    return issueStamp(file, id, base);
  }

  private NameNodeCallResult issueStamp(INode file, int block, Optional<Block> base) {
    file.allocation = new Allocated(block, txid, base, List.of());
    return file.allocation;
  }

  private NameNodeCallResult commit(INode file, NameNodeCall.Commit commit) {
    Allocated allocation = file.allocation;
    if (allocation == null || allocation.stamp() != commit.block().stamp()) {
      return new Done(FileOperationStatus.LEASE_EXPIRED);
    }
    file.allocation = null;
    file.commit(commit.block(), allocation.base());
    versions.commit(commit.block());
    listener.committed(commit.block(), commit.pipeline());
    return commit.close() ? close(file) : OK;
  }

  private NameNodeCallResult close(INode file) {
    abandonAllocation(file);
    leased.remove(file.lease);
    file.lease = INode.NO_LEASE;
    return OK;
  }

  /**
   * The replicas of an abandoned append stay valid, because they have the committed version as a
   * prefix.
   */
  private void abandonAllocation(INode file) {
    Allocated allocation = file.allocation;
    if (allocation == null) {
      return;
    }
    file.allocation = null;
    versions.setUnderConstruction(allocation.block(), false);
    if (allocation.base().isPresent()) {
      listener.constructionChanged(allocation.block());
    } else {
      remove(allocation.block());
    }
  }

  private void remove(int block) {
    versions.remove(block);
    listener.removed(block);
  }

  private Block versionOf(int block) {
    return Objects.requireNonNull(versions.committed(block));
  }

  /** Returns whether a path is neither a file, nor a directory, nor below a file. */
  private boolean isFree(String path) {
    for (int slash = path.indexOf('/', 1); slash > 0; slash = path.indexOf('/', slash + 1)) {
      if (files.containsKey(path.substring(0, slash))) {
        return false;
      }
    }
    return subtree(path).isEmpty();
  }

  /** Returns a view of the file with this path, or of all files below it. */
  private SortedMap<String, INode> subtree(String path) {
    return files.containsKey(path)
        ? files.subMap(path, path + '\0')
        : files.subMap(path + '/', path + (char) ('/' + 1));
  }
}
