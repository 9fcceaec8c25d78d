package dev.faultline.reports.story;

import dev.faultline.recording.Happening.Sending;
import dev.faultline.recording.Happening.Step;
import dev.faultline.reports.story.CausalGraph.Change;
import dev.faultline.reports.story.CausalGraph.Handler;
import dev.faultline.trace.EventKind;
import dev.faultline.trace.TraceEntry.Reported;
import dev.faultline.values.Durations;
import dev.faultline.values.NodeId;
import dev.faultline.values.NumberFormats;
import dev.faultline.values.RecordShape;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Describes what a node handled and what it did then: {@code n2 gets Prepare(op 1) from n1: op 0 →
 * 1; after a sync, sends PrepareOk to n1}.
 *
 * @param isShown whether another sentence describes a handler, and so the message that it got
 * @param isRequired whether a fact must be described, even in a batch
 * @param isOmitted whether another sentence describes a fact
 * @param isBrief whether to omit the contents of sent messages, and most facts and changes
 */
record HandlerDescriber(
    SliceContext context,
    ContentFormatter formatter,
    FactDescriber facts,
    Predicate<Handler> isShown,
    Predicate<Reported> isRequired,
    Predicate<Reported> isOmitted,
    boolean isBrief) {
  /** A longer description is replaced by a brief one. */
  private static final int MAX_LENGTH = 260;

  private static final int MAX_FIELDS = 4;
  private static final int MAX_FACTS = 2;
  private static final int MAX_MESSAGES = 3;

  private HandlerDescriber brief() {
    return new HandlerDescriber(context, formatter, facts, isShown, isRequired, isOmitted, true);
  }

  CausalGraph graph() {
    return context.graph();
  }

  private TrackedValues values() {
    return context.values();
  }

  /** Describes an action, as a phrase that follows the names of one or several nodes. */
  String describe(NodeAction action, boolean isPlural) {
    Handler first = action.first();
    List<String> clauses = effects(first, isPlural);
    for (Handler sync : action.syncs()) {
      List<String> effects = effects(sync, isPlural);
      if (!effects.isEmpty()) {
        clauses.add("after a sync, " + String.join("; ", effects));
      }
    }
    if (isLostInCrash(first)) {
      clauses.add("no sync covers this before the crash");
    }
    boolean isIgnored =
        first.step().kind() == EventKind.MESSAGE
            && action.handlers().stream().noneMatch(Handler::hasEffect);
    if (isIgnored && !threw(first)) {
      clauses.add(isPlural ? "send nothing" : "sends nothing");
    }
    int times = 1 + action.repetitions().size();
    String text =
        trigger(first, isPlural)
            + (times > 1
                ? " (" + (graph().isComplete() ? "" : "at least ") + times + " times)"
                : "")
            + (clauses.isEmpty() ? "" : ": " + String.join("; ", clauses));
    return isBrief || text.length() <= MAX_LENGTH ? text : brief().describe(action, isPlural);
  }

  boolean isLostInCrash(Handler handler) {
    return graph().isUnsynced(handler)
        && (handler.changesState() || !values().of(handler).isEmpty());
  }

  private boolean threw(Handler handler) {
    return context
        .account()
        .violation()
        .filter(violation -> violation.stack().isPresent() && violation.event() == handler.event())
        .isPresent();
  }

  String trigger(Handler handler, boolean isPlural) {
    Step step = handler.step();
    String s = isPlural ? "" : "s";
    return switch (step.kind()) {
      case MESSAGE -> "get" + s + " " + message(handler);
      case START -> (graph().isRestart(handler) ? "restart" : "start") + s + state(handler);
      case TIMER ->
          NodeEventDescriber.signal(step).orElse("run" + s + " the timer '" + step.type() + "'");
      case SYNC ->
          "complete"
              + s
              + " a sync"
              + graph().cause(handler).map(cause -> sync(cause, step)).orElse("");
      case OPERATION -> "begin" + s + " " + formatter.message(step.type(), step.content());
      case SYNC_FAILED, FAULT, FAULT_END -> NodeEventDescriber.of(step);
    };
  }

  private String message(Handler handler) {
    Step step = handler.step();
    return formatter.message(step.type(), step.content())
        + origin(handler)
        + (handler.hasEffect() ? earlierReplies(handler) : "");
  }

  /** Names the sender of a handler's message, and says if it is a duplicate or late. */
  String origin(Handler handler) {
    return " from "
        + handler.step().peer()
        + (graph().isDuplicate(handler) ? " a second time" : again(handler))
        + (graph().isLate(handler)
            ? ", sent " + length(graph().transit(handler)) + " earlier"
            : "");
  }

  /** Says when the node first got an equal message, if it is about the violation's values. */
  private String again(Handler handler) {
    Object content = handler.step().content();
    return values().isDistinctive(content)
        ? graph().before(handler).reversed().stream()
            .filter(each -> Objects.equals(each.step().content(), content))
            .filter(each -> Objects.equals(each.step().peer(), handler.step().peer()))
            .findFirst()
            .map(first -> " again (as at " + NumberFormats.moment(first.time()) + ")")
            .orElse("")
        : "";
  }

  /** Describes those replies of a quorum that have no sentence of their own. */
  private String earlierReplies(Handler last) {
    Map<String, List<NodeId>> senders = new LinkedHashMap<>();
    for (Handler reply : new QuorumReplyFinder(graph()).before(last)) {
      Step step = reply.step();
      if (!isShown.test(reply) && step.peer() != null) {
        String text =
            Objects.equals(step.content(), last.step().content())
                ? "the same"
                : formatter.message(step.type(), step.content());
        senders.computeIfAbsent(text, first -> new ArrayList<>()).add(step.peer());
      }
    }
    return senders.entrySet().stream()
        .limit(MAX_MESSAGES)
        .map(each ->
            ", after " + each.getKey() + " from " + NodeListFormatter.joined(each.getValue()))
        .collect(Collectors.joining());
  }

  private static String sync(Handler cause, Step sync) {
    String what =
        cause.step().kind() == EventKind.MESSAGE
            ? " for " + cause.step().type() + " from " + cause.step().peer()
            : "";
    return what + " after " + length(sync.time() - cause.time());
  }

  private static String length(long nanos) {
    return Durations.format(FaultDescriber.rounded(nanos));
  }

  /** Describes the state after a restart, beginning with what differs from before the crash. */
  private String state(Handler handler) {
    if (!graph().isRestart(handler) || handler.changes().isEmpty()) {
      return "";
    }
    return handler.changes().stream()
        .sorted(Comparator.comparing(change -> Objects.equals(change.before(), change.after())))
        .limit(MAX_FIELDS)
        .map(change -> {
          String before = formatter.of(change.before());
          String after = formatter.of(change.after());
          return change.field()
              + " "
              + after
              + (before.equals(after) ? "" : " (was " + before + ")");
        })
        .collect(Collectors.joining(", ", " with ", ""));
  }

  /** Describes a handler's state changes, facts and messages, in clauses without a subject. */
  private List<String> effects(Handler handler, boolean isPlural) {
    List<String> clauses = new ArrayList<>();
    if (handler.step().kind() != EventKind.START) {
      clauses.add(
          handler.changes().stream()
              .flatMap(change -> change(change).stream())
              .limit(isBrief ? MAX_FIELDS / 2 : MAX_FIELDS)
              .collect(Collectors.joining(", ")));
    }
    clauses.addAll(reports(handler));
    sent(handler).forEach(messages -> clauses.add((isPlural ? "send " : "sends ") + messages));
    clauses.removeIf(String::isEmpty);
    return clauses;
  }

  /**
   * Of a batch of facts, describes the required ones, and those about the violation's values or
   * else the first.
   */
  private List<String> reports(Handler handler) {
    List<Reported> all = handler.facts().stream().filter(isOmitted.negate()).toList();
    List<Reported> optional = all.stream().filter(isRequired.negate()).toList();
    int most = isBrief ? 1 : MAX_FACTS;
    Predicate<Reported> isTracked = fact -> values().isDistinctive(fact.fact());
    boolean hasTracked = handler.facts().stream().anyMatch(isTracked);
    List<Reported> chosen =
        optional.size() <= most + 1
            ? optional
            : optional.stream()
                .filter(fact -> !hasTracked || isTracked.test(fact))
                .limit(most)
                .toList();
    List<Reported> shown = all.stream().filter(isRequired.or(chosen::contains)).toList();
    List<String> clauses = new ArrayList<>(shown.stream().map(facts::words).toList());
    if (shown.size() < all.size()) {
      clauses.add("reports " + NumberFormats.count(all.size() - shown.size(), "other fact"));
    }
    return clauses;
  }

  /** Describes a change; of a record, only the components that differ, unless all do. */
  List<String> change(Change change) {
    List<Change> parts = changedParts(change);
    if (!parts.isEmpty()) {
      return parts.stream().flatMap(part -> change(part).stream()).toList();
    }
    String before = formatter.value(change.before());
    String after = formatter.value(change.after());
    return before.equals(after)
        ? List.of()
        : List.of(change.field() + " " + before + " → " + after);
  }

  /** Returns nothing for a value that is better shown whole. */
  private static List<Change> changedParts(Change change) {
    if (!(change.before() instanceof Record before
            && change.after() instanceof Record after
            && before.getClass() == after.getClass())
        || ContentFormatter.hasShortName(after)
        || ContentFormatter.isRequestId(after)) {
      return List.of();
    }
    RecordShape shape = RecordShape.of(after.getClass());
    List<Integer> differing = shape.differing(before, after);
    return differing.size() == shape.size()
        ? List.of()
        : differing.stream()
            .map(i ->
                new Change(
                    change.field() + "." + shape.name(i),
                    shape.read(before, i),
                    shape.read(after, i)))
            .toList();
  }

  private List<String> sent(Handler handler) {
    Map<String, List<Sending>> byType = new LinkedHashMap<>();
    for (Sending sending : handler.sent()) {
      byType.computeIfAbsent(sending.type(), first -> new ArrayList<>()).add(sending);
    }
    return byType.values().stream().limit(MAX_MESSAGES).map(this::sent).toList();
  }

  /** Describes messages of one type, with the content unless it differs or is shown on arrival. */
  private String sent(List<Sending> all) {
    Sending first = all.getFirst();
    boolean showsContent =
        !isBrief
            && all.stream().allMatch(each -> each.content().equals(first.content()))
            && all.stream().noneMatch(each -> graph().delivery(each).filter(isShown).isPresent());
    Map<String, List<NodeId>> byFate = new LinkedHashMap<>();
    for (Sending sending : all) {
      byFate.computeIfAbsent(fate(sending), fate -> new ArrayList<>()).add(sending.to());
    }
    return (showsContent ? formatter.message(first.type(), first.content()) : first.type())
        + byFate.entrySet().stream()
            .map(each ->
                " to "
                    + NodeListFormatter.joined(each.getValue().stream().distinct().toList())
                    + each.getKey())
            .collect(Collectors.joining(", and"));
  }

  String fate(Sending sending) {
    if (graph().delivery(sending).isPresent()) {
      return "";
    }
    return graph()
        .loss(sending)
        .map(ContentFormatter::loss)
        .orElseGet(() ->
            context.account().hasSchedule() || graph().isOverdue(sending)
                ? " (not yet delivered)"
                : "");
  }
}
