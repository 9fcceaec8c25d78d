package dev.faultline.family.programs.traffic;

import dev.faultline.program.wire.TcpSegment;
import dev.faultline.recording.OutputSanitizer;
import dev.faultline.trace.DecodedSegment;
import dev.faultline.values.NodeId;
import dev.faultline.values.NumberFormats;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Collects what a conversation finds in each segment of a connection, and words it. */
final class Transcript {
  /** A segment shows this many requests or answers, and counts the others. */
  static final int MAX_LINES = 20;

  private final int connection;
  private final NodeId client;
  private final NodeId server;
  private final UnaryOperator<String> redaction;
  private final SequencedSet<Exchange> unanswered = new LinkedHashSet<>();
  private final SequencedSet<Exchange> inSegment = new LinkedHashSet<>();

  /** The requests from the first one whose answer may not have reached the client. */
  private final Deque<Exchange> awaited = new ArrayDeque<>();

  private final List<String> lines = new ArrayList<>();
  private int omitted;
  private String label = "";
  private long now;
  private long lastAnswer;

  /** The open request that has waited for a lock. */
  private @Nullable Exchange lockWaiter;

  Transcript(int connection, NodeId client, NodeId server, UnaryOperator<String> redaction) {
    this.connection = connection;
    this.client = client;
    this.server = server;
    this.redaction = redaction;
  }

  void beginSegment(long time) {
    now = time;
    inSegment.clear();
    lines.clear();
    omitted = 0;
    label = "";
  }

  long now() {
    return now;
  }

  /** Adds a request; the parameters are those of {@link Exchange}. */
  Exchange request(String name, String text, boolean isRoutine) {
    Exchange exchange = new Exchange(client, server, now, clean(name), clean(text), isRoutine);
    unanswered.add(exchange);
    while (!awaited.isEmpty() && awaited.element().hasReachedClient()) {
      awaited.remove();
    }
    awaited.add(exchange);
    add(exchange, exchange.name(), exchange.request());
    return exchange;
  }

  /** Adds an answer; {@code name} is its short form, such as an error's code. */
  void answer(Exchange exchange, String name, String text, boolean isError) {
    unanswered.remove(exchange);
    // The answer to BEGIN can be held back while the next statement waits.
    boolean wasHeldBack = lockWaiter != null && lockWaiter != exchange;
    exchange.answered(name, clean(text), isError, wasHeldBack ? now : lastAnswer, now);
    if (!wasHeldBack) {
      lastAnswer = now;
      lockWaiter = null;
    }
    add(exchange, clean(name), exchange.name() + " -> " + exchange.outcome());
  }

  /** Notes that the server waits for a lock, for one of these requests. The first one says so. */
  void beginLockWait(long time, List<Exchange> candidates) {
    if (!candidates.isEmpty()) {
      lockWaiter = candidates.getFirst();
      lockWaiter.lockWait().begin(time, candidates.size() > 1);
    }
  }

  void endLockWait(long time) {
    if (lockWaiter != null) {
      lockWaiter.lockWait().end(time);
    }
  }

  /** Notes that the segment has a further part of a request or an answer. */
  void continues(Exchange exchange) {
    inSegment.add(exchange);
  }

  /** Adds a message that belongs to no exchange. */
  void note(String name, String text) {
    label = label.isEmpty() ? name : label;
    addLine(clean(text));
  }

  private void add(Exchange exchange, String name, String line) {
    // Drivers send BEGIN with the first statement, which says more.
    if (label.isEmpty() || !exchange.isRoutine()) {
      label = name;
    }
    inSegment.add(exchange);
    addLine(line);
  }

  private void addLine(String line) {
    if (lines.size() < MAX_LINES) {
      lines.add(line);
    } else {
      omitted++;
    }
  }

  private String clean(String text) {
    return ShownText.shortened(OutputSanitizer.of(redaction.apply(text)), ShownText.MAX_TEXT);
  }

  /** Gives up on the open requests, which may well be answered in bytes that are not decoded. */
  void abandon() {
    unanswered.forEach(exchange ->
        exchange.answered(
            "undecoded", "the rest of the connection is not decoded", false, now, now));
    unanswered.clear();
  }

  /** Notes that the client has closed the connection before the server. */
  void clientClosed() {
    awaited.forEach(exchange -> exchange.clientClosed(now));
    awaited.clear();
  }

  boolean isSegmentEmpty() {
    return lines.isEmpty();
  }

  DecodedSegment endSegment(TcpSegment data, boolean isFromClient) {
    String text = String.join("; ", lines) + (omitted > 0 ? "; and " + omitted + " more" : "");
    if (lines.isEmpty()) {
      label = data.describe();
      text = NumberFormats.count(data.payload().length(), "byte");
      if (!inSegment.isEmpty()) {
        text += (isFromClient ? " of " : " of the answer to ") + inSegment.getFirst().name();
      }
    }
    return new TrafficSegment(data, connection, isFromClient, label, text, List.copyOf(inSegment));
  }

  /** Describes the end of a stream if a request is still open. */
  Optional<DecodedSegment> closedBy(TcpSegment end) {
    if (unanswered.isEmpty()) {
      return Optional.empty();
    }
    Exchange open =
        unanswered.stream()
            .limit(MAX_LINES)
            .filter(exchange -> !exchange.isRoutine())
            .findFirst()
            .orElseGet(unanswered::getFirst);
    String text =
        "no answer to "
            + open.name()
            + " after "
            + NumberFormats.duration(now - open.sent())
            + open.lockWaitClause();
    return Optional.of(new TrafficSegment(end, connection, false, end.describe(), text, List.of()));
  }
}
