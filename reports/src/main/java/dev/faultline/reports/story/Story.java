package dev.faultline.reports.story;

import dev.faultline.fault.FaultSpan;
import dev.faultline.history.Operation;
import dev.faultline.values.NodeId;
import dev.faultline.values.NodeNames;
import java.util.List;
import java.util.SortedSet;

/**
 * What happened, as a few sentences and as a picture of the same events.
 *
 * @param headline what is wrong, or how the run went, in one sentence
 * @param reason why the broken rule matters; may be empty
 * @param stack of a handler that threw; may be empty
 * @param steps in order of time; at most {@link #MOST_STEPS} beside the faults that it needs, but
 *     for a story of operations, which has their messages
 * @param picture what a diagram of the story shows
 */
public record Story(
    Opening opening,
    String headline,
    String reason,
    String stack,
    List<Step> steps,
    Picture picture) {
  /** More than a reader keeps in mind. */
  public static final int MOST_STEPS = 7;

  /** No story has more, with all its faults and messages. */
  static final int MOST_DETAILED_STEPS = 20;

  public Story {
    steps = List.copyOf(steps);
  }

  /** The same story, with nodes under their names in its sentences. */
  public Story named(NodeNames names) {
    return new Story(
        opening,
        names.in(headline),
        reason,
        stack,
        steps.stream()
            .map(
                step -> new Step(step.time(), step.events(), names.in(step.text()), step.culprit()))
            .toList(),
        picture);
  }

  /** What kind of story it is, which decides what a reader has to see first. */
  public enum Opening {
    /** Facts contradict each other. */
    FACTS,
    /** What clients saw contradicts itself. */
    OPERATIONS,
    /** Nothing got done, or too slowly. */
    OUTAGE,
    /** Too little got done under load, or too slowly: measures over time show it, no event. */
    LOAD,
    /** A handler threw or never returned. */
    EXCEPTION,
    /** Nothing went wrong, or nothing shows why: the faults of the run. */
    FAULTS
  }

  /**
   * A sentence.
   *
   * @param time virtual nanoseconds
   * @param events that it tells of, ascending
   * @param culprit is the violation seen in it?
   */
  public record Step(long time, List<Long> events, String text, boolean culprit) {
    public Step {
      events = List.copyOf(events);
    }
  }

  /**
   * What a diagram of the story shows.
   *
   * @param events those of the story and what links them
   * @param nodes who takes part, from top to bottom
   * @param subject what the marked facts are about: {@code "entry 15"}; may be empty
   * @param values what they say of it, those that contradict each other first
   * @param contradiction {@code "term 1 ≠ term 3"}; may be empty
   * @param operations of clients that belong to the story
   * @param gaps when nothing got done
   * @param faults those that the story needs
   */
  public record Picture(
      SortedSet<Long> events,
      List<NodeId> nodes,
      String subject,
      List<String> values,
      List<Mark> marks,
      String contradiction,
      List<Bar> operations,
      List<Gap> gaps,
      List<FaultSpan> faults) {
    public Picture {
      nodes = List.copyOf(nodes);
      values = List.copyOf(values);
      marks = List.copyOf(marks);
      operations = List.copyOf(operations);
      gaps = List.copyOf(gaps);
      faults = List.copyOf(faults);
    }

    /** A picture of events alone, with the faults that struck meanwhile. */
    static Picture of(SortedSet<Long> events, List<NodeId> nodes, List<FaultSpan> faults) {
      return new Picture(events, nodes, "", List.of(), List.of(), "", List.of(), List.of(), faults);
    }

    /** The same with facts about a subject. */
    Picture with(String about, Marks marked) {
      return new Picture(
          events,
          nodes,
          about,
          marked.values(),
          marked.all(),
          about.isEmpty() ? "" : marked.contradiction(),
          operations,
          gaps,
          faults);
    }

    /** The same with operations of clients, and stretches without any success. */
    Picture with(List<Bar> bars, List<Gap> withoutSuccess) {
      return new Picture(
          events, nodes, subject, values, marks, contradiction, bars, withoutSuccess, faults);
    }
  }

  /**
   * A fact about the subject.
   *
   * @param value what it says of the subject
   * @param words what happened, to be read after the name of the node
   * @param culprit does it contradict another?
   */
  public record Mark(long event, NodeId node, String value, String words, boolean culprit) {}

  /** An operation in the lane of its client. */
  public record Bar(Operation operation, boolean culprit) {}

  /** A stretch of time in which nothing got done, virtual nanoseconds. */
  public record Gap(long from, long to, String text) {}
}
