package com.example.leasecache;

import com.example.leasecache.Message.Approve;
import com.example.leasecache.Message.Fetch;
import com.example.leasecache.Message.Grant;
import com.example.leasecache.Message.Invalidate;
import com.example.leasecache.Message.Tag;
import com.example.leasecache.Message.Write;
import com.example.leasecache.Message.WriteDone;
import dev.faultline.node.Context;
import dev.faultline.node.Timer;
import dev.faultline.protocols.kit.DurableServer;
import dev.faultline.protocols.kit.ReplyCache;
import dev.faultline.protocols.kit.RequestId;
import dev.faultline.service.KvOperation;
import dev.faultline.service.KvResult;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The server that owns the data. It defers a write until every lease on its key is approved away or
 * has expired. Leases are not logged, only their longest term: after a restart the origin defers
 * all writes for that long, which is called the grace period here (section 2).
 */
final class Origin extends DurableServer<Message, Origin.Change> {
  /** The origin acknowledges a write, and has executed this many. */
  record Committed(long writes) implements Fact {}

  /** The origin has restarted, and waits for the leases that it has forgotten. */
  record GraceBegan(long millis) implements Fact {}

  sealed interface Change {}

  record Executed(RequestId id, String key, Optional<String> value, KvResult result)
      implements Change {}

  /** No lease that may still be valid has a longer term. */
  record MaxTerm(Duration term) implements Change {}

  /** Only in snapshots, like {@link Value} and {@link Count}. */
  record Cached(RequestId id, KvResult result) implements Change {}

  record Value(String key, String value) implements Change {}

  record Count(long writes) implements Change {}

  private record Deferred(NodeId cache, Write write) {}

  /** The writes that wait for the leaseholders of one key. */
  private record Round(Tag tag, List<Deferred> writes) {}

  private final LeaseCacheConfig config;
  private final LeaseRules rules;

  private final Map<String, String> values = new TreeMap<>();
  private final ReplyCache<KvResult> replies = new ReplyCache<>();
  private Duration maxTerm = Duration.ZERO;
  private long writes;

  private final LeaseTable leases = new LeaseTable();
  private final Map<String, Round> rounds = new TreeMap<>();
  private final Timer retry;
  private final Timer grace;
  private boolean inGrace;
  private long incarnation;
  private long roundsBegun;

  Origin(Context<Message> context, LeaseCacheConfig config, LeaseRules rules) {
    super(context, config.shared().compactEvery());
    this.config = config;
    this.rules = rules;
    this.retry = context.timer("invalidate", this::advanceAll);
    this.grace = context.timer("grace", this::endGrace);
  }

  @Override
  protected void recovered() {
    incarnation = context.random().nextLong();
    if (maxTerm.isPositive()) {
      inGrace = true;
      grace.restart(maxTerm);
      context.report(new GraceBegan(maxTerm.toMillis()));
      if (rules.resetsMaxTermAtRestart()) {
        log.append(new MaxTerm(Duration.ZERO));
      }
    }
  }

  private void endGrace() {
    inGrace = false;
    // No lease is valid now, so the next restart need not wait unless one is granted before it.
    log.append(new MaxTerm(Duration.ZERO));
    advanceAll();
  }

  @Override
  protected void handle(NodeId from, Message message) {
    switch (message) {
      case Fetch fetch -> grant(from, fetch);
      case Write write -> defer(from, write);
      case Approve(String key, Tag round) -> approved(from, key, round);
      default -> throw new IllegalArgumentException("not for the origin: " + message);
    }
  }

  private void grant(NodeId cache, Fetch fetch) {
    String key = fetch.key();
    // New leases would starve the writes that wait.
    Duration term = inGrace || rounds.containsKey(key) ? Duration.ZERO : config.leaseTerm();
    if (term.compareTo(maxTerm) > 0) {
      log.append(new MaxTerm(term));
    }
    if (term.isPositive()) {
      leases.grant(key, cache, context.nanoTime() + term.toNanos());
    }
    Grant grant =
        new Grant(fetch.client(), fetch.tag(), Optional.ofNullable(values.get(key)), term);
    rules.releaseGrant(log, () -> context.send(cache, grant));
  }

  private void defer(NodeId cache, Write write) {
    if (!replies.begin(write.id())) {
      acknowledge(cache, write);
      return;
    }
    String key = write.operation().key();
    Round round =
        rounds.computeIfAbsent(
            key, unused -> new Round(new Tag(incarnation, ++roundsBegun), new ArrayList<>()));
    round.writes().add(new Deferred(cache, write));
    if (round.writes().size() == 1) {
      advance(key, round);
    }
  }

  private void approved(NodeId cache, String key, Tag tag) {
    Round round = rounds.get(key);
    if (round != null && rules.approves(tag, round.tag())) {
      leases.release(key, cache);
      finishIfFree(key, round);
    }
  }

  private void advanceAll() {
    new TreeMap<>(rounds).forEach(this::advance);
  }

  private void advance(String key, Round round) {
    for (NodeId holder : leases.holders(key, context.nanoTime())) {
      context.send(holder, new Invalidate(key, round.tag()));
    }
    finishIfFree(key, round);
    if (!rounds.isEmpty() && !inGrace && !retry.isRunning()) {
      retry.restart(config.invalidateRetry());
    }
  }

  private void finishIfFree(String key, Round round) {
    if (inGrace || !leases.holders(key, context.nanoTime()).isEmpty()) {
      return;
    }
    rounds.remove(key);
    for (Deferred deferred : round.writes()) {
      log.append(execute(deferred.write().id(), deferred.write().operation()));
      acknowledge(deferred.cache(), deferred.write());
    }
  }

  private Executed execute(RequestId id, KvOperation operation) {
    String key = operation.key();
    Optional<String> old = Optional.ofNullable(values.get(key));
    return switch (operation) {
      case KvOperation.Put put ->
          new Executed(id, key, Optional.of(put.value()), new KvResult.Written());
      case KvOperation.Append append ->
          new Executed(
              id, key, Optional.of(old.orElse("") + append.value()), new KvResult.Written());
      case KvOperation.CompareAndSet cas -> {
        boolean matched = old.equals(Optional.of(cas.expected()));
        yield new Executed(
            id, key, matched ? Optional.of(cas.value()) : old, new KvResult.Swapped(matched));
      }
      case KvOperation.Get get -> throw new IllegalArgumentException("not a write: " + get);
    };
  }

  /** Replies if the write has been executed. A retry of one that still waits gets no reply. */
  private void acknowledge(NodeId cache, Write write) {
    Optional<KvResult> result = replies.reply(write.id());
    if (result.isPresent()) {
      Committed fact = new Committed(writes);
      log.whenDurable(() -> {
        context.report(fact);
        context.send(cache, new WriteDone(write.client(), write.id(), result.get()));
      });
    }
  }

  @Override
  protected void apply(Change change) {
    switch (change) {
      case Executed(RequestId id, String key, Optional<String> value, KvResult result) -> {
        value.ifPresent(text -> values.put(key, text));
        replies.complete(id, result);
        writes++;
      }
      case MaxTerm(Duration term) -> maxTerm = term;
      case Cached(RequestId id, KvResult result) -> replies.complete(id, result);
      case Value(String key, String value) -> values.put(key, value);
      case Count(long count) -> writes = count;
    }
  }

  @Override
  protected List<Change> snapshot() {
    List<Change> changes = replies.snapshot(Cached::new);
    values.forEach((key, value) -> changes.add(new Value(key, value)));
    changes.add(new Count(writes));
    if (rules.snapshotsMaxTerm()) {
      changes.add(new MaxTerm(maxTerm));
    }
    return changes;
  }
}
