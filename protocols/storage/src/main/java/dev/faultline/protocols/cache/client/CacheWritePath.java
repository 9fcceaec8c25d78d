package dev.faultline.protocols.cache.client;

import dev.faultline.history.Outcome;
import dev.faultline.node.Context;
import dev.faultline.protocols.cache.CacheConfig;
import dev.faultline.protocols.cache.CacheFact.AnswerSource;
import dev.faultline.protocols.cache.CacheFact.InvalidationIssued;
import dev.faultline.protocols.cache.CacheMessage;
import dev.faultline.protocols.cache.CacheMessage.CacheInvalidate;
import dev.faultline.protocols.cache.CacheSetup;
import dev.faultline.protocols.cache.CachedValue;
import dev.faultline.protocols.client.TimerQueue;
import dev.faultline.random.Distribution;
import java.time.Duration;
import java.util.Optional;

/** Writes to the database, and then deletes or replaces the key's entry in the cache. */
final class CacheWritePath {
  private final Context<CacheMessage> context;
  private final CacheSetup setup;
  private final CacheRouter router;
  private final BackingStoreClient database;
  private final TimerQueue<Runnable> delayed;

  CacheWritePath(
      Context<CacheMessage> context,
      CacheSetup setup,
      CacheRouter router,
      BackingStoreClient database) {
    this.context = context;
    this.setup = setup;
    this.router = router;
    this.database = database;
    this.delayed = new TimerQueue<>(context, "invalidation delay", Runnable::run);
  }

  void write(PendingCacheOperation call, String key) {
    Write write = new Write(call, key);
    setup.rules().write(write::execute, write::invalidate, write::finish);
  }

  private final class Write {
    private final PendingCacheOperation call;
    private final String key;
    private final long start = context.nanoTime();
    private Outcome<Object> outcome = new Outcome.Unknown<>();

    Write(PendingCacheOperation call, String key) {
      this.call = call;
      this.key = key;
    }

    void execute(Runnable then) {
      database.execute(
          call,
          result -> {
            outcome = result;
            then.run();
          });
    }

    /** Also invalidates after an unknown outcome, since the write may have taken effect. */
    void invalidate(Runnable then) {
      if (outcome instanceof Outcome.Failed) {
        then.run();
        return;
      }
      context.report(new InvalidationIssued(call.id(), key));
      Optional<CachedValue> replacement = replacement();
      Optional<Distribution> delay = setup.config().invalidationDelay();
      if (delay.isPresent()) {
        long nanos = delay.get().sample(context.random().nextLong());
        delayed.set(() -> send(replacement, 0, () -> {}), Duration.ofNanos(nanos));
        then.run();
      } else {
        send(replacement, 0, then);
      }
    }

    private Optional<CachedValue> replacement() {
      if (setup.config().strategy() == CacheConfig.Strategy.WRITE_THROUGH
          && outcome instanceof Outcome.Ok<Object>(Object result)
          && setup.store().tookEffect(result)) {
        long refillEstimate = context.nanoTime() - start + setup.drawRecomputeNanos(context);
        return setup
            .store()
            .resultAfter(call.operation())
            .map(value -> setup.value(value, Optional.of(call.id()), refillEstimate));
      }
      return Optional.empty();
    }

    /** Retries run in the background, and only delete: the value may be outdated by then. */
    private void send(Optional<CachedValue> replacement, int retries, Runnable then) {
      router.ask(
          router.nodeOf(key),
          new CacheInvalidate(router.newCallNumber(), call.id(), key, replacement),
          reply -> then.run(),
          () -> {
            if (retries < setup.config().invalidationRetries()) {
              send(Optional.empty(), retries + 1, () -> {});
            }
            then.run();
          });
    }

    void finish() {
      call.finish(outcome, AnswerSource.DATABASE);
    }
  }
}
