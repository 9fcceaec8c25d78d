package dev.faultline.reports.story;

import dev.faultline.history.Operation;
import dev.faultline.history.Outcome;
import dev.faultline.recording.Happening.Step;
import dev.faultline.recording.Recording.Wait;
import dev.faultline.reports.story.Sentence.Weight;
import dev.faultline.trace.EventKind;
import dev.faultline.trace.Tape;
import dev.faultline.trace.TraceEntry.Lost;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedSet;
import java.util.stream.Collectors;

/** Puts the exchanges of a story into sentences, and says which messages carried its values. */
final class ExchangeWords {
  /** How much is told, the most first. */
  enum Detail {
    ALL_MESSAGES,
    /** Those between servers are left out. */
    MESSAGES_OF_CLIENTS,
    /** How each operation ended, and after which replies. */
    OUTCOMES
  }

  private final Account account;
  private final Sendings sendings;
  private final List<Exchange> exchanges;
  private final Set<String> values;

  /** The types of message that carry a value at least once; only of those is its absence news. */
  private final Set<String> carriers = new HashSet<>();

  /**
   * @param values those that the story is about
   */
  ExchangeWords(Account account, Sendings sendings, List<Exchange> exchanges, Set<String> values) {
    this.account = account;
    this.sendings = sendings;
    this.exchanges = exchanges;
    this.values = values;
    exchanges.stream()
        .flatMap(exchange -> exchange.steps().stream())
        .filter(step -> step.kind() == EventKind.MESSAGE && !carried(step).isEmpty())
        .forEach(step -> carriers.add(step.type()));
  }

  /**
   * @param culprits the operations that contradict each other
   */
  Telling tell(Detail detail, List<Operation> culprits) {
    Telling telling = new Telling();
    Set<Long> told = new HashSet<>();
    for (Exchange exchange : exchanges) {
      Weight weight = culprits.contains(exchange.operation()) ? Weight.CULPRIT : Weight.SUBJECT;
      tellOutcome(exchange, weight, detail, telling);
      if (detail != Detail.OUTCOMES) {
        List<Step> steps =
            exchange.steps().stream()
                .filter(step -> detail == Detail.ALL_MESSAGES || isOfClient(step, exchange))
                .filter(step -> told.add(step.event()))
                .toList();
        tellTimers(steps, telling);
        tellMessages(exchange, steps, telling);
      }
    }
    return telling;
  }

  private static boolean isOfClient(Step step, Exchange exchange) {
    NodeId client = exchange.operation().client();
    return step.node().equals(client) || client.equals(step.peer());
  }

  private void tellOutcome(Exchange exchange, Weight weight, Detail detail, Telling telling) {
    Operation operation = exchange.operation();
    boolean known = !(operation.outcome() instanceof Outcome.Unknown);
    // A culprit has ended by the end of the story, though perhaps before the recording begins.
    boolean ended = known && (exchange.ending() > 0 || weight == Weight.CULPRIT);
    if (!ended || detail != Detail.OUTCOMES) {
      String asks = operation.client() + " asks: " + account.request(operation);
      telling.add(
          operation.invoked(),
          account.recording().beginning(operation.id()),
          List.of(),
          ended
              ? asks
              : asks
                  + (known
                      ? "; it is still open when the story ends"
                      : "; its outcome stays unknown"),
          ended ? Weight.CONTEXT : weight);
    }
    if (ended) {
      String what =
          operation.outcome() instanceof Outcome.Ok
              ? account.briefWords(operation)
              : "failed to " + account.request(operation);
      List<Step> replies = exchange.lastReplies();
      String after = replies.isEmpty() ? "" : ", after " + replies(replies);
      telling.add(
          operation.completed(),
          exchange.ending(),
          List.of(),
          operation.client() + " " + what + after,
          weight);
    }
  }

  /** {@code "Have from n3 with v5, and from n1 without v5"}. */
  private String replies(List<Step> replies) {
    Map<List<String>, List<NodeId>> alike = new LinkedHashMap<>();
    for (Step reply : replies) {
      alike
          .computeIfAbsent(List.of(reply.type(), payload(reply)), key -> new ArrayList<>())
          .add(sender(reply));
    }
    return alike.entrySet().stream()
        .map(each ->
            each.getKey().getFirst()
                + " from "
                + Names.joined(each.getValue())
                + each.getKey().getLast())
        .collect(Collectors.joining(", and "));
  }

  /** Those that sent a message of the story. */
  private static void tellTimers(List<Step> steps, Telling telling) {
    for (Step timer : steps) {
      if (timer.kind() == EventKind.TIMER
          && steps.stream()
              .anyMatch(
                  step -> step.kind() == EventKind.MESSAGE && step.cause() == timer.event())) {
        String text =
            StepWords.signal(timer)
                .map(words -> timer.node() + " " + words)
                .orElse("The timer '" + timer.type() + "' of " + timer.node() + " fires");
        telling.add(timer.time(), timer.event(), List.of(), text, Weight.CONTEXT);
      }
    }
  }

  /** Messages that share a sentence: replies to one request, or what one event sent to several. */
  private record Batch(boolean replies, long sent, String type, String payload) {}

  private void tellMessages(Exchange exchange, List<Step> steps, Telling telling) {
    Map<Batch, List<Step>> batches = new LinkedHashMap<>();
    for (Step step : steps) {
      if (step.kind() == EventKind.MESSAGE && !step.node().equals(step.peer())) {
        batches.computeIfAbsent(batch(exchange, step, steps), key -> new ArrayList<>()).add(step);
      }
    }
    batches.forEach((batch, all) -> {
      if (!batch.replies()) {
        tellRequests(all, telling);
      } else if (all.getLast().event() != exchange.ending()) {
        Step last = all.getLast();
        telling.add(
            last.time(),
            last.event(),
            List.of(),
            last.node() + " gets " + replies(all) + retransmitted(all),
            Weight.CONTEXT);
      }
    });
  }

  private Batch batch(Exchange exchange, Step message, List<Step> steps) {
    boolean broadcast =
        steps.stream()
                .filter(
                    step -> step.cause() == message.cause() && step.type().equals(message.type()))
                .count()
            > 1;
    long request = exchange.request(message).map(Step::event).orElse(0L);
    boolean reply =
        message.node().equals(exchange.operation().client())
            || (!broadcast
                && !exchange.operation().client().equals(message.peer())
                && request >= steps.getFirst().event());
    return reply
        ? new Batch(true, request == 0 ? message.event() : request, message.type(), "")
        : new Batch(false, message.cause(), message.type(), payload(message));
  }

  private void tellRequests(List<Step> all, Telling telling) {
    Step first = all.getFirst();
    String text =
        first.type()
            + " from "
            + sender(first)
            + payload(first)
            + " reaches "
            + Names.joined(all.stream().map(Step::node).toList())
            + retransmitted(all)
            + missed(first);
    telling.add(first.time(), all.stream().map(Step::event).toList(), text, Weight.CONTEXT);
  }

  private String retransmitted(List<Step> all) {
    return all.stream().allMatch(this::wasRetransmitted) ? " after a retransmission" : "";
  }

  private boolean wasRetransmitted(Step message) {
    return Moments.since(message.time(), account.recording().waits(), Wait::to).stream()
        .takeWhile(wait -> wait.to() == message.time())
        .anyMatch(wait -> wait.event() == message.event() && wait.why().equals(Tape.RETRANSMITTED));
  }

  /** Who did not get what the same event sent. */
  private String missed(Step message) {
    Map<Boolean, List<NodeId>> byRefusal =
        sendings.of(message.cause()).stream()
            .filter(sending -> sending.type().equals(message.type()))
            .flatMap(sending -> sendings.loss(sending).stream())
            .collect(
                Collectors.partitioningBy(
                    lost -> lost.why().equals("refused"),
                    Collectors.mapping(Lost::to, Collectors.toList())));
    List<NodeId> silent = byRefusal.getOrDefault(false, List.of());
    List<NodeId> refusing = byRefusal.getOrDefault(true, List.of());
    return (silent.isEmpty() ? "" : ", but not " + Names.joined(silent))
        + (refusing.isEmpty() ? "" : ", and is refused by " + Names.joined(refusing));
  }

  /** {@code " with v5"}, {@code " without v5"}, or nothing. */
  private String payload(Step message) {
    SortedSet<String> carried = carried(message);
    if (!carried.isEmpty()) {
      return " with " + String.join(" and ", carried);
    }
    boolean ofServer = account.system().contains(sender(message));
    return ofServer && carriers.contains(message.type()) && values.size() == 1
        ? " without " + String.join("", values)
        : "";
  }

  private SortedSet<String> carried(Step message) {
    SortedSet<String> carried = Values.in(message.content());
    carried.retainAll(values);
    return carried;
  }

  private static NodeId sender(Step message) {
    return Objects.requireNonNull(message.peer(), "a message has a sender");
  }
}
