package dev.faultline.protocols.blocks;

import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Optional;

/** The name node's response to a {@link NameNodeCall}. */
public sealed interface NameNodeCallResult {

  default FileOperationStatus status() {
    return FileOperationStatus.OK;
  }

  /** A failure, or a success that returns nothing. */
  record Done(FileOperationStatus status) implements NameNodeCallResult {}

  record Leased(long lease) implements NameNodeCallResult {}

  /**
   * A block under construction.
   *
   * @param base the committed version that an append extends
   * @param pipeline the nodes to write to; empty in the namespace, which knows no locations
   */
  record Allocated(int block, long stamp, Optional<Block> base, List<NodeId> pipeline)
      implements NameNodeCallResult {
    public Allocated {
      pipeline = List.copyOf(pipeline);
    }
  }

  record AdditionalNode(NodeId node) implements NameNodeCallResult {}

  record Located(List<LocatedBlock> blocks) implements NameNodeCallResult {
    public Located {
      blocks = List.copyOf(blocks);
    }
  }

  record Listing(List<FileStatus> files) implements NameNodeCallResult {
    public Listing {
      files = List.copyOf(files);
    }
  }
}
