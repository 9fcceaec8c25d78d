package dev.faultline.program.wire;

import java.util.Locale;

/** The ways in which a program fails by itself. Each is reported as a violation. */
public enum FailureKind {
  EXIT,
  EXCEPTION,
  DEADLOCK,
  HANG,
  UNSUPPORTED,
  ASSERTION;

  public String checkName() {
    return "program/" + name().toLowerCase(Locale.ROOT);
  }
}
