package dev.faultline.reports.story;

import dev.faultline.recording.Recording;

/** Describes what a stopped server lost, as a phrase that follows a verb such as "lost". */
public final class CrashDataLossDescriber {
  CrashDataLossDescriber() {}

  /** Returns {@code "3 writes that were not yet durable"}, or an empty string for 0. */
  public static String writes(long count) {
    return counted(count, "a write that was", " writes that were", " not yet durable");
  }

  /**
   * Like {@link #writes(long)}, but a program's count includes the creation, renaming and deletion
   * of files, which need a sync of the directory.
   */
  public static String writes(Recording recording, long count) {
    return recording.hasPrograms()
        ? counted(
            count,
            "a file write or directory operation that was",
            " file writes or directory operations that were",
            " not synced")
        : writes(count);
  }

  /**
   * Returns {@code "3 unsynced disk writes"}, or an empty string for 0. Beside the figures of
   * operations, a bare "write" would be taken for a client's.
   */
  public static String diskWrites(long count) {
    return counted(count, "an unsynced disk write", " unsynced disk writes", "");
  }

  /** Returns {@code "3 messages that waited for it"}, or an empty string for 0. */
  public static String messages(long count) {
    return counted(count, "a message", " messages", " that waited for it");
  }

  private static String counted(long count, String one, String several, String what) {
    if (count == 0) {
      return "";
    }
    return (count == 1 ? one : count + several) + what;
  }
}
