package dev.faultline.reports.story;

import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * What one or several nodes said or did.
 *
 * @param who whose names come before the words; may be empty
 * @param value what it says of the subject, which its words may leave out; may be empty
 */
record Sentence(
    long time, List<Long> events, Set<NodeId> who, String words, String value, Weight weight) {
  /** A number by itself, which no name contains. */
  private static final Pattern NUMBER = Pattern.compile("(?<![\\w.-])\\d+(?![\\w.-])");

  /** What is told first when there is room for few, the last first. */
  enum Weight {
    CONTEXT,
    LEADER,
    FAULT,
    SUBJECT,
    /**
     * A fault, or what came of it, without which the story is not understood; it takes no room from
     * the others.
     */
    CAUSE,
    CULPRIT
  }

  /** Did others do the same? The culprit is told apart, so that it can be set off. */
  boolean isLike(Sentence other) {
    return words.equals(other.words)
        && !who.isEmpty()
        && (value.equals(other.value) || weight == Weight.CULPRIT)
        && (weight == Weight.CULPRIT) == (other.weight == Weight.CULPRIT)
        && other.who.stream().noneMatch(who::contains);
  }

  /** Is it the next of a series: the same but for a number, such as how far a copy has come? */
  boolean continues(Sentence earlier) {
    return weight == earlier.weight
        && weight != Weight.CULPRIT
        && who.equals(earlier.who)
        && NUMBER
            .matcher(words)
            .replaceAll("#")
            .equals(NUMBER.matcher(earlier.words).replaceAll("#"));
  }

  /** What has no event comes after what happened at the same time. */
  long firstEvent() {
    return events.isEmpty() ? Long.MAX_VALUE : events.getFirst();
  }

  /** Both as one. */
  Sentence with(Sentence later) {
    List<Long> all = new ArrayList<>(events);
    all.addAll(later.events);
    Set<NodeId> nodes = new LinkedHashSet<>(who);
    nodes.addAll(later.who);
    Weight heavier = weight.compareTo(later.weight) >= 0 ? weight : later.weight;
    return new Sentence(time, all, nodes, words, value, heavier);
  }

  Story.Step step() {
    String text = who.isEmpty() ? words : Names.joined(who) + " " + words;
    String end = text.endsWith(".") ? "" : ".";
    return new Story.Step(
        time, events.stream().sorted().toList(), text + end, weight == Weight.CULPRIT);
  }
}
