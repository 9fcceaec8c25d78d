package dev.faultline.protocols.coordination;

/** A one-time watch on the next change of an entry, or of its list of children. */
public record Watch(EntryPath path, boolean ofChildren) implements Comparable<Watch> {
  /** Returns a watch that fires when the entry is created, changed or deleted. */
  public static Watch entry(EntryPath path) {
    return new Watch(path, false);
  }

  /** Returns a watch that fires when a child, or the entry itself, is created or deleted. */
  public static Watch children(EntryPath path) {
    return new Watch(path, true);
  }

  @Override
  public int compareTo(Watch other) {
    int byPath = path.compareTo(other.path);
    return byPath != 0 ? byPath : Boolean.compare(ofChildren, other.ofChildren);
  }

  @Override
  public String toString() {
    return ofChildren ? "the children of " + path : path.text();
  }
}
