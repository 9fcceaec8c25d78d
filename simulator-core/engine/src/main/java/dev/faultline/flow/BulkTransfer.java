package dev.faultline.flow;

import dev.faultline.network.Bandwidth;
import dev.faultline.values.NodeId;
import dev.faultline.values.Require;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Bytes that stream along a path of nodes, at the same rate on every hop.
 *
 * @param path the source, then each receiver of a pipeline; a node may follow itself
 * @param readsDisk whether the source reads the bytes from its disk
 * @param writesDisks whether each receiver writes them to its disk
 * @param limit a throttle on this transfer alone
 */
public record BulkTransfer(
    List<NodeId> path,
    long bytes,
    boolean readsDisk,
    boolean writesDisks,
    Optional<Bandwidth> limit) {
  public BulkTransfer {
    path = List.copyOf(path);
    Require.atLeast(2, "the nodes on the path of a transfer", path.size());
    Require.atLeast(0, "the bytes of a transfer", bytes);
  }

  /** From the disk of one node to the memory of the same or another node. */
  public static BulkTransfer read(NodeId source, NodeId reader, long bytes) {
    return new BulkTransfer(List.of(source, reader), bytes, true, false, Optional.empty());
  }

  /** From the memory of one node through a pipeline of nodes, to the disk of each. */
  public static BulkTransfer write(NodeId writer, List<NodeId> pipeline, long bytes) {
    return new BulkTransfer(prepend(writer, pipeline), bytes, false, true, Optional.empty());
  }

  /** From the disk of one node through a pipeline of nodes, to the disk of each. */
  public static BulkTransfer copy(NodeId source, List<NodeId> pipeline, long bytes) {
    return new BulkTransfer(prepend(source, pipeline), bytes, true, true, Optional.empty());
  }

  public BulkTransfer throttledTo(Bandwidth bandwidth) {
    return new BulkTransfer(path, bytes, readsDisk, writesDisks, Optional.of(bandwidth));
  }

  private static List<NodeId> prepend(NodeId first, List<NodeId> rest) {
    List<NodeId> path = new ArrayList<>(rest);
    path.addFirst(first);
    return path;
  }
}
