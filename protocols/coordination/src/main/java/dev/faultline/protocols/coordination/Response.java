package dev.faultline.protocols.coordination;

import java.util.List;
import java.util.Optional;

/** What the tree answers to a {@link Request}. */
public sealed interface Response {
  /**
   * @param path that it got
   * @param revision of its making: greater than that of every earlier entry
   */
  record Made(EntryPath path, long revision) implements Response {}

  /**
   * @param version how often the entry was changed since it was made
   */
  record Written(long version) implements Response {}

  record Removed() implements Response {}

  record Found(String data, long version) implements Response {}

  /** The children, by name. */
  record Listed(List<Child> children) implements Response {
    public Listed {
      children = List.copyOf(children);
    }
  }

  /**
   * @param present is the entry itself there?
   * @param ahead the sibling before it, which is watched now
   */
  record Standing(boolean present, Optional<EntryPath> ahead) implements Response {}

  /** Nothing was changed. */
  record Refused(Reason reason) implements Response {}

  /** An entry below another. */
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

  /** The data of the children that were listed, each text once, in the order of their names. */
  default List<String> dataOfChildren() {
    return this instanceof Listed(List<Child> children)
        ? children.stream().map(Child::data).distinct().toList()
        : List.of();
  }
}
