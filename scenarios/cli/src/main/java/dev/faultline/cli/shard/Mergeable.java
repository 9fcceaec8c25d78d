package dev.faultline.cli.shard;

import java.io.IOException;

/** A command whose work can be divided among shards. */
public interface Mergeable {
  /** Completes the command from the parts of its shards, and returns its exit code. */
  int merge(Parts parts) throws IOException;
}
