package dev.faultline.family.maelstrom;

import dev.faultline.maelstrom.services.StaleAnswer;
import dev.faultline.recording.Happening.Sending;
import dev.faultline.recording.Happening.Step;
import dev.faultline.reports.story.ContentFormatter;
import dev.faultline.reports.story.ExplanationInput;
import dev.faultline.reports.story.ExplanationSentence.Priority;
import dev.faultline.reports.story.ExplanationSentenceSelector;
import dev.faultline.reports.story.NodeListFormatter;
import dev.faultline.reports.story.RelevantFaultSelector;
import dev.faultline.reports.story.Story;
import dev.faultline.reports.story.Story.Picture;
import dev.faultline.values.NodeId;
import dev.faultline.values.NumberFormats;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * Collects the sentences of an explanation about messages, and draws the messages of those kept.
 */
final class MessageSentences {
  /** The most sentences from one call of {@link #describe}. */
  private static final int MAX_SENTENCES = 8;

  /** The arrival of a message is stated if it took longer than this. */
  private static final long SLOW_NANOS = 1_000_000;

  private record Sentence(
      long time, long event, String text, Priority priority, List<Sending> about) {}

  private final ExplanationInput account;
  private final MessageLog log;
  private final ExplanationSentenceSelector selector = new ExplanationSentenceSelector();
  private final ContentFormatter formatter = new ContentFormatter(value -> false);
  private final Set<Long> described = new HashSet<>();
  private final Map<Long, StaleAnswer> staleByEvent = new HashMap<>();
  private final Map<Long, List<Sending>> drawnByEvent = new HashMap<>();

  MessageSentences(ExplanationInput account, MessageLog log) {
    this.account = account;
    this.log = log;
    account
        .recording()
        .facts()
        .forEach(reported -> {
          if (reported.fact() instanceof StaleAnswer stale) {
            staleByEvent.put(reported.event(), stale);
          }
        });
  }

  /** Adds a sentence, with which some messages are drawn. */
  void add(long time, long event, String text, Priority priority, List<Sending> drawn) {
    selector.add(time, event, text, priority);
    drawnByEvent.computeIfAbsent(event, first -> new ArrayList<>()).addAll(drawn);
  }

  /** Adds sentences for the most important messages. Copies of a message share one. */
  void describe(List<Sending> messages, Predicate<Sending> isRelated) {
    List<Sentence> sentences = new ArrayList<>();
    Map<List<Object>, List<Sending>> copies = new LinkedHashMap<>();
    for (Sending sending : messages) {
      if (described.contains(sending.message())) {
        continue;
      }
      Optional<Sending> answer = log.answer(sending);
      if (answer.isPresent()) {
        sentences.add(call(sending, answer.get(), isRelated));
      } else {
        copies
            .computeIfAbsent(
                List.of(sending.from(), content(sending), fate(sending)),
                first -> new ArrayList<>())
            .add(sending);
      }
    }
    copies.values().forEach(same -> sentences.add(message(same, isRelated)));
    sentences.sort(
        Comparator.comparing(Sentence::priority).thenComparingLong(Sentence::event).reversed());
    for (Sentence each : sentences.subList(0, Math.min(MAX_SENTENCES, sentences.size()))) {
      each.about().forEach(sending -> described.add(sending.message()));
      add(each.time(), each.event(), each.text(), each.priority(), each.about());
    }
  }

  /** A call is placed where the service handles it, because that order decides the answers. */
  private Sentence call(Sending request, Sending answer, Predicate<Sending> isRelated) {
    Optional<StaleAnswer> stale = Optional.ofNullable(staleByEvent.get(answer.event()));
    String text =
        String.format(
            Locale.ROOT,
            "%s sends %s to %s, which answers %s%s%s",
            request.from(),
            content(request),
            request.to(),
            content(answer),
            fate(answer),
            stale.map(fact -> ": " + fact.describe()).orElse(""));
    Priority priority =
        stale.isPresent()
            ? Priority.CAUSE
            : isRelated.test(request) || isRelated.test(answer) ? Priority.SUBJECT : Priority.FAULT;
    return new Sentence(answer.time(), answer.event(), text, priority, List.of(request));
  }

  private Sentence message(List<Sending> copies, Predicate<Sending> isRelated) {
    Sending first = copies.getFirst();
    Map<NodeId, Sending> byReceiver = new LinkedHashMap<>();
    copies.forEach(copy -> byReceiver.putIfAbsent(copy.to(), copy));
    List<Sending> firsts = List.copyOf(byReceiver.values());
    long arrival =
        firsts.stream()
            .flatMap(copy -> log.delivery(copy).stream())
            .mapToLong(Step::time)
            .max()
            .orElse(first.time());
    String text =
        first.from()
            + " sends "
            + content(first)
            + " to "
            + NodeListFormatter.joined(List.copyOf(byReceiver.keySet()))
            + (copies.size() > firsts.size() ? " repeatedly" : "")
            + fate(first)
            + (arrival - first.time() > SLOW_NANOS
                ? (firsts.size() > 1 ? "; the last arrives at " : "; it arrives at ")
                    + NumberFormats.moment(arrival)
                : "");
    Priority priority =
        !isRelated.test(first)
            ? Priority.CONTEXT
            : log.loss(first).isPresent() ? Priority.SUBJECT : Priority.LEADER;
    return new Sentence(first.time(), first.event(), text, priority, firsts);
  }

  private String content(Sending sending) {
    return formatter.message(sending.type(), sending.content());
  }

  private String fate(Sending sending) {
    return log.delivery(sending).isPresent()
        ? ""
        : log.loss(sending).map(ContentFormatter::loss).orElse(" (not yet delivered)");
  }

  /** The steps of an explanation, and its diagram. */
  record Selection(List<Story.Step> steps, Picture picture) {}

  /** Adds the faults of a time range, and keeps the most important sentences. */
  Selection select(long from, long to) {
    Set<NodeId> nodes = account.servers();
    drawnByEvent.values().stream()
        .flatMap(Collection::stream)
        .forEach(each -> nodes.addAll(List.of(each.from(), each.to())));
    RelevantFaultSelector faults = new RelevantFaultSelector(account, nodes, from, 0, to);
    faults.describe(selector);
    List<Story.Step> steps = selector.steps(Story.MAX_DETAILED_STEPS);
    NavigableSet<Long> events = new TreeSet<>();
    steps.forEach(step -> events.addAll(step.events()));
    List<Sending> drawn =
        events.stream()
            .flatMap(event -> drawnByEvent.getOrDefault(event, List.of()).stream())
            .toList();
    drawn.stream().flatMap(log::events).forEach(events::add);
    // The receiver of a lost message needs a row, although it has no event.
    Set<NodeId> rows = new LinkedHashSet<>(Picture.of(account, events, faults.faults()).nodes());
    drawn.forEach(sending -> rows.add(sending.to()));
    return new Selection(steps, Picture.of(events, List.copyOf(rows), faults.faults()));
  }
}
