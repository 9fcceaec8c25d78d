package dev.faultline.reports.story;

import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * A candidate sentence for a run's explanation, about one or more nodes.
 *
 * @param who the nodes whose names precede the words; may be empty
 * @param value the value that it gives for the violation's subject, which the words may omit; may
 *     be empty
 */
public record ExplanationSentence(
    long time, List<Long> events, Set<NodeId> who, String words, String value, Priority priority) {
  /** Matches a number that is not part of a name. */
  private static final Pattern NUMBER = Pattern.compile("(?<![\\w.-])\\d+(?![\\w.-])");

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

  /**
   * Returns whether another sentence says the same about different nodes, so that the two can be
   * merged. A sentence that shows the violation merges only with another that does.
   */
  boolean canMergeWith(ExplanationSentence other) {
    return words.equals(other.words)
        && !who.isEmpty()
        && (value.equals(other.value) || priority == Priority.CULPRIT)
        && (priority == Priority.CULPRIT) == (other.priority == Priority.CULPRIT)
        && other.who.stream().noneMatch(who::contains);
  }

  /** Returns whether this repeats an earlier sentence except for a number, such as an offset. */
  boolean continues(ExplanationSentence earlier) {
    return priority == earlier.priority
        && priority != Priority.CULPRIT
        && who.equals(earlier.who)
        && NUMBER
            .matcher(words)
            .replaceAll("#")
            .equals(NUMBER.matcher(earlier.words).replaceAll("#"));
  }

  /** Returns the first event's number, for sorting; a sentence without events sorts last. */
  long firstEvent() {
    return events.isEmpty() ? Long.MAX_VALUE : events.getFirst();
  }

  /** Merges this sentence with a later one. */
  ExplanationSentence with(ExplanationSentence later) {
    List<Long> all = new ArrayList<>(events);
    all.addAll(later.events);
    Set<NodeId> nodes = new LinkedHashSet<>(who);
    nodes.addAll(later.who);
    Priority higher = priority.compareTo(later.priority) >= 0 ? priority : later.priority;
    return new ExplanationSentence(time, all, nodes, words, value, higher);
  }

  Story.Step step() {
    String text = who.isEmpty() ? words : NodeListFormatter.joined(who) + " " + words;
    String end = text.endsWith(".") ? "" : ".";
    return new Story.Step(
        time, events.stream().sorted().toList(), text + end, priority == Priority.CULPRIT);
  }
}
