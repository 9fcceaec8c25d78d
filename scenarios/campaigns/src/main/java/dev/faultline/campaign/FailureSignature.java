package dev.faultline.campaign;

import dev.faultline.check.Anomaly;
import dev.faultline.check.Sighting;
import dev.faultline.check.StalledSystemState;
import dev.faultline.check.Violation;
import dev.faultline.values.Hash;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A failure signature: what violations with the same cause have in common. It consists of the
 * check, the message without run-specific values, and the kinds of the conflicting facts. For an
 * exception it has the type and the location. For a stall it has the activity that continues
 * without progress. A check can state a text to use instead of its message, see {@link
 * dev.faultline.check.ViolationMessage}.
 *
 * @param check the name of the violated check
 * @param text the rest of the signature, in one line
 * @param standstill what a stalled system still does; empty for other failures
 */
public record FailureSignature(String check, String text, Optional<StalledSystemState> standstill) {
  /** Matches words with a digit, which vary between runs: terms, times, nodes, keys, values. */
  private static final Pattern VARIABLE_WORD =
      Pattern.compile("[^\\s,;()\\[\\]=]*[0-9][^\\s,;()\\[\\]=]*");

  /** Matches a list such as {@code c1, c2 and c3} after its words have become {@code #}. */
  private static final Pattern LISTS = Pattern.compile("#(,? (and )?#)+");

  /** Matches the history in a linearizability violation, which says little about the cause. */
  private static final Pattern NON_LINEARIZABLE = Pattern.compile("(no order explains).*");

  private static final Pattern CLAUSES = Pattern.compile("[,;] (and )?(after that |then )?");

  /** Creates the signature of a failure that is not a stall. */
  public FailureSignature(String check, String text) {
    this(check, text, Optional.empty());
  }

  public static FailureSignature of(Violation violation) {
    return new FailureSignature(
        violation.check(),
        violation
            .signature()
            .map(stated -> normalized(stated, violation))
            .or(() -> violation.stack().flatMap(FailureSignature::ofStack))
            .or(() -> ofAnomaly(violation))
            .orElseGet(() -> ofFacts(violation)),
        violation.standstill());
  }

  /** Returns whether both signatures appear to have the same cause. */
  public boolean isLike(FailureSignature other) {
    return check.equals(other.check)
        && text.equals(other.text)
        && standstill.flatMap(here -> other.standstill.map(here::isLike)).orElse(true);
  }

  /** Returns the exception type and the innermost frame of a stack trace, if it has frames. */
  private static Optional<String> ofStack(String stack) {
    Optional<String> place =
        stack.lines().map(String::strip).filter(FailureSignature::isFrame).findFirst();
    String thrown = stack.lines().findFirst().orElse("").replaceFirst(":.*", "");
    return place.map(frame -> thrown + " " + frame);
  }

  /** Returns the type of a named anomaly, unless the linearizability search wrote the message. */
  private static Optional<String> ofAnomaly(Violation violation) {
    return violation
        .anomaly()
        .filter(anomaly -> anomaly.headline().equals(violation.message()))
        .flatMap(Anomaly::report)
        .map(report -> report.findings().getFirst().type());
  }

  private static boolean isFrame(String line) {
    return line.startsWith("at ");
  }

  private static String ofFacts(Violation violation) {
    return normalized(violation.claim(), violation);
  }

  /** Removes what varies between runs from a text, and appends the kinds of conflicting facts. */
  private static String normalized(String text, Violation violation) {
    String words = VARIABLE_WORD.matcher(text).replaceAll("#");
    words = NON_LINEARIZABLE.matcher(LISTS.matcher(words).replaceAll("#")).replaceAll("$1");
    String message =
        Arrays.stream(CLAUSES.split(words)).distinct().collect(Collectors.joining(", "));
    String facts =
        violation.evidence().stream()
            .map(FailureSignature::kind)
            .distinct()
            .collect(Collectors.joining(", "));
    return facts.isEmpty() ? message : message + " (" + facts + ")";
  }

  private static String kind(Sighting sighting) {
    return sighting.fact().getClass().getSimpleName();
  }

  /**
   * Returns a file name for this signature: the name of the check, and an eight-digit hash of the
   * rest. Of a stalled system's activity, the hash includes only whether there is a leader. The
   * name of a known failure therefore does not depend on which messages a campaign sees first.
   */
  public String fileName() {
    String leaderState = standstill.map(each -> "\n" + each.isLed()).orElse("");
    long hash = Hash.of(check + "\n" + text + leaderState);
    return check.replaceAll("[^A-Za-z0-9.]+", "-")
        + String.format(Locale.ROOT, "-%08x", hash & 0xffff_ffffL);
  }
}
