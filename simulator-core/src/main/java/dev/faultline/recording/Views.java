package dev.faultline.recording;

/**
 * Recognises, by class name, the records in a node's state snapshot that are themselves nested
 * snapshots (views).
 */
public final class Views {
  private Views() {}

  /** Returns whether a record is a nested state snapshot, whose fields are shown separately. */
  public static boolean isView(Record part) {
    return part.getClass().getSimpleName().endsWith("View");
  }
}
