package dev.faultline.reports.story;

import dev.faultline.check.Violation;
import dev.faultline.check.ViolationMessageTimeEditor;
import dev.faultline.fault.FaultSpan;
import dev.faultline.history.Operation;
import dev.faultline.recording.Happening.Sending;
import dev.faultline.reports.story.CausalGraph.Handler;
import dev.faultline.trace.EventKind;
import dev.faultline.trace.TraceEntry.Reported;
import dev.faultline.values.NodeId;
import dev.faultline.values.NumberFormats;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.ToDoubleFunction;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The few events that decided a violation, with a sentence for each. It is derived from the
 * recording alone, and knows no protocol.
 */
final class CausalSlice {
  /** The most sentences that the slice adds to an explanation. */
  static final int MAX_SENTENCES = 12;

  /** Events that score less are left out even if there is room. */
  private static final double MIN_SCORE = 1.6;

  /** The factor for an event's score, for each selected event with the same behaviour. */
  private static final double SIMILAR = 0.75;

  /** The names of facts that say that a request took effect, unlike {@code AlreadyApplied}. */
  private static final Pattern APPLICATION =
      Pattern.compile(
          "(?!.*(Not|Never|Already|Previously)(Yet)?(Applied|Executed)).*(Applied|Executed).*");

  /**
   * What a slice explains. Times are virtual nanoseconds.
   *
   * @param deciding the events in which the outcome was decided, such as a server's answer
   * @param related other events that are known to be involved
   * @param contents the facts or messages whose values are followed, as are those of the {@code
   *     operations}
   * @param from when the violation's subject first appears, as far as it is known
   * @param until when the violation was complete
   */
  record Criterion(
      List<Long> deciding,
      Collection<Long> related,
      List<?> contents,
      List<Operation> operations,
      long from,
      long until) {}

  /** A handler, the sync that directly follows it, and how often the same happened in all. */
  private static final class Action {
    private final List<Handler> handlers = new ArrayList<>();
    private double score;
    private int times = 1;

    Handler first() {
      return handlers.getFirst();
    }
  }

  private final Account account;
  private final Criterion criterion;
  private final CausalGraph graph;
  private final EventNovelty novelty;
  private final TrackedValues values;
  private final ContentFormatter formatter;

  /** The actions that share each sentence, the most important sentence first. */
  private final List<List<Action>> selected = new ArrayList<>();

  /** Selects the events for at most {@code most} sentences. */
  CausalSlice(Account account, Criterion criterion, int most) {
    this.account = account;
    this.criterion = criterion;
    long focus =
        criterion.deciding().stream()
            .mapToLong(account.recording()::timeOf)
            .max()
            .orElse(criterion.from());
    this.graph = new CausalGraph(account, focus, criterion.until());
    this.novelty = new EventNovelty(graph, account.clients());
    this.values = new TrackedValues(account, graph, criterion.contents(), criterion.operations());
    this.formatter = new ContentFormatter(values::isIn);
    // The threads of a program share one timer, and its messages are only bytes.
    if (!account.recording().hasPrograms()) {
      select(
          broadcasts(actions(new EventRanker(account, graph, novelty, values, criterion))), most);
    }
  }

  /** Joins handlers with their syncs, and counts those that only repeat an earlier one. */
  private List<Action> actions(EventRanker ranker) {
    List<Action> actions = new ArrayList<>();
    Map<Long, Action> byEvent = new HashMap<>();
    Map<NodeId, Map<List<?>, Action>> earlier = new HashMap<>();
    for (Handler handler : graph.handlers()) {
      if (graph.isRestart(handler)) {
        earlier.remove(handler.node());
      }
      Action action = byEvent.get(handler.step().cause());
      if (action == null || !isPromptSync(handler, action)) {
        action = new Action();
        Action same =
            isRepeatable(handler) && !ranker.isInput(handler)
                ? earlier
                    .computeIfAbsent(handler.node(), node -> new HashMap<>())
                    .putIfAbsent(inputAndOutput(handler), action)
                : null;
        if (same != null) {
          same.times++;
          continue;
        }
        actions.add(action);
      }
      action.handlers.add(handler);
      action.score = Math.max(action.score, ranker.score(handler));
      byEvent.put(handler.event(), action);
    }
    return actions;
  }

  /** Returns whether a sync can share an action's sentence without reordering state changes. */
  private boolean isPromptSync(Handler sync, Action action) {
    long last = action.handlers.getLast().event();
    return sync.step().kind() == EventKind.SYNC
        && graph.isPrompt(sync.step().time() - action.first().step().time())
        && (!sync.changesState()
            || graph.before(sync).stream()
                .takeWhile(each -> each.event() > last)
                .noneMatch(Handler::changesState));
  }

  private boolean isRepeatable(Handler handler) {
    return !handler.changesState()
        && handler.step().kind() != EventKind.SYNC
        && !graph.isLate(handler)
        && !graph.isDuplicate(handler);
  }

  private List<?> inputAndOutput(Handler handler) {
    return List.of(
        novelty.behaviour(handler),
        Optional.ofNullable(handler.step().peer()),
        Optional.ofNullable(handler.step().content()),
        handler.sent().stream().map(each -> List.of(each.to(), each.content())).toList());
  }

  /** Groups the actions of nodes that got one broadcast and reacted alike. */
  private List<List<Action>> broadcasts(List<Action> actions) {
    Map<Object, List<Action>> groups = new LinkedHashMap<>();
    for (Action action : actions) {
      Handler first = action.first();
      boolean isFirstStart = first.step().kind() == EventKind.START && !graph.isRestart(first);
      if (action.score > 0 && !isFirstStart) {
        Object key =
            first.step().kind() == EventKind.MESSAGE && !graph.isLate(first)
                ? List.of(first.step().cause(), novelty.behaviour(first))
                : first.event();
        groups.computeIfAbsent(key, added -> new ArrayList<>()).add(action);
      }
    }
    return new ArrayList<>(groups.values());
  }

  private void select(List<List<Action>> candidates, int most) {
    Map<EventNovelty.Behaviour, Integer> similar = new HashMap<>();
    ToDoubleFunction<List<Action>> score =
        group ->
            group.stream().mapToDouble(action -> action.score).max().orElseThrow()
                * StrictMath.pow(
                    SIMILAR, similar.getOrDefault(novelty.behaviour(group.getFirst().first()), 0));
    while (selected.size() < most) {
      candidates.removeIf(group -> score.applyAsDouble(group) < MIN_SCORE);
      if (candidates.isEmpty()) {
        return;
      }
      List<Action> best = candidates.stream().max(Comparator.comparingDouble(score)).orElseThrow();
      candidates.remove(best);
      selected.add(best);
      similar.merge(novelty.behaviour(best.getFirst().first()), 1, Integer::sum);
    }
  }

  private static Stream<Handler> handlers(List<List<Action>> groups) {
    return groups.stream().flatMap(List::stream).flatMap(action -> action.handlers.stream());
  }

  /** Returns the events to draw: those of the slice, and those that sent their messages. */
  SortedSet<Long> events() {
    SortedSet<Long> events = new TreeSet<>();
    handlers(selected)
        .forEach(handler -> {
          events.add(handler.event());
          if (handler.step().kind() == EventKind.MESSAGE) {
            graph.cause(handler).ifPresent(sender -> events.add(sender.event()));
          }
        });
    return events;
  }

  /**
   * Selects the faults to mention. Where a run has only a few, these are all that affected a node
   * in the causal past; otherwise, those that affected the shown events' nodes in the given period.
   */
  RelevantFaultSelector faults(Collection<Long> shown, long from, long since) {
    Set<NodeId> nodes = new TreeSet<>(new DiagramNodeOrder(account, shown).nodes());
    shown.stream()
        .flatMap(event -> graph.handler(event).stream())
        .flatMap(handler -> handler.sent().stream())
        .filter(sending -> graph.loss(sending).isPresent())
        .map(Sending::to)
        .forEach(nodes::add);
    long until = criterion.until();
    if (account.faults().stream().filter(fault -> fault.from() <= until).count()
        > EventRanker.FEW_FAULTS) {
      return new RelevantFaultSelector(account, nodes, from, since, until);
    }
    nodes.addAll(graph.influencing(criterion.deciding()));
    long first =
        Stream.concat(
                handlers(selected).map(handler -> handler.step().time()),
                account.faults().stream().filter(FaultSpan::takesNodesDown).map(FaultSpan::to))
            .reduce(from, Math::min);
    return new RelevantFaultSelector(account, nodes, first, 0, until);
  }

  /** Returns whether the slice shows a node restarting after this fault. */
  boolean showsRestartAfter(FaultSpan fault) {
    return fault.takesNodesDown()
        && handlers(selected)
            .filter(handler -> fault.nodes().contains(handler.node()))
            .anyMatch(handler -> graph.isRestart(handler) && handler.step().time() == fault.to());
  }

  /** Returns a violation's headline, with a request that the facts show to be applied twice. */
  String headline(Violation violation) {
    List<Reported> facts =
        graph.handlers().stream().flatMap(handler -> handler.facts().stream()).toList();
    String text = ViolationMessageTimeEditor.abbreviated(violation.headline());
    if (text.contains("[")) {
      text = formatter.abbreviated(text, facts.stream().map(Reported::fact).toList());
    }
    boolean isNamed = text.startsWith("Applied twice");
    return text
        + handlers(selected)
            .flatMap(handler -> handler.facts().stream())
            .filter(fact -> !isNamed && isApplication(fact))
            .flatMap(fact -> values.repetition(fact).stream())
            .findFirst()
            .map(twice -> "; request " + formatter.of(twice.request()) + " was applied twice")
            .orElse("");
  }

  private static boolean isApplication(Reported fact) {
    return APPLICATION.matcher(fact.fact().getClass().getSimpleName()).matches();
  }

  /** Describes a fact, as a phrase that follows its node's name. */
  String words(Reported fact) {
    String words = formatter.fact(fact.fact());
    return values
        .repetition(fact)
        .filter(repetition -> isApplication(fact))
        .map(repetition ->
            words
                + ", so "
                + formatter.of(repetition.request())
                + " is applied twice"
                + (repetition.first().event() == fact.event()
                    ? ""
                    : " (also at " + NumberFormats.moment(repetition.first().time()) + ")"))
        .orElse(words);
  }

  /** Inserts the slice's sentences among others, as far as there is room. */
  List<Story.Step> mergedWith(List<Story.Step> others, RelevantFaultSelector faults) {
    int room = Math.clamp(Story.MAX_TOTAL_STEPS - others.size(), 0, selected.size());
    List<List<Action>> shown = new ArrayList<>(selected.subList(0, room));
    shown.sort(Comparator.comparingLong(group -> group.getFirst().first().event()));
    Set<Long> events = new HashSet<>();
    handlers(shown).forEach(handler -> events.add(handler.event()));
    HandlerDescriber describer =
        new HandlerDescriber(
            graph,
            values,
            formatter,
            handler -> events.contains(handler.event()),
            fact -> Optional.of(words(fact)).filter(words -> !says(others, fact.event(), words)),
            false);
    List<Story.Step> steps = new ArrayList<>();
    shown.forEach(group -> steps.add(sentence(group, describer)));
    Set<String> aboutMessages = faults.messageSentences();
    others.stream()
        .filter(step -> !aboutMessages.contains(step.text()) || !saysFate(step, events))
        .forEach(steps::add);
    steps.sort(
        Comparator.comparingLong(Story.Step::time)
            .thenComparingLong(
                step -> step.events().isEmpty() ? Long.MAX_VALUE : step.events().getFirst()));
    return steps;
  }

  /** Returns whether a shown event's sentence says that a message was lost, late or duplicated. */
  private boolean saysFate(Story.Step step, Set<Long> shown) {
    return step.events().stream()
        .filter(shown::contains)
        .flatMap(event -> graph.handler(event).stream())
        .anyMatch(
            each -> graph.losesMessage(each) || graph.isLate(each) || graph.isDuplicate(each));
  }

  private static boolean says(List<Story.Step> steps, long event, String words) {
    return steps.stream()
        .anyMatch(step -> step.events().contains(event) && step.text().contains(words));
  }

  /** Describes the group's most important action, and names the nodes that did exactly the same. */
  private Story.Step sentence(List<Action> group, HandlerDescriber describer) {
    Action best = Collections.max(group, Comparator.comparingDouble(action -> action.score));
    String words = words(best, describer, false);
    List<Action> same =
        group.stream().filter(action -> words(action, describer, false).equals(words)).toList();
    List<NodeId> nodes = same.stream().map(action -> action.first().node()).distinct().toList();
    String text = NodeListFormatter.joined(nodes) + " " + words(best, describer, nodes.size() > 1);
    List<Long> events = handlers(List.of(same)).map(Handler::event).sorted().toList();
    return new Story.Step(same.getFirst().first().step().time(), events, text + ".", false);
  }

  private String words(Action action, HandlerDescriber describer, boolean isPlural) {
    boolean threw =
        account
            .violation()
            .filter(
                broken -> broken.stack().isPresent() && broken.event() == action.first().event())
            .isPresent();
    return describer.describe(action.handlers, action.times, !threw, isPlural);
  }
}
