package dev.faultline.reports.story;

import dev.faultline.fault.FaultSpan;
import dev.faultline.history.Operation;
import dev.faultline.values.NodeId;
import dev.faultline.values.NodeNames;
import java.util.Comparator;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * An explanation of a run: a few sentences and a diagram of the same events.
 *
 * @param headline the violation, or the run's result, in one sentence
 * @param reason why the violated invariant matters; may be empty
 * @param stack the stack trace of a handler that threw; may be empty
 * @param steps in time order; at most {@link #MAX_TOTAL_STEPS}
 * @param picture the content of the diagram
 */
public record Story(
    Opening opening,
    String headline,
    String reason,
    String stack,
    List<Step> steps,
    Picture picture) {
  /** The most sentences in an explanation, not counting essential faults and the causal slice. */
  public static final int MOST_STEPS = 7;

  /** The most sentences in an explanation, counting essential faults but not the causal slice. */
  public static final int MAX_DETAILED_STEPS = 20;

  /** The most sentences in an explanation, counting those of its causal slice too. */
  public static final int MAX_TOTAL_STEPS = 22;

  public Story {
    steps = List.copyOf(steps);
  }

  /** Returns a copy whose sentences use the nodes' display names. */
  public Story named(NodeNames names) {
    return new Story(
        opening,
        names.in(headline),
        reason,
        stack,
        steps.stream().map(step -> step.named(names)).toList(),
        picture);
  }

  /** Returns a copy with further steps, and with the events and nodes that draw them. */
  public Story with(List<Step> further, Picture drawing) {
    SortedSet<Long> events = new TreeSet<>(picture.events());
    events.addAll(drawing.events());
    return new Story(
        opening,
        headline,
        reason,
        stack,
        Stream.concat(further.stream(), steps.stream())
            .sorted(Comparator.comparingLong(Step::time))
            .toList(),
        new Picture(
            events,
            Stream.concat(picture.nodes().stream(), drawing.nodes().stream()).distinct().toList(),
            picture.subject(),
            picture.values(),
            picture.marks(),
            picture.contradiction(),
            picture.operations(),
            picture.gaps(),
            picture.faults()));
  }

  /** Returns the steps that are needed, and the best of the others up to a total. */
  public List<Step> mainSteps(int total) {
    long needed = steps.stream().filter(step -> step.rank() == 0).count();
    List<Step> best =
        steps.stream()
            .sorted(Comparator.comparingInt(Step::rank))
            .limit(Math.max(needed, total))
            .toList();
    return steps.stream().filter(best::contains).toList();
  }

  /** The kind of problem that is explained, which decides what the report shows first. */
  public enum Opening {
    /** Facts contradict each other. */
    FACTS,
    /** The operations that clients observed contradict each other. */
    OPERATIONS,
    /** The system made no progress, or was too slow. */
    OUTAGE,
    /** Throughput or latency was poor under load; charts show this, not single events. */
    LOAD,
    /** A handler threw or never returned. */
    EXCEPTION,
    /** There was no violation, or its cause is unknown; the run's faults are listed. */
    FAULTS,
    /** A part of a run that needs no violation: an operation, a fault or an election. */
    MOMENT
  }

  /**
   * One sentence of an explanation.
   *
   * @param time virtual nanoseconds
   * @param events the events that it describes, ascending
   * @param culprit whether the violation shows in this step
   * @param brief the same in about one line, without the fields of messages and states
   * @param rank 0 if the explanation needs it; otherwise, the greater the less it adds
   */
  public record Step(
      long time, List<Long> events, String text, boolean culprit, String brief, int rank) {
    public Step {
      events = List.copyOf(events);
    }

    /** Creates a step that is needed, and has only one wording. */
    public Step(long time, List<Long> events, String text, boolean culprit) {
      this(time, events, text, culprit, text, 0);
    }

    private Step named(NodeNames names) {
      return new Step(time, events, names.in(text), culprit, names.in(brief), rank);
    }
  }

  /**
   * The space-time diagram that illustrates an explanation.
   *
   * @param events the explained events and those that connect them
   * @param nodes the rows, from top to bottom
   * @param subject what the marked facts are about: {@code "entry 15"}; may be empty
   * @param values the values that they give for it, the conflicting ones first
   * @param contradiction {@code "term 1 ≠ term 3"}; may be empty
   * @param gaps the intervals without progress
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

    /** Returns a diagram with only events and faults. */
    public static Picture of(SortedSet<Long> events, List<NodeId> nodes, List<FaultSpan> faults) {
      return new Picture(events, nodes, "", List.of(), List.of(), "", List.of(), List.of(), faults);
    }

    /** Returns a diagram with a row for each node of the events. */
    public static Picture of(
        ExplanationInput account, SortedSet<Long> events, List<FaultSpan> faults) {
      return of(events, new DiagramNodeOrder(account, events).lanes(faults), faults);
    }

    /** Returns a copy that labels the facts about one thing, such as a log entry. */
    Picture with(String about, DiagramFactLabels marked) {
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

    /** Returns a copy with client operations and intervals without a success. */
    Picture with(List<Bar> bars, List<Gap> withoutSuccess) {
      return new Picture(
          events, nodes, subject, values, marks, contradiction, bars, withoutSuccess, faults);
    }
  }

  /**
   * A fact about the violation's subject, such as a log entry, that the diagram labels.
   *
   * @param value the subject's value according to this fact
   * @param words describes the fact, as a phrase that follows the node's name
   * @param culprit whether it contradicts another fact
   */
  public record Mark(long event, NodeId node, String value, String words, boolean culprit) {}

  /** A client operation, drawn as a bar in its client's row of the diagram. */
  public record Bar(Operation operation, boolean culprit) {}

  /** An interval without progress, in virtual nanoseconds. */
  public record Gap(long from, long to, String text) {}
}
