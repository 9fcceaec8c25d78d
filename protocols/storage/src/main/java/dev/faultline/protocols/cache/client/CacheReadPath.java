package dev.faultline.protocols.cache.client;

import dev.faultline.history.Outcome;
import dev.faultline.node.Context;
import dev.faultline.protocols.cache.CacheFact.AnswerSource;
import dev.faultline.protocols.cache.CacheFact.LookupStarted;
import dev.faultline.protocols.cache.CacheMessage;
import dev.faultline.protocols.cache.CacheMessage.CacheGet;
import dev.faultline.protocols.cache.CacheMessage.CacheHit;
import dev.faultline.protocols.cache.CacheMessage.CacheMiss;
import dev.faultline.protocols.cache.CacheMessage.CacheRelease;
import dev.faultline.protocols.cache.CacheMessage.CacheSet;
import dev.faultline.protocols.cache.CacheSetup;
import dev.faultline.protocols.cache.CachedValue;
import dev.faultline.protocols.client.SingleFlight;
import dev.faultline.protocols.client.TimerQueue;
import dev.faultline.servicelevel.OperationLabels;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;

/** Looks a key up; after a miss it reads the database, recomputes the value and refills the key. */
final class CacheReadPath {
  private final Context<CacheMessage> context;
  private final CacheSetup setup;
  private final CacheRouter router;
  private final BackingStoreClient database;
  private final TimerQueue<Runnable> leaseWaits;
  private final TimerQueue<Runnable> recomputations;
  private final SingleFlight<String, Loaded> loads;

  private record Loaded(Outcome<Object> outcome, OperationLabels labels) {}

  CacheReadPath(
      Context<CacheMessage> context,
      CacheSetup setup,
      CacheRouter router,
      BackingStoreClient database) {
    this.context = context;
    this.setup = setup;
    this.router = router;
    this.database = database;
    this.leaseWaits = new TimerQueue<>(context, "lease wait", Runnable::run);
    this.recomputations = new TimerQueue<>(context, "recomputation", Runnable::run);
    this.loads = new SingleFlight<>();
  }

  void read(PendingCacheOperation call, String key) {
    context.report(new LookupStarted(call.id()));
    lookUp(call, key, AnswerSource.CACHE);
  }

  private void lookUp(PendingCacheOperation call, String key, AnswerSource ifHit) {
    NodeId node = router.nodeOf(key);
    router.ask(
        node,
        new CacheGet(router.newCallNumber(), call.id(), key),
        reply -> {
          if (reply instanceof CacheHit hit) {
            call.finish(new Outcome.Ok<>(hit.value().result()), ifHit);
          } else if (reply instanceof CacheMiss miss) {
            refill(call, key, node, miss);
          } else {
            awaitLeaseHolder(call, key);
          }
        },
        () -> bypassCache(call, key));
  }

  private void awaitLeaseHolder(PendingCacheOperation call, String key) {
    Duration retry = setup.config().leases().orElseThrow().retry();
    if (!joinsLoad(call, key) && retry.toNanos() < call.remainingNanos()) {
      leaseWaits.set(() -> lookUp(call, key, AnswerSource.CACHE_AFTER_WAIT), retry);
    }
  }

  private void bypassCache(PendingCacheOperation call, String key) {
    if (!joinsLoad(call, key)) {
      load(call, key, outcome -> {});
    }
  }

  private void refill(PendingCacheOperation call, String key, NodeId node, CacheMiss miss) {
    // A load that began before the lease was granted may have missed a write.
    if (miss.lease().isEmpty() && joinsLoad(call, key)) {
      return;
    }
    long start = context.nanoTime();
    load(
        call,
        key,
        outcome -> {
          if (outcome instanceof Outcome.Ok<Object>(Object result)) {
            CachedValue value =
                setup.value(result, Optional.of(call.id()), context.nanoTime() - start);
            context.send(node, new CacheSet(miss.call(), key, value, miss.lease()));
          } else {
            miss.lease()
                .ifPresent(lease -> context.send(node, new CacheRelease(miss.call(), key, lease)));
          }
        });
  }

  private boolean joinsLoad(PendingCacheOperation call, String key) {
    return loads.join(
        key,
        loaded -> {
          loaded.labels().subjects().forEach(call.labels()::subject);
          loaded.labels().lastError().ifPresent(call.labels()::error);
          call.finish(loaded.outcome(), AnswerSource.SHARED_READ);
        });
  }

  private void load(PendingCacheOperation call, String key, Consumer<Outcome<Object>> updateCache) {
    if (setup.config().coalescing()) {
      loads.begin(key);
    }
    database.execute(
        call,
        outcome ->
            afterRecomputing(
                outcome,
                () -> {
                  updateCache.accept(outcome);
                  loads.complete(key, new Loaded(outcome, call.labels()));
                  call.finish(outcome, AnswerSource.DATABASE);
                }));
  }

  private void afterRecomputing(Outcome<Object> read, Runnable then) {
    long nanos = read instanceof Outcome.Ok ? setup.drawRecomputeNanos(context) : 0;
    if (nanos == 0) {
      then.run();
    } else {
      recomputations.set(then, Duration.ofNanos(nanos));
    }
  }
}
