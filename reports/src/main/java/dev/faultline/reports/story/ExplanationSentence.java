package dev.faultline.reports.story;

import dev.faultline.trace.Lied;
import dev.faultline.trace.TraceEntry.Reported;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Optional;

/**
 * A candidate sentence for a run's explanation.
 *
 * @param event the event that it describes; 0 for none
 * @param who the nodes whose names precede the words; may be empty
 * @param fact the fact that it states, if that is all it says
 * @param value the value that it gives for the violation's subject, which the words may omit; may
 *     be empty
 */
public record ExplanationSentence(
    long time,
    long event,
    List<NodeId> who,
    String words,
    Optional<Reported> fact,
    String value,
    Priority priority) {
  /** The importance of a sentence, lowest first; the lowest are dropped if there are too many. */
  public enum Priority {
    CONTEXT,
    LEADER,
    FAULT,
    SUBJECT,
    /** An essential fault or its consequence; it does not count against the sentence limit. */
    CAUSE,
    CULPRIT
  }

  /** Returns whether it states a fact that the invariant's claims cover, or a traitor's lie. */
  boolean isClaimOrLie() {
    return !value.isEmpty() || fact.filter(each -> each.fact() instanceof Lied).isPresent();
  }
}
