package dev.faultline.recording;

/** Recognises the nested snapshots (views) in a node's state snapshot by their class names. */
public final class NodeStateViewDetector {
  NodeStateViewDetector() {}

  /** Returns whether a record is a nested state snapshot, whose fields are shown separately. */
  public static boolean isView(Record part) {
    return part.getClass().getSimpleName().endsWith("View");
  }
}
