package dev.faultline.protocols.cache.client;

import dev.faultline.history.Outcome;
import dev.faultline.node.ConnectionListener;
import dev.faultline.node.Context;
import dev.faultline.protocols.cache.BackingStoreAdapter;
import dev.faultline.protocols.cache.CacheFact.AnswerSource;
import dev.faultline.protocols.cache.CacheMessage;
import dev.faultline.protocols.cache.CacheSetup;
import dev.faultline.protocols.kit.RequestId;
import dev.faultline.protocols.replicated.Session;
import dev.faultline.random.Distribution;
import dev.faultline.servicelevel.OperationLabels;
import dev.faultline.values.NodeId;
import dev.faultline.workload.Client;
import java.util.Optional;
import java.util.function.Consumer;

/** An application that uses a store's client through the cache. It gets the messages of both. */
public final class CachingClient
    implements Client<Object, Object, Object>, ConnectionListener<Object> {
  private final Context<CacheMessage> context;
  private final BackingStoreAdapter store;
  private final Client<Object, Object, Object> storeClient;
  private final CacheRouter router;
  private final BackingStoreClient database;
  private final CacheReadPath reads;
  private final CacheWritePath writes;
  private RequestId latest;

  public CachingClient(
      Context<CacheMessage> context, CacheSetup setup, Client<Object, Object, Object> storeClient) {
    this.context = context;
    this.store = setup.store();
    this.storeClient = storeClient;
    this.router = new CacheRouter(context, setup);
    this.database = new BackingStoreClient(context, storeClient);
    this.reads = new CacheReadPath(context, setup, router, database);
    this.writes = new CacheWritePath(context, setup, router, database);
    this.latest = new RequestId(new Session(context.self(), 0), 0);
  }

  @Override
  public void start() {
    storeClient.start();
    latest = new RequestId(new Session(context.self(), context.random().nextLong()), 0);
  }

  @Override
  public void invoke(Object operation, Consumer<Outcome<Object>> done) {
    invoke(operation, Distribution.MAX_NANOS, done);
  }

  @Override
  public void invoke(Object operation, long timeoutNanos, Consumer<Outcome<Object>> done) {
    invoke(operation, timeoutNanos, new OperationLabels(), done);
  }

  /** Only the store labels operations: a hit needs no part of it, and none needs a cache node. */
  @Override
  public void invoke(
      Object operation, long timeoutNanos, OperationLabels labels, Consumer<Outcome<Object>> done) {
    latest = new RequestId(latest.session(), latest.number() + 1);
    PendingCacheOperation call =
        new PendingCacheOperation(
            context, latest, operation, context.nanoTime() + timeoutNanos, labels, done);
    Optional<String> read = store.keyRead(operation);
    Optional<String> written = store.keyWritten(operation);
    if (read.isPresent()) {
      reads.read(call, read.get());
    } else if (written.isPresent()) {
      writes.write(call, written.get());
    } else {
      database.execute(call, outcome -> call.finish(outcome, AnswerSource.DATABASE));
    }
  }

  @Override
  public void receive(NodeId from, Object message) {
    if (message instanceof CacheMessage reply) {
      router.receive(reply);
    } else {
      storeClient.receive(from, message);
    }
  }

  @SuppressWarnings("unchecked") // The store's client sent the message.
  @Override
  public void refused(NodeId peer, Object message) {
    if (message instanceof CacheMessage request) {
      router.fail(request.call());
    } else if (storeClient instanceof ConnectionListener<?> listener) {
      ((ConnectionListener<Object>) listener).refused(peer, message);
    }
  }

  @Override
  public void disconnected(NodeId peer) {
    if (storeClient instanceof ConnectionListener<?> listener) {
      listener.disconnected(peer);
    }
  }

  @Override
  public Record view() {
    return storeClient.view();
  }
}
