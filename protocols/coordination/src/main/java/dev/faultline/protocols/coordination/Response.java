package dev.faultline.protocols.coordination;

import java.util.List;
import java.util.Optional;

/** The response to a {@link Request}. */
public sealed interface Response {
  /**
   * @param path the actual path, with any sequence number
   * @param revision the creation revision, which is greater than that of every earlier entry
   */
  record Made(EntryPath path, long revision) implements Response {}

  /**
   * @param version how often the entry was changed since it was made
   */
  record Written(long version) implements Response {}

  record Removed() implements Response {}

  record Found(String data, long version) implements Response {}

  /** The children of an entry, sorted by name. */
  record Listed(List<Child> children) implements Response {
    public Listed {
      children = List.copyOf(children);
    }
  }

  /**
   * @param present whether the entry itself exists
   * @param ahead its predecessor, which is now watched
   */
  record Standing(boolean present, Optional<EntryPath> ahead) implements Response {}

  /** The request was rejected, and nothing was changed. */
  record Refused(Reason reason) implements Response {}

  /** The name and data of a child entry. */
  record Child(String name, String data) {}

  /** Why a request is refused. */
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
