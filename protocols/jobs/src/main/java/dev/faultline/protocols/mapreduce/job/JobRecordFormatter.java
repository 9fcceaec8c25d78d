package dev.faultline.protocols.mapreduce.job;

import dev.faultline.values.AbbreviatedLists;
import java.util.List;

/** Formats a job's records for messages of one line. */
public final class JobRecordFormatter {
  private static final int MAX_LENGTH = 40;

  private JobRecordFormatter() {}

  /** Lists the first items, shortened and without control characters, and counts the others. */
  public static String abbreviate(List<?> items, int shown) {
    return "[" + AbbreviatedLists.inLine(items, shown, JobRecordFormatter::abbreviate) + "]";
  }

  public static String abbreviate(Object item) {
    String text = item.toString().replaceAll("\\p{Cc}", " ");
    return text.codePointCount(0, text.length()) > MAX_LENGTH
        ? text.substring(0, text.offsetByCodePoints(0, MAX_LENGTH)) + "…"
        : text;
  }
}
