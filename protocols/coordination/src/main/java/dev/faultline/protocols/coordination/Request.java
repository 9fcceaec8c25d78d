package dev.faultline.protocols.coordination;

import java.util.Optional;

/** A request from a session to the tree. */
public sealed interface Request {
  /** Returns whether the request is read-only, and so needs no log entry. */
  default boolean isRead() {
    return this instanceof Look look && !look.watching();
  }

  /**
   * Creates an entry and any missing ancestors.
   *
   * @param ephemeral whether it is deleted when the session ends; it then cannot have children
   * @param sequential whether the creation revision is appended to its name
   */
  record Create(EntryPath path, String data, boolean ephemeral, boolean sequential)
      implements Request {}

  /**
   * Replaces the data of an entry.
   *
   * @param version the version that the entry must have, for a conditional update
   */
  record Update(EntryPath path, String data, Optional<Long> version) implements Request {}

  /**
   * Replaces the data of an entry, or creates the entry.
   *
   * @param guard an entry that must exist; a leader fences its writes with its election entry
   */
  record Put(EntryPath path, String data, Optional<EntryPath> guard) implements Request {}

  /** Removes an entry without children. */
  record Delete(EntryPath path) implements Request {}

  /**
   * Reads an entry or its children.
   *
   * @param watching whether to set a watch atomically, even if the entry does not exist
   */
  record Look(Watch at, boolean watching) implements Request {}

  /** Finds and watches the predecessor of an entry: the previous sibling in name order. */
  record FindAhead(EntryPath path) implements Request {}
}
