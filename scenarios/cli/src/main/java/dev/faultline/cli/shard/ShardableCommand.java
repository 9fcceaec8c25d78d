package dev.faultline.cli.shard;

import java.io.IOException;

/** A command whose work can be divided among shards. */
public interface ShardableCommand {
  /** Completes the command from the parts of its shards, and returns its exit code. */
  int merge(ShardManifestSet parts) throws IOException;
}
