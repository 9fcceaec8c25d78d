package dev.faultline.protocols.coordination;

import java.util.Optional;

/** A request from a session to the tree. */
public sealed interface Request {
  /** Returns whether the request is read-only, and so needs no log entry. */
  default boolean isRead() {
    return this instanceof Look look && !look.watching();
  }

  /**
   * Creates an entry and any missing ancestors. An ephemeral entry ends with its session and has no
   * children; a sequential one gets its creation revision appended to its name.
   */
  record Create(EntryPath path, String data, boolean ephemeral, boolean sequential)
      implements Request {}

  /** Replaces the data of an entry, only if it has the expected {@code version} if one is given. */
  record Update(EntryPath path, String data, Optional<Long> version) implements Request {}

  /** Creates or replaces an entry if the {@code guard} entry exists, which fences old leaders. */
  record Put(EntryPath path, String data, Optional<EntryPath> guard) implements Request {}

  /** Removes an entry without children. */
  record Delete(EntryPath path) implements Request {}

  /** Reads an entry or its children, and optionally sets a watch, even on a missing entry. */
  record Look(Watch at, boolean watching) implements Request {}

  /** Finds and watches the predecessor of an entry: the previous sibling in name order. */
  record FindAhead(EntryPath path) implements Request {}
}
