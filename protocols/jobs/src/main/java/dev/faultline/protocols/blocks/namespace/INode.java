package dev.faultline.protocols.blocks.namespace;

import dev.faultline.protocols.blocks.Block;
import dev.faultline.protocols.blocks.NameNodeCallResult.Allocated;
import dev.faultline.values.IntList;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A file. A rename keeps this object, and with it the lease. */
final class INode {
  static final long NO_LEASE = 0;

  final IntList blocks = new IntList();
  long length;
  long digest;
  long lease = NO_LEASE;

  /** The block under construction. */
  @Nullable Allocated allocation;

  /** Adds a block, or replaces {@code base} by its extension. */
  void commit(Block block, Optional<Block> base) {
    length += block.length();
    digest += block.digest();
    if (base.isPresent()) {
      length -= base.get().length();
      digest -= base.get().digest();
    } else {
      blocks.add(block.id());
    }
  }
}
