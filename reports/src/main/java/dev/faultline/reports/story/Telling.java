package dev.faultline.reports.story;

import dev.faultline.reports.story.Sentence.Weight;
import dev.faultline.trace.TraceEntry.Reported;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Collects the sentences of a story and keeps the few that matter most. */
final class Telling {
  private final List<Sentence> sentences = new ArrayList<>();

  /** A node reported a fact. */
  void fact(Reported fact, Weight weight) {
    fact(fact, "", weight);
  }

  /** A node reported a fact that says this of the subject. */
  void fact(Reported fact, String value, Weight weight) {
    List<Long> events = fact.event() > 0 ? List.of(fact.event()) : List.of();
    Set<NodeId> who = new LinkedHashSet<>(List.of(fact.node()));
    sentences.add(new Sentence(fact.time(), events, who, fact.fact().inWords(), value, weight));
  }

  /** Something happened in several events, and is never merged with another sentence. */
  void add(long time, List<Long> events, String text, Weight weight) {
    sentences.add(new Sentence(time, events, new LinkedHashSet<>(), text, "", weight));
  }

  /** How many sentences there are to choose from. */
  int size() {
    return sentences.size();
  }

  /**
   * Somebody did something.
   *
   * @param event in which it happened; 0 for none
   * @param who whose names come before the words; may be empty
   */
  void add(long time, long event, List<NodeId> who, String words, Weight weight) {
    List<Long> events = event > 0 ? List.of(event) : List.of();
    sentences.add(new Sentence(time, events, new LinkedHashSet<>(who), words, "", weight));
  }

  /** The sentences that matter most, in order of time. */
  List<Story.Step> steps() {
    long causes = sentences.stream().filter(each -> each.weight() == Weight.CAUSE).count();
    return steps((int) Math.min(Story.MOST_STEPS + causes, Story.MOST_DETAILED_STEPS));
  }

  /** The same, so many at most. */
  List<Story.Step> steps(int most) {
    sentences.sort(
        Comparator.comparingLong(Sentence::time).thenComparingLong(Sentence::firstEvent));
    List<Sentence> told = merged(sentences);
    if (told.size() > most) {
      shortenSeries(told);
    }
    while (told.size() > most) {
      told.remove(leastOf(told));
      told = merged(told);
    }
    return told.stream().map(Sentence::step).toList();
  }

  /** Of a series only the last is told. */
  private static void shortenSeries(List<Sentence> told) {
    for (int i = told.size() - 1; i > 0; i--) {
      if (told.get(i).continues(told.get(i - 1))) {
        told.remove(i - 1);
      }
    }
  }

  /** Of equal weight the latest stay, and how the subject came up. */
  private static Sentence leastOf(List<Sentence> told) {
    Weight least = told.stream().map(Sentence::weight).min(Comparator.naturalOrder()).orElseThrow();
    List<Sentence> candidates = told.stream().filter(each -> each.weight() == least).toList();
    boolean keepsFirst = least.compareTo(Weight.SUBJECT) >= 0 && candidates.size() > 2;
    return candidates.get(keepsFirst ? 1 : 0);
  }

  private static boolean isFault(Sentence sentence) {
    return sentence.weight() == Weight.FAULT || sentence.weight() == Weight.CAUSE;
  }

  /** What several did is told once, also when a fault began meanwhile. */
  private static List<Sentence> merged(List<Sentence> all) {
    List<Sentence> result = new ArrayList<>();
    for (Sentence each : all) {
      int last = result.size() - 1;
      while (last > 0 && isFault(result.get(last))) {
        last--;
      }
      if (last >= 0 && result.get(last).isLike(each)) {
        result.set(last, result.get(last).with(each));
      } else {
        result.add(each);
      }
    }
    return result;
  }
}
