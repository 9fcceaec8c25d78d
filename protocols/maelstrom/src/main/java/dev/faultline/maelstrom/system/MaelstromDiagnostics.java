package dev.faultline.maelstrom.system;

import dev.faultline.diagnostic.Diagnostic.Kind;
import dev.faultline.diagnostic.DiagnosticType;

/** The types of diagnostic of the protocol {@code maelstrom} and of its command-line options. */
public final class MaelstromDiagnostics {
  public static final DiagnosticType OPTION_MEANING =
      new DiagnosticType(
          "maelstrom/option-meaning",
          Kind.EXPLANATION,
          "An option or argument of the command has another meaning than it may seem to have.");
  public static final DiagnosticType SLOW_SET_UP =
      new DiagnosticType(
          "maelstrom/slow-set-up",
          Kind.EXPLANATION,
          "The set-up of the nodes took at least 5 % of the duration, which shortened the load and the faults.");
  public static final DiagnosticType UNFINISHED_SET_UP =
      new DiagnosticType(
          "maelstrom/unfinished-set-up",
          Kind.NO_EFFECT,
          "The set-up of the nodes outlasted the duration, so the load and the faults never began.");

  private MaelstromDiagnostics() {}
}
