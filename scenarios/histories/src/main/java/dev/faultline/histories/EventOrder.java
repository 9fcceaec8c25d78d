package dev.faultline.histories;

import java.util.Locale;

/** What says in which order the events of a history happened. */
public enum EventOrder {
  /** The order of the file, as for Knossos and Elle. */
  LINES,
  /** The field {@code time}. Operations of different processes that meet at one time overlap. */
  TIME,
  /** The field {@code index}. */
  INDEX;

  /** Returns its name in {@code --order}. */
  public String key() {
    return name().toLowerCase(Locale.ROOT);
  }
}
