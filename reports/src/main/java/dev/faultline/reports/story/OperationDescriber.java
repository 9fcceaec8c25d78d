package dev.faultline.reports.story;

import dev.faultline.history.Operation;
import dev.faultline.history.Outcome;
import dev.faultline.recording.Happening.Step;
import dev.faultline.recording.Recording.Wait;
import dev.faultline.reports.story.ExplanationSentence.Priority;
import dev.faultline.trace.EventKind;
import dev.faultline.trace.Tape;
import dev.faultline.trace.TraceEntry.Lost;
import dev.faultline.values.BinarySearch;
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

/**
 * Describes the client operations in a run's explanation as sentences, including which messages
 * carried the values that were written or read.
 */
final class OperationDescriber {
  /** The levels of detail, from most to least. */
  enum Detail {
    ALL_MESSAGES,
    /** Omits the messages between servers. */
    MESSAGES_OF_CLIENTS,
    /** Shows only each operation's outcome and the replies that led to it. */
    OUTCOMES
  }

  private final Account account;
  private final SentMessageIndex sentMessages;
  private final List<OperationTrace> traces;
  private final Set<String> values;

  /** Message types seen with one of the values; only these are described as "without" it. */
  private final Set<String> carriers = new HashSet<>();

  /** Creates the describer; {@code values} are those written or read by the traced operations. */
  OperationDescriber(
      Account account,
      SentMessageIndex sentMessages,
      List<OperationTrace> traces,
      Set<String> values) {
    this.account = account;
    this.sentMessages = sentMessages;
    this.traces = traces;
    this.values = values;
    traces.stream()
        .flatMap(trace -> trace.steps().stream())
        .filter(step -> step.kind() == EventKind.MESSAGE && !carried(step).isEmpty())
        .forEach(step -> carriers.add(step.type()));
  }

  /** Returns the sentences at a level of detail, given the conflicting operations. */
  ExplanationSentenceSelector describe(Detail detail, List<Operation> culprits) {
    ExplanationSentenceSelector builder = new ExplanationSentenceSelector();
    Set<Long> included = new HashSet<>();
    for (OperationTrace trace : traces) {
      Priority priority =
          culprits.contains(trace.operation()) ? Priority.CULPRIT : Priority.SUBJECT;
      describeOutcome(trace, priority, detail, builder);
      if (detail != Detail.OUTCOMES) {
        List<Step> steps =
            trace.steps().stream()
                .filter(step -> detail == Detail.ALL_MESSAGES || isOfClient(step, trace))
                .filter(step -> included.add(step.event()))
                .toList();
        describeTimers(steps, builder);
        describeMessages(trace, steps, builder);
      }
    }
    return builder;
  }

  private static boolean isOfClient(Step step, OperationTrace trace) {
    NodeId client = trace.operation().client();
    return step.node().equals(client) || client.equals(step.peer());
  }

  private void describeOutcome(
      OperationTrace trace, Priority priority, Detail detail, ExplanationSentenceSelector builder) {
    Operation operation = trace.operation();
    boolean known = !(operation.outcome() instanceof Outcome.Unknown);
    // A conflicting operation has completed by now, though perhaps before the recording began.
    boolean ended = known && (trace.ending() > 0 || priority == Priority.CULPRIT);
    if (!ended || detail != Detail.OUTCOMES) {
      String asks = operation.client() + " asks: " + account.request(operation);
      builder.add(
          operation.invoked(),
          account.recording().beginning(operation.id()),
          ended
              ? asks
              : asks + (known ? "; it is still open at the end" : "; its outcome stays unknown"),
          ended ? Priority.CONTEXT : priority);
    }
    if (ended) {
      String what =
          operation.outcome() instanceof Outcome.Ok
              ? account.briefWords(operation)
              : "failed to " + account.request(operation);
      List<Step> replies = trace.lastReplies();
      String after = replies.isEmpty() ? "" : ", after " + replies(replies);
      builder.add(
          operation.completed(), trace.ending(), operation.client() + " " + what + after, priority);
    }
  }

  /** Describes replies: {@code "Have from n3 with v5, and from n1 without v5"}. */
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
                + NodeListFormatter.joined(each.getValue())
                + each.getKey().getLast())
        .collect(Collectors.joining(", and "));
  }

  /** Adds a sentence for each of these events that is a timer and sent one of these messages. */
  private static void describeTimers(List<Step> steps, ExplanationSentenceSelector builder) {
    for (Step timer : steps) {
      if (timer.kind() == EventKind.TIMER
          && steps.stream()
              .anyMatch(
                  step -> step.kind() == EventKind.MESSAGE && step.cause() == timer.event())) {
        String text =
            NodeEventDescriber.signal(timer)
                .map(words -> timer.node() + " " + words)
                .orElse("The timer '" + timer.type() + "' of " + timer.node() + " fires");
        builder.add(timer.time(), timer.event(), text, Priority.CONTEXT);
      }
    }
  }

  /** The key of messages that share a sentence: the replies to one request, or one broadcast. */
  private record Batch(boolean replies, long sent, String type, String payload) {}

  private void describeMessages(
      OperationTrace trace, List<Step> steps, ExplanationSentenceSelector builder) {
    Map<Batch, List<Step>> batches = new LinkedHashMap<>();
    for (Step step : steps) {
      if (step.kind() == EventKind.MESSAGE && !step.node().equals(step.peer())) {
        batches.computeIfAbsent(batch(trace, step, steps), key -> new ArrayList<>()).add(step);
      }
    }
    batches.forEach((batch, all) -> {
      if (!batch.replies()) {
        describeRequests(all, builder);
      } else if (all.getLast().event() != trace.ending()) {
        Step last = all.getLast();
        builder.add(
            last.time(),
            last.event(),
            last.node() + " gets " + replies(all) + retransmitted(all),
            Priority.CONTEXT);
      }
    });
  }

  private Batch batch(OperationTrace trace, Step message, List<Step> steps) {
    boolean broadcast =
        steps.stream()
                .filter(
                    step -> step.cause() == message.cause() && step.type().equals(message.type()))
                .count()
            > 1;
    long request = trace.request(message).map(Step::event).orElse(0L);
    boolean reply =
        message.node().equals(trace.operation().client())
            || (!broadcast
                && !trace.operation().client().equals(message.peer())
                && request >= steps.getFirst().event());
    return reply
        ? new Batch(true, request == 0 ? message.event() : request, message.type(), "")
        : new Batch(false, message.cause(), message.type(), payload(message));
  }

  private void describeRequests(List<Step> all, ExplanationSentenceSelector builder) {
    Step first = all.getFirst();
    String text =
        first.type()
            + " from "
            + sender(first)
            + payload(first)
            + " reaches "
            + NodeListFormatter.joined(all.stream().map(Step::node).toList())
            + retransmitted(all)
            + missed(first);
    builder.add(first.time(), all.stream().map(Step::event).toList(), text, Priority.CONTEXT);
  }

  private String retransmitted(List<Step> all) {
    return all.stream().allMatch(this::wasRetransmitted) ? " after a retransmission" : "";
  }

  private boolean wasRetransmitted(Step message) {
    return BinarySearch.since(message.time(), account.recording().waits(), Wait::to).stream()
        .takeWhile(wait -> wait.to() == message.time())
        .anyMatch(wait -> wait.event() == message.event() && wait.why().equals(Tape.RETRANSMITTED));
  }

  /** Names the nodes that missed or refused this message's broadcast; empty if there are none. */
  private String missed(Step message) {
    Map<Boolean, List<NodeId>> byRefusal =
        sentMessages.of(message.cause()).stream()
            .filter(sending -> sending.type().equals(message.type()))
            .flatMap(sending -> sentMessages.loss(sending).stream())
            .collect(
                Collectors.partitioningBy(
                    lost -> lost.why().equals("refused"),
                    Collectors.mapping(Lost::to, Collectors.toList())));
    List<NodeId> silent = byRefusal.getOrDefault(false, List.of());
    List<NodeId> refusing = byRefusal.getOrDefault(true, List.of());
    return (silent.isEmpty() ? "" : ", but not " + NodeListFormatter.joined(silent))
        + (refusing.isEmpty() ? "" : ", and is refused by " + NodeListFormatter.joined(refusing));
  }

  /** Says whether a message carried a value: {@code " with v5"}, {@code " without v5"} or "". */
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
    SortedSet<String> carried = ClientValueFinder.in(message.content());
    carried.retainAll(values);
    return carried;
  }

  private static NodeId sender(Step message) {
    return Objects.requireNonNull(message.peer(), "a message step must have a sender");
  }
}
