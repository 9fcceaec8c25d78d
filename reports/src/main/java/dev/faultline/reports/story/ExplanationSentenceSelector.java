package dev.faultline.reports.story;

import dev.faultline.reports.story.ExplanationSentence.Priority;
import dev.faultline.trace.TraceEntry.Reported;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Collects candidate sentences for a run's explanation, and keeps the most important ones. */
public final class ExplanationSentenceSelector {
  private final List<MergedSentence> sentences = new ArrayList<>();

  private final Function<Reported, String> factWords;

  public ExplanationSentenceSelector() {
    this(fact -> fact.fact().describe());
  }

  ExplanationSentenceSelector(Function<Reported, String> factWords) {
    this.factWords = factWords;
  }

  public void fact(Reported fact, Priority priority) {
    fact(fact, "", priority);
  }

  /** Adds a sentence for a fact that gives this value, such as a term, for what was violated. */
  void fact(Reported fact, String value, Priority priority) {
    sentences.add(new MergedSentence(List.of(sentence(fact, value, priority))));
  }

  /** Adds one sentence for equal facts of different nodes, given in time order. */
  void equalFacts(List<Reported> facts, Priority priority) {
    sentences.add(
        new MergedSentence(facts.stream().map(fact -> sentence(fact, "", priority)).toList()));
  }

  private ExplanationSentence sentence(Reported fact, String value, Priority priority) {
    return new ExplanationSentence(
        fact.time(),
        fact.event(),
        List.of(fact.node()),
        factWords.apply(fact),
        Optional.of(fact),
        value,
        priority);
  }

  /** Adds a complete sentence about one event (0 for none). */
  public void add(long time, long event, String text, Priority priority) {
    add(time, event, List.of(), text, priority);
  }

  /** Adds a sentence about one event (0 for none) that begins with the names of {@code who}. */
  public void add(long time, long event, List<NodeId> who, String words, Priority priority) {
    ExplanationSentence sentence =
        new ExplanationSentence(time, event, who, words, Optional.empty(), "", priority);
    sentences.add(new MergedSentence(List.of(sentence)));
  }

  public List<Story.Step> steps() {
    return selected().stream().map(MergedSentence::step).toList();
  }

  public List<Story.Step> steps(int most) {
    return selected(most).stream().map(MergedSentence::step).toList();
  }

  List<MergedSentence> selected() {
    long causes = sentences.stream().filter(each -> each.priority() == Priority.CAUSE).count();
    return selected((int) Math.min(Story.MOST_STEPS + causes, Story.MAX_DETAILED_STEPS));
  }

  List<MergedSentence> selected(int most) {
    sentences.sort(
        Comparator.comparingLong(MergedSentence::time)
            .thenComparingLong(MergedSentence::firstEvent));
    List<MergedSentence> included = merged(sentences);
    if (included.size() > most) {
      shortenSeries(included);
    }
    while (included.size() > most) {
      included.remove(leastImportant(included));
      included = merged(included);
    }
    return included;
  }

  /** Keeps only the last of consecutive sentences that differ only in a number. */
  private static void shortenSeries(List<MergedSentence> included) {
    for (int i = included.size() - 1; i > 0; i--) {
      if (included.get(i).continues(included.get(i - 1))) {
        included.remove(i - 1);
      }
    }
  }

  /**
   * Returns the sentence to drop next: the oldest one of the lowest priority. Among three or more
   * sentences of priority {@code SUBJECT} or higher, the oldest is spared, because it introduces
   * the violation's subject.
   */
  private static MergedSentence leastImportant(List<MergedSentence> included) {
    Priority least =
        included.stream()
            .map(MergedSentence::priority)
            .min(Comparator.naturalOrder())
            .orElseThrow();
    List<MergedSentence> candidates =
        included.stream().filter(each -> each.priority() == least).toList();
    boolean keepsFirst = least.compareTo(Priority.SUBJECT) >= 0 && candidates.size() > 2;
    return candidates.get(keepsFirst ? 1 : 0);
  }

  private static boolean isFault(MergedSentence sentence) {
    return sentence.priority() == Priority.FAULT || sentence.priority() == Priority.CAUSE;
  }

  /** Merges equal sentences of different nodes, even if a fault lies between them. */
  private static List<MergedSentence> merged(List<MergedSentence> all) {
    List<MergedSentence> result = new ArrayList<>();
    for (MergedSentence each : all) {
      int last = result.size() - 1;
      while (last > 0 && isFault(result.get(last))) {
        last--;
      }
      if (last >= 0 && result.get(last).canMergeWith(each)) {
        result.set(last, result.get(last).with(each));
      } else {
        result.add(each);
      }
    }
    return result;
  }
}
