package dev.faultline.reports.story;

import dev.faultline.check.Sighting;
import dev.faultline.check.Violation;
import dev.faultline.trace.TraceEntry.Reported;
import dev.faultline.values.RecordShape;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Finds the other side of a conflict whose invariant cites only the later fact. It follows the
 * values that the violation's message names, such as a request and its two versions.
 */
final class ConflictingFactFinder {
  /** If more facts fit equally well, the values that they share identify nothing. */
  private static final int MAX_CANDIDATES = 8;

  private final Sighting later;
  private final String message;

  private ConflictingFactFinder(Sighting later, String message) {
    this.later = later;
    this.message = message;
  }

  /** Returns the violation's evidence, preceded by the earlier fact if it lacks one. */
  static List<Sighting> evidence(Violation violation, List<Reported> facts) {
    if (violation.evidence().size() != 1) {
      return violation.evidence();
    }
    Sighting later = violation.evidence().getFirst();
    return new ConflictingFactFinder(later, violation.message())
        .among(facts)
        .map(fact ->
            List.of(new Sighting(fact.fact(), fact.node(), fact.time(), fact.event()), later))
        .orElse(violation.evidence());
  }

  private Optional<Reported> among(List<Reported> facts) {
    if (!(later.fact() instanceof Record culprit)) {
      return Optional.empty();
    }
    TreeMap<Integer, List<Reported>> byFit = new TreeMap<>();
    for (Reported fact : facts) {
      if (fact.event() < later.event() && fact.fact().getClass() == culprit.getClass()) {
        byFit.computeIfAbsent(fit(fact, culprit), any -> new ArrayList<>()).add(fact);
      }
    }
    byFit.remove(0);
    return Optional.ofNullable(byFit.lastEntry())
        .map(Map.Entry::getValue)
        .filter(best -> best.size() <= MAX_CANDIDATES)
        .map(List::getFirst);
  }

  /**
   * Counts a fact's values in the message; 0 unless it names one that is shared and one that is
   * not.
   */
  private int fit(Reported fact, Record culprit) {
    RecordShape shape = RecordShape.of(culprit.getClass());
    int shared = 0;
    int differing = !fact.node().equals(later.node()) && isNamed(fact.node()) ? 1 : 0;
    for (int i = 0; i < shape.size(); i++) {
      Object value = shape.read(fact.fact(), i);
      if (value != null && isNamed(value)) {
        if (value.equals(shape.read(culprit, i))) {
          shared++;
        } else {
          differing++;
        }
      }
    }
    return shared > 0 && differing > 0 ? shared + differing : 0;
  }

  /** Returns whether the message has a value's text as whole words. */
  private boolean isNamed(Object value) {
    String text = value.toString();
    for (int at = message.indexOf(text);
        at >= 0 && !text.isEmpty();
        at = message.indexOf(text, at + 1)) {
      if (!isWordPart(at - 1) && !isWordPart(at + text.length())) {
        return true;
      }
    }
    return false;
  }

  private boolean isWordPart(int index) {
    return index >= 0
        && index < message.length()
        && (Character.isLetterOrDigit(message.charAt(index)) || message.charAt(index) == '-');
  }
}
