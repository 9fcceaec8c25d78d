package dev.faultline.program.wire;

/** A change to a node's files. Directories and files are identified by their inode numbers. */
public sealed interface FileChange {

  /** A change that goes through the file system's journal, and so becomes durable in order. */
  sealed interface Metadata extends FileChange {}

  /** A change to the content of one file. */
  sealed interface Content extends FileChange {
    int inode();
  }

  record Create(int parent, String name, int inode, int mode, long epochNanos)
      implements Metadata {}

  record Link(int parent, String name, int inode, long epochNanos) implements Metadata {}

  record Unlink(int parent, String name, long epochNanos) implements Metadata {}

  record Rename(int parent, String name, int newParent, String newName, long epochNanos)
      implements Metadata {}

  record SetAttributes(int inode, int mode, long epochNanos) implements Metadata {}

  record Truncate(int inode, long size, long epochNanos) implements Content {}

  /** Writes {@code length} bytes: one for each character of the data, and then zeros. */
  record Write(int inode, long offset, int length, String data, long epochNanos)
      implements Content {}
}
