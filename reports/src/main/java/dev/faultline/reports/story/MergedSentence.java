package dev.faultline.reports.story;

import dev.faultline.reports.story.ExplanationSentence.Priority;
import dev.faultline.values.NodeId;
import dev.faultline.values.NumberFormats;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * One sentence, or several with the same words about different nodes.
 *
 * @param parts not empty; the first is the earliest
 */
record MergedSentence(List<ExplanationSentence> parts) {
  /** Matches a number that is not part of a name. */
  private static final Pattern NUMBER = Pattern.compile("(?<![\\w.-])\\d+(?![\\w.-])");

  /** Ends a step's text, with the time of its last event if that differs from the step's time. */
  static String ended(String text, long time, long lastTime) {
    String last = NumberFormats.moment(lastTime);
    String open = text.endsWith(".") ? text.substring(0, text.length() - 1) : text;
    return open + (last.equals(NumberFormats.moment(time)) ? "." : "; last event at " + last + ".");
  }

  long time() {
    return parts.getFirst().time();
  }

  /** Returns the first event's number, for sorting; a sentence without events sorts last. */
  long firstEvent() {
    return events().findFirst().orElse(Long.MAX_VALUE);
  }

  Priority priority() {
    return Collections.max(parts.stream().map(ExplanationSentence::priority).toList());
  }

  private Stream<Long> events() {
    return parts.stream().map(ExplanationSentence::event).filter(event -> event > 0);
  }

  private Set<NodeId> who() {
    Set<NodeId> nodes = new LinkedHashSet<>();
    parts.forEach(part -> nodes.addAll(part.who()));
    return nodes;
  }

  private String words() {
    return parts.getFirst().words();
  }

  private boolean isCulprit() {
    return priority() == Priority.CULPRIT;
  }

  /**
   * Returns whether another sentence says the same about different nodes, so that the two can be
   * merged. A sentence that shows the violation merges only with another that does.
   */
  boolean canMergeWith(MergedSentence other) {
    return words().equals(other.words())
        && !who().isEmpty()
        && (parts.getFirst().value().equals(other.parts.getFirst().value()) || isCulprit())
        && isCulprit() == other.isCulprit()
        && Collections.disjoint(who(), other.who());
  }

  /** Returns whether this repeats an earlier sentence except for a number, such as an offset. */
  boolean continues(MergedSentence earlier) {
    return priority() == earlier.priority()
        && !isCulprit()
        && who().equals(earlier.who())
        && NUMBER
            .matcher(words())
            .replaceAll("#")
            .equals(NUMBER.matcher(earlier.words()).replaceAll("#"));
  }

  /** Merges this sentence with a later one. */
  MergedSentence with(MergedSentence later) {
    return new MergedSentence(Stream.concat(parts.stream(), later.parts.stream()).toList());
  }

  /** Returns the rest of this sentence; empty if no part is left. */
  Optional<MergedSentence> without(Predicate<ExplanationSentence> isRemoved) {
    List<ExplanationSentence> rest = parts.stream().filter(isRemoved.negate()).toList();
    return rest.isEmpty() ? Optional.empty() : Optional.of(new MergedSentence(rest));
  }

  Story.Step step() {
    String text = who().isEmpty() ? words() : NodeListFormatter.joined(who()) + " " + words();
    long last = parts.stream().mapToLong(ExplanationSentence::time).max().orElseThrow();
    return new Story.Step(
        time(), events().sorted().toList(), ended(text, time(), last), isCulprit(), text, 0);
  }
}
