package dev.faultline.reports.story;

import dev.faultline.reports.story.CausalGraph.Handler;
import dev.faultline.reports.story.ExplanationSentence.Priority;
import dev.faultline.trace.TraceEntry.Reported;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Writes the steps of a {@link CausalSlice}, and merges them with the other sentences of an
 * explanation so that no event gets two steps.
 */
final class SliceDescriber {
  private final CausalSlice slice;
  private final SliceContext context;
  private final CausalGraph graph;
  private final ContentFormatter formatter;
  private final FactDescriber facts;
  private final MessageLabeler labeler;

  SliceDescriber(CausalSlice slice) {
    this.slice = slice;
    this.context = slice.context();
    this.graph = context.graph();
    this.formatter = new ContentFormatter(context.values()::isDistinctive);
    this.facts = new FactDescriber(context, formatter);
    this.labeler = new MessageLabeler(context.account().recording());
  }

  FactDescriber facts() {
    return facts;
  }

  /**
   * Returns the steps of the slice and the other sentences, in time order. A step of the slice
   * takes over the sentences about its facts.
   */
  List<Story.Step> mergedWith(List<MergedSentence> others, RelevantFaultSelector faults) {
    List<ExplanationSentence> sentences =
        others.stream().flatMap(merged -> merged.parts().stream()).toList();
    List<ActionGroup> groups =
        slice.groups().stream()
            .limit(Math.max(0, Story.MAX_TOTAL_STEPS - others.size()))
            .sorted(Comparator.comparingLong(group -> group.first().event()))
            .map(this::withEqualWords)
            .toList();
    Set<Long> events = new HashSet<>();
    groups.forEach(group -> group.handlers().forEach(handler -> events.add(handler.event())));
    List<ActionGroup> shown =
        groups.stream().flatMap(group -> shortened(group, sentences).stream()).toList();
    List<Story.Step> steps = new ArrayList<>();
    Set<Long> withLoss = new HashSet<>();
    for (ActionGroup group : shown) {
      BriefActionDescriber brief = describer(group, events, sentences);
      steps.add(step(group, brief, about(group, sentences)));
      if (brief.showsLoss(group.best()) && !context.account().minimal()) {
        group.handlers().forEach(handler -> withLoss.add(handler.event()));
      }
    }
    Set<String> aboutMessages = faults.messageSentences();
    others.stream()
        .flatMap(merged ->
            merged.without(part -> shown.stream().anyMatch(group -> isAbout(part, group))).stream())
        .map(MergedSentence::step)
        .filter(step -> !aboutMessages.contains(step.text()) || !showsFate(step, events, withLoss))
        .forEach(steps::add);
    steps.sort(
        Comparator.comparingLong(Story.Step::time)
            .thenComparingLong(
                step -> step.events().isEmpty() ? Long.MAX_VALUE : step.events().getFirst()));
    return steps;
  }

  /** Keeps a group's most important action, and those of nodes that did exactly the same. */
  private ActionGroup withEqualWords(ActionGroup group) {
    if (group.actions().size() == 1) {
      return group;
    }
    HandlerDescriber describer = describer(handler -> false, fact -> false, fact -> false);
    Function<NodeAction, List<?>> words =
        action ->
            List.of(describer.describe(action, false), action.facts().map(facts::words).toList());
    List<?> best = words.apply(group.best());
    return new ActionGroup(
        group.actions().stream().filter(action -> words.apply(action).equals(best)).toList());
  }

  /**
   * Leaves out what a claim or a lie already says about actions in which nothing went wrong. How a
   * node came to report it matters only if that decided the violation; what followed does not.
   */
  private Optional<ActionGroup> shortened(ActionGroup group, List<ExplanationSentence> sentences) {
    List<ExplanationSentence> about = about(group, sentences);
    if (about.stream().noneMatch(ExplanationSentence::isClaimOrLie)
        || group.handlers().anyMatch(this::isAbnormal)) {
      return Optional.of(group);
    }
    if (group.handlers().noneMatch(context::isDeciding)) {
      return Optional.empty();
    }
    Predicate<Reported> isStated = hasWordsOf(about);
    return Optional.of(
        new ActionGroup(
            group.actions().stream().map(action -> action.upToLast(isStated)).toList()));
  }

  private Predicate<Reported> hasWordsOf(List<ExplanationSentence> sentences) {
    return fact -> sentences.stream().anyMatch(each -> each.words().equals(facts.words(fact)));
  }

  private static List<ExplanationSentence> about(ActionGroup group, List<ExplanationSentence> all) {
    return all.stream().filter(each -> isAbout(each, group)).toList();
  }

  private boolean isAbnormal(Handler handler) {
    return graph.hasMessageFault(handler)
        || graph.isRestart(handler)
        || graph.isUnsynced(handler)
        || context.novelty().regression(handler) > 0;
  }

  private static boolean isAbout(ExplanationSentence sentence, ActionGroup group) {
    return sentence.fact().filter(fact -> group.facts().anyMatch(fact::equals)).isPresent();
  }

  /**
   * Returns whether a shown event's sentence says that a message was lost, late or duplicated.
   *
   * @param withLoss the events whose loss needs no step of its own
   */
  private boolean showsFate(Story.Step step, Set<Long> shown, Set<Long> withLoss) {
    return step.events().stream()
        .filter(shown::contains)
        .flatMap(event -> graph.handler(event).stream())
        .filter(handler -> withLoss.contains(handler.event()) || !graph.losesMessage(handler))
        .anyMatch(graph::hasMessageFault);
  }

  private BriefActionDescriber describer(
      ActionGroup group, Set<Long> shown, List<ExplanationSentence> sentences) {
    return new BriefActionDescriber(
        describer(
            handler -> shown.contains(handler.event()),
            hasWordsOf(about(group, sentences)),
            fact -> sentences.stream().anyMatch(each -> quotes(each, fact))),
        labeler);
  }

  private Story.Step step(
      ActionGroup group, BriefActionDescriber brief, List<ExplanationSentence> taken) {
    List<NodeId> nodes = group.handlers().map(Handler::node).distinct().toList();
    String who = NodeListFormatter.joined(nodes) + " ";
    String text = who + brief.full().describe(group.best(), nodes.size() > 1);
    long time = group.first().time();
    return new Story.Step(
        time,
        group.handlers().map(Handler::event).sorted().toList(),
        MergedSentence.ended(text, time, lastTime(group)),
        taken.stream().anyMatch(each -> each.priority() == Priority.CULPRIT),
        who + brief.describe(group.best(), nodes.size() > 1),
        taken.isEmpty() ? rank(group) : 0);
  }

  /** The slice has the most important groups first; a restart that lost state explains more. */
  private int rank(ActionGroup group) {
    if (group.handlers().anyMatch(handler -> context.novelty().regression(handler) > 0)) {
      return 0;
    }
    long event = group.first().event();
    return 1
        + (int)
            slice.groups().stream()
                .takeWhile(other -> other.handlers().noneMatch(each -> each.event() == event))
                .count();
  }

  /** Returns whether a sentence has a fact's words among others, such as how often it recurs. */
  private boolean quotes(ExplanationSentence sentence, Reported fact) {
    return sentence.fact().isEmpty()
        && sentence.event() == fact.event()
        && sentence.words().contains(facts.words(fact));
  }

  /** Returns the time of a group's last event. A sync that is faster than a message is ignored. */
  private long lastTime(ActionGroup group) {
    long last = 0;
    for (NodeAction action : group.actions()) {
      long start = action.first().time();
      Stream<Handler> slowSyncs =
          action.syncs().stream()
              .filter(sync -> sync.hasEffect() && sync.time() - start > graph.medianTransit());
      last =
          Stream.concat(slowSyncs, action.repetitions().stream())
              .mapToLong(Handler::time)
              .reduce(Math.max(last, start), Math::max);
    }
    return last;
  }

  private HandlerDescriber describer(
      Predicate<Handler> isShown, Predicate<Reported> isRequired, Predicate<Reported> isOmitted) {
    return new HandlerDescriber(context, formatter, facts, isShown, isRequired, isOmitted, false);
  }
}
