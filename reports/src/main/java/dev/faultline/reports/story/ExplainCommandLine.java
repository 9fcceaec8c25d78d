package dev.faultline.reports.story;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Derives the command that explains a run from the one that repeats it. */
public final class ExplainCommandLine {
  private static final Pattern REPEATS = Pattern.compile(" (run|replay) ");

  private ExplainCommandLine() {}

  /** Returns an empty string if the run is repeated otherwise, as by a JUnit test. */
  public static String of(String replay) {
    Matcher command = REPEATS.matcher(replay);
    // An explanation ends with the first violation anyway.
    return command.find() ? command.replaceFirst(" explain ").replace(" --keep-going", "") : "";
  }
}
