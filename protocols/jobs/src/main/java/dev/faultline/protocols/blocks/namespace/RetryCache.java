package dev.faultline.protocols.blocks.namespace;

import dev.faultline.protocols.blocks.NameNodeCallResult;
import dev.faultline.protocols.kit.RequestId;
import dev.faultline.protocols.replicated.Session;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The results of the mutations that clients may still retry. It is built from the edit log, so it
 * survives a failover.
 */
final class RetryCache {

  private static final class Results {
    final SortedMap<Long, NameNodeCallResult> byNumber = new TreeMap<>();
    long oldestOpen;
  }

  private final Map<Session, Results> sessions = new HashMap<>();

  /** Returns whether a request has been applied, or its client has given it up. */
  boolean isFinished(RequestId id) {
    Results results = sessions.get(id.session());
    return results != null
        && (id.number() < results.oldestOpen || results.byNumber.containsKey(id.number()));
  }

  Optional<NameNodeCallResult> result(RequestId id) {
    return Optional.ofNullable(sessions.get(id.session()))
        .map(results -> results.byNumber.get(id.number()));
  }

  void add(RequestId id, long oldestOpen, NameNodeCallResult result) {
    Results results = sessions.computeIfAbsent(id.session(), session -> new Results());
    results.byNumber.put(id.number(), result);
    results.oldestOpen = Math.max(results.oldestOpen, oldestOpen);
    results.byNumber.headMap(oldestOpen).clear();
  }
}
