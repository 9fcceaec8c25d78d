package dev.faultline.diagnostic;

import java.util.Locale;

/** How a scenario treats a diagnostic. */
public enum Severity {
  /** The command does not end as expected. */
  ERROR,
  WARNING,
  NOTE,
  /** Only JSON has it. */
  IGNORED;

  /** Returns the word for the terminal and for JSON. */
  public String word() {
    return name().toLowerCase(Locale.ROOT);
  }
}
