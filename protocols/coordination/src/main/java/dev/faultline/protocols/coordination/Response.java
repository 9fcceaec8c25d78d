package dev.faultline.protocols.coordination;

import java.util.List;
import java.util.Optional;

/** The response to a {@link Request}. */
public sealed interface Response {
  /** An entry was created at this path, sequence number included, and at this revision. */
  record Made(EntryPath path, long revision) implements Response {}

  /** An entry was written; {@code version} counts its changes since it was created. */
  record Written(long version) implements Response {}

  record Removed() implements Response {}

  record Found(String data, long version) implements Response {}

  /** The children of an entry, sorted by name. */
  record Listed(List<Child> children) implements Response {
    public Listed {
      children = List.copyOf(children);
    }
  }

  /** Whether an entry exists, and its predecessor, which is now watched. */
  record Standing(boolean present, Optional<EntryPath> ahead) implements Response {}

  /** The request was rejected, and nothing was changed. */
  record Refused(Reason reason) implements Response {}

  record Child(String name, String data) {}

  enum Reason {
    NO_ENTRY,
    EXISTS,
    HAS_CHILDREN,
    OTHER_VERSION,
    BELOW_EPHEMERAL,
    NO_GUARD
  }

  /** Returns the distinct data of the listed children, in the order of the children's names. */
  default List<String> dataOfChildren() {
    return this instanceof Listed(List<Child> children)
        ? children.stream().map(Child::data).distinct().toList()
        : List.of();
  }
}
