package dev.faultline.protocols.blocks;

import dev.faultline.values.NodeId;
import java.util.List;

/**
 * A request to the name node. Paths are absolute, and a directory exists while a file is below it.
 */
public sealed interface NameNodeCall {

  /** A call that changes nothing in the namespace. */
  sealed interface Query extends NameNodeCall {}

  /** A call that goes through the edit log. */
  sealed interface Mutation extends NameNodeCall {}

  /** A mutation that needs the lease of a file. */
  sealed interface UnderLease extends Mutation {
    long lease();
  }

  record Open(String path) implements Query {}

  record Locate(int block) implements Query {}

  /** Lists a file, or all files below a directory. */
  record ListFiles(String path) implements Query {}

  /** Asks for a replacement for a node that has dropped out of a pipeline. */
  record GetAdditionalNode(int block, List<NodeId> pipeline, List<NodeId> excluded)
      implements Query {
    public GetAdditionalNode {
      pipeline = List.copyOf(pipeline);
      excluded = List.copyOf(excluded);
    }
  }

  /** Creates an empty file unless the path exists, and grants its lease if it is to stay open. */
  record Create(String path, boolean open) implements Mutation {}

  /** Grants the lease of an existing file. */
  record Reopen(String path) implements Mutation {}

  /** Moves a file or directory atomically. Only a file can be overwritten. */
  record Rename(String from, String to, boolean overwrite) implements Mutation {}

  record Delete(String path) implements Mutation {}

  /**
   * Allocates space, in the last block if the bytes fit and else in a new one. It abandons an
   * uncommitted allocation.
   */
  record Allocate(long lease, long bytes, List<NodeId> excluded) implements UnderLease {
    public Allocate {
      excluded = List.copyOf(excluded);
    }
  }

  /** Gives the block under construction a new generation stamp. */
  record UpdatePipeline(long lease) implements UnderLease {}

  /**
   * Makes a version of the block under construction visible; each node of the pipeline has synced
   * it.
   */
  record Commit(long lease, Block block, List<NodeId> pipeline, boolean close)
      implements UnderLease {
    public Commit {
      pipeline = List.copyOf(pipeline);
    }
  }

  /** Ends a lease, and discards what is not committed. */
  record Close(long lease) implements UnderLease {}
}
