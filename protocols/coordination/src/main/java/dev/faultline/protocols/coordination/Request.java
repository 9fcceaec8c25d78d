package dev.faultline.protocols.coordination;

import java.util.Optional;

/** What a session asks of the tree. */
public sealed interface Request {
  /** Does it change nothing, so that it needs no place in the log? */
  default boolean isRead() {
    return this instanceof Look look && !look.watching();
  }

  /**
   * Makes an entry, and those above it that are missing.
   *
   * @param ephemeral does it end with the session? Such a one has no children
   * @param sequential does its name get the revision of its making at its end?
   */
  record Create(EntryPath path, String data, boolean ephemeral, boolean sequential)
      implements Request {}

  /**
   * Replaces the data of an entry.
   *
   * @param version that it has to have
   */
  record Update(EntryPath path, String data, Optional<Long> version) implements Request {}

  /**
   * Replaces the data of an entry, or makes it.
   *
   * @param guard an entry that has to be there: that of a leader fences what it writes
   */
  record Put(EntryPath path, String data, Optional<EntryPath> guard) implements Request {}

  /** Removes an entry without children. */
  record Delete(EntryPath path) implements Request {}

  /**
   * Reads an entry or its children.
   *
   * @param watching does it set a watch in the same step, whether or not the entry is there?
   */
  record Look(Watch at, boolean watching) implements Request {}

  /** Finds the sibling whose name comes just before that of an entry, and watches it. */
  record FindAhead(EntryPath path) implements Request {}
}
