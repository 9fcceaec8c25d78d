package dev.faultline.protocols.coordination;

/**
 * What a session wants to hear of, once: the next change of an entry, or of the list of its
 * children.
 */
public record Watch(EntryPath path, boolean ofChildren) implements Comparable<Watch> {
  /** The entry is created, changed or deleted. */
  public static Watch entry(EntryPath path) {
    return new Watch(path, false);
  }

  /** A child is created or deleted, or the entry itself. */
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
