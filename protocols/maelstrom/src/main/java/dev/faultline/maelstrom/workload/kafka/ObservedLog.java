package dev.faultline.maelstrom.workload.kafka;

import dev.faultline.history.Operation;
import dev.faultline.history.Outcome;
import dev.faultline.maelstrom.workload.kafka.KafkaOperation.Send;
import dev.faultline.maelstrom.workload.kafka.KafkaResult.Batch;
import dev.faultline.maelstrom.workload.kafka.KafkaResult.Entry;
import dev.faultline.maelstrom.workload.kafka.KafkaResult.Polled;
import dev.faultline.maelstrom.workload.kafka.KafkaResult.Sent;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/** What the sends and polls of a history show of the log of one key. */
final class ObservedLog {
  /** A message at an offset, according to a send or a poll. */
  record Placement(Entry entry, Operation operation) {
    long offset() {
      return entry.offset();
    }

    String msg() {
      return entry.msg();
    }
  }

  /** The part of a poll that concerns this key. */
  record Read(Batch batch, Operation poll) {}

  private final String key;
  private final List<Operation> sends = new ArrayList<>();
  private final List<Read> reads = new ArrayList<>();

  /** Each distinct pair of offset and message, with the first operation that showed it. */
  private final Map<Entry, Placement> placements = new LinkedHashMap<>();

  private final NavigableMap<Long, Placement> byOffset = new TreeMap<>();
  private final Map<String, Placement> byMessage = new HashMap<>();
  private final Map<String, Operation> senders = new HashMap<>();

  /** For each message, the poll that returned it soonest. */
  private final Map<String, Operation> firstPolls = new LinkedHashMap<>();

  private ObservedLog(String key) {
    this.key = key;
  }

  /** Returns the logs of a history that is in the order of invocation. */
  static Collection<ObservedLog> of(List<Operation> history) {
    Map<String, ObservedLog> logs = new LinkedHashMap<>();
    for (Operation operation : history) {
      if (operation.operation() instanceof Send send) {
        logs.computeIfAbsent(Long.toString(send.key()), ObservedLog::new).addSend(operation);
      } else if (operation.outcome() instanceof Outcome.Ok<?>(Polled polled)) {
        for (Batch batch : polled.batches()) {
          logs.computeIfAbsent(batch.key(), ObservedLog::new).addRead(batch, operation);
        }
      }
    }
    return logs.values();
  }

  /** Returns the message of a send as JSON text. */
  static String message(Operation send) {
    return Long.toString(((Send) send.operation()).msg());
  }

  private void addSend(Operation send) {
    sends.add(send);
    senders.putIfAbsent(message(send), send);
    if (send.outcome() instanceof Outcome.Ok<?>(Sent sent)) {
      place(new Entry(sent.offset(), message(send)), send);
    }
  }

  private void addRead(Batch batch, Operation poll) {
    reads.add(new Read(batch, poll));
    for (Entry entry : batch.entries()) {
      place(entry, poll);
      firstPolls.merge(
          entry.msg(), poll, (one, other) -> other.completed() < one.completed() ? other : one);
    }
  }

  private void place(Entry entry, Operation operation) {
    if (!placements.containsKey(entry)) {
      Placement placement = new Placement(entry, operation);
      placements.put(entry, placement);
      byOffset.putIfAbsent(entry.offset(), placement);
      byMessage.putIfAbsent(entry.msg(), placement);
    }
  }

  String key() {
    return key;
  }

  /** Returns the sends, whatever their outcomes, in the order of invocation. */
  List<Operation> sends() {
    return sends;
  }

  /** Returns the polls that returned messages of this key, in the order of invocation. */
  List<Read> reads() {
    return reads;
  }

  Collection<Placement> placements() {
    return placements.values();
  }

  Map<String, Operation> firstPolls() {
    return firstPolls;
  }

  /** Returns the first send of a message. */
  Optional<Operation> sender(String msg) {
    return Optional.ofNullable(senders.get(msg));
  }

  /** Returns where a message was first seen. */
  Optional<Placement> placementOf(String msg) {
    return Optional.ofNullable(byMessage.get(msg));
  }

  /** Returns the known message with the lowest offset from {@code from} to before {@code until}. */
  Optional<Placement> firstWithin(long from, long until) {
    return Optional.ofNullable(byOffset.ceilingEntry(from))
        .filter(found -> found.getKey() < until)
        .map(Map.Entry::getValue);
  }

  /** Returns the first message that was seen at the offset of a placement. */
  Placement firstAtOffsetOf(Placement placement) {
    return byOffset.getOrDefault(placement.offset(), placement);
  }

  /** Returns the highest offset that is known to hold a message. */
  Optional<Long> highestOffset() {
    return Optional.ofNullable(byOffset.lastEntry()).map(Map.Entry::getKey);
  }

  /** Returns whether two sends have the same message, which only hand-written ones can. */
  boolean hasRepeatedSend() {
    return senders.size() < sends.size();
  }
}
