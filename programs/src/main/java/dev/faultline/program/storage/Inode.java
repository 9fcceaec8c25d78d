package dev.faultline.program.storage;

import dev.faultline.program.wire.FileChange;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** A file or a directory. */
public final class Inode {

  // The file types of stat(2).
  public static final int DIRECTORY = 0040000;
  public static final int REGULAR = 0100000;

  final SortedMap<String, Inode> children = new TreeMap<>();
  int mode;
  int links;
  long modifiedNanos;
  private final int number;
  private final SparseBytes content = new SparseBytes();

  Inode(int number, int mode, long modifiedNanos) {
    this.number = number;
    this.mode = mode;
    this.modifiedNanos = modifiedNanos;
  }

  public int number() {
    return number;
  }

  public int mode() {
    return mode;
  }

  public int links() {
    return links;
  }

  public long modifiedNanos() {
    return modifiedNanos;
  }

  public boolean isDirectory() {
    return (mode & DIRECTORY) != 0;
  }

  public SparseBytes content() {
    return content;
  }

  public @Nullable Inode child(String name) {
    return children.get(name);
  }

  public List<String> names() {
    return List.copyOf(children.keySet());
  }

  public void apply(FileChange.Content change) {
    switch (change) {
      case FileChange.Write write -> {
        content.write(write.offset(), write.length(), write.data());
        modifiedNanos = write.epochNanos();
      }
      case FileChange.Truncate truncate -> {
        content.truncate(truncate.size());
        modifiedNanos = truncate.epochNanos();
      }
    }
  }
}
