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
  private static final int CHARACTER_DEVICE = 0020000;

  /** The time of files that no program has written. To java.io, a time of 0 means no such file. */
  public static final long INSTALLED_NANOS = 1_000_001;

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

  /** Returns the attributes of a device, which is in no tree. */
  public static Inode device() {
    return new Inode(0, CHARACTER_DEVICE | 0666, INSTALLED_NANOS);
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

  public boolean isRegular() {
    return (mode & REGULAR) != 0;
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
