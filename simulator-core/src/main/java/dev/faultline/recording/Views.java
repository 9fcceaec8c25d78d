package dev.faultline.recording;

/** Recognises nested state views by their class name. */
public final class Views {
  private Views() {}

  /** Returns whether a record is a nested view, whose fields are shown separately. */
  public static boolean isView(Record part) {
    return part.getClass().getSimpleName().endsWith("View");
  }
}
