package com.example.abd;

import java.util.Comparator;

/** A value with the tag that orders it among the writes to its register. */
record Version(Tag tag, String value) {
  static final Version INITIAL = new Version(new Tag(0, new Message.Serial(0, 0)), "");

  /** The writer breaks ties between writes that saw the same counter. */
  record Tag(long counter, Message.Serial writer) {}

  private static final Comparator<Tag> ORDER =
      Comparator.comparingLong(Tag::counter)
          .thenComparingLong(tag -> tag.writer().incarnation())
          .thenComparingLong(tag -> tag.writer().number());

  boolean isNewerThan(Version other) {
    return ORDER.compare(tag, other.tag) > 0;
  }
}
