package com.example.chain;

import dev.faultline.protocols.kit.ReplyCache;
import dev.faultline.protocols.kit.RequestId;
import dev.faultline.service.KvOperation;
import dev.faultline.service.KvResult;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The replicated state: the values, and the last update of each client session. */
final class Store {
  /** The head computes an update once, and the other servers only store it (section 3). */
  record Update(
      long sequence,
      NodeId client,
      RequestId id,
      String key,
      Optional<String> value,
      KvResult result) {}

  record Entry(String key, String value) {}

  record Image(long sequence, List<Entry> entries, List<Update> sessions) {}

  final ReplyCache<Update> sessions = new ReplyCache<>();
  private final Map<String, String> values = new TreeMap<>();
  long sequence;

  Store(Image image) {
    sequence = image.sequence();
    image.entries().forEach(entry -> values.put(entry.key(), entry.value()));
    image.sessions().forEach(update -> sessions.complete(update.id(), update));
  }

  Image image() {
    List<Entry> entries =
        values.entrySet().stream().map(e -> new Entry(e.getKey(), e.getValue())).toList();
    return new Image(sequence, entries, List.copyOf(sessions.snapshot((id, update) -> update)));
  }

  /** Computes the outcome of an operation without changing the state. */
  Update evaluate(NodeId client, RequestId id, KvOperation operation) {
    Optional<String> value = Optional.ofNullable(values.get(operation.key()));
    KvResult result = new KvResult.Written();
    switch (operation) {
      case KvOperation.Get get -> result = new KvResult.Found(value);
      case KvOperation.Put put -> value = Optional.of(put.value());
      case KvOperation.Append append -> value = Optional.of(value.orElse("") + append.value());
      case KvOperation.CompareAndSet cas -> {
        boolean matched = value.equals(Optional.of(cas.expected()));
        value = matched ? Optional.of(cas.value()) : value;
        result = new KvResult.Swapped(matched);
      }
    }
    return new Update(sequence + 1, client, id, operation.key(), value, result);
  }

  void apply(Update update) {
    sequence = update.sequence();
    update.value().ifPresent(value -> values.put(update.key(), value));
    sessions.complete(update.id(), update);
  }
}
