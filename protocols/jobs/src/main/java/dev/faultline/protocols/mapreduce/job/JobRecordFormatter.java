package dev.faultline.protocols.mapreduce.job;

import java.util.List;
import java.util.stream.Collectors;

/** Formats a job's records for messages of one line. */
public final class JobRecordFormatter {
  private static final int MAX_LENGTH = 40;

  private JobRecordFormatter() {}

  /** Lists the first items, shortened and without control characters, and counts the others. */
  public static String abbreviate(List<?> items, int shown) {
    String others = items.size() > shown ? " and " + (items.size() - shown) + " more" : "";
    return items.stream()
        .limit(shown)
        .map(JobRecordFormatter::abbreviate)
        .collect(Collectors.joining(", ", "[", others + "]"));
  }

  public static String abbreviate(Object item) {
    String text = item.toString().replaceAll("\\p{Cc}", " ");
    return text.codePointCount(0, text.length()) > MAX_LENGTH
        ? text.substring(0, text.offsetByCodePoints(0, MAX_LENGTH)) + "…"
        : text;
  }
}
