package dev.faultline.reports.story;

import dev.faultline.recording.Happening.Sending;
import dev.faultline.recording.Happening.Step;
import dev.faultline.reports.story.CausalGraph.Handler;
import dev.faultline.trace.EventKind;
import dev.faultline.trace.TraceEntry.Reported;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Describes an action in about one line: what the node got, and only the most telling of its facts,
 * its changes of state or its messages.
 *
 * @param full words the parts
 */
record BriefActionDescriber(HandlerDescriber full, MessageLabeler labeler) {
  private static final int MAX_ITEMS = 2;

  /** A longer message is named only by its type, and a longer fact of a restart is left out. */
  private static final int MAX_PHRASE_LENGTH = 40;

  /** Returns a phrase that follows the names of one or several nodes. */
  String describe(NodeAction action, boolean isPlural) {
    Handler first = action.first();
    String s = isPlural ? "" : "s";
    if (full.graph().isRestart(first)) {
      Stream<String> required =
          action
              .facts()
              .filter(full.isRequired())
              .map(full.facts()::words)
              .filter(words -> words.length() <= MAX_PHRASE_LENGTH);
      return joined(
          "restart" + s, Stream.concat(changes(action).stream(), required).distinct().toList());
    }
    List<String> facts = facts(action);
    List<String> changes = facts.isEmpty() ? changes(action) : List.of();
    List<String> effects = new ArrayList<>(facts.isEmpty() ? changes : facts);
    if (facts.isEmpty()) {
      sent(action).map(messages -> "send" + s + " " + messages).ifPresent(effects::add);
    }
    String loss = full.isLostInCrash(first) ? " (not synced before the crash)" : "";
    if (first.step().kind() == EventKind.MESSAGE) {
      String message =
          facts.isEmpty()
              ? message(first.step())
              : labeler.of(first.step().type(), first.step().content());
      return joined("get" + s + " " + message + full.origin(first), effects) + loss;
    }
    boolean isOwnTimer =
        first.step().kind() == EventKind.TIMER && NodeEventDescriber.signal(first.step()).isEmpty();
    return (isOwnTimer && !facts.isEmpty()
            ? String.join(", ", facts)
            : joined(full.trigger(first, isPlural), effects))
        + loss;
  }

  /** Returns whether the description says that a message of the action was lost. */
  boolean showsLoss(NodeAction action) {
    return !full.graph().isRestart(action.first())
        && facts(action).isEmpty()
        && sendings(action).stream().findFirst().flatMap(full.graph()::loss).isPresent();
  }

  private static String joined(String trigger, List<String> effects) {
    return trigger + (effects.isEmpty() ? "" : ": " + String.join(", ", effects));
  }

  private String message(Step step) {
    String text = full.formatter().message(step.type(), step.content());
    return text.length() <= MAX_PHRASE_LENGTH ? text : labeler.of(step.type(), step.content());
  }

  /** Returns the facts that the violation rests on, or else one about its values, or the first. */
  private List<String> facts(NodeAction action) {
    List<Reported> all = action.facts().filter(full.isOmitted().negate()).toList();
    List<Reported> required = all.stream().filter(full.isRequired()).toList();
    Stream<Reported> tracked =
        all.stream().filter(fact -> full.context().values().isDistinctive(fact.fact()));
    return (required.isEmpty() ? Stream.concat(tracked, all.stream()).limit(1) : required.stream())
        .map(full.facts()::words)
        .distinct()
        .toList();
  }

  private List<String> changes(NodeAction action) {
    return action.handlers().stream()
        .flatMap(handler -> handler.changes().stream())
        .flatMap(change -> full.change(change).stream())
        .limit(MAX_ITEMS)
        .toList();
  }

  /** Describes the first message, with the others of its type that fare alike. */
  private Optional<String> sent(NodeAction action) {
    List<Sending> all = sendings(action);
    return all.stream()
        .findFirst()
        .map(first ->
            labeler.of(first.type(), first.content())
                + " to "
                + NodeListFormatter.joined(
                    all.stream()
                        .filter(each -> each.type().equals(first.type()))
                        .filter(each ->
                            MessageLabeler.flags(each.content())
                                .equals(MessageLabeler.flags(first.content())))
                        .filter(each -> full.fate(each).equals(full.fate(first)))
                        .map(Sending::to)
                        .distinct()
                        .toList())
                + full.fate(first));
  }

  private static List<Sending> sendings(NodeAction action) {
    return action.handlers().stream().flatMap(each -> each.sent().stream()).toList();
  }
}
