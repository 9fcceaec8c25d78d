package dev.faultline.protocols.coap;

import dev.faultline.node.Context;
import dev.faultline.node.Node;
import dev.faultline.protocols.coap.CoapConfig.Deduplication;
import dev.faultline.protocols.coap.CoapFact.DuplicateDetected;
import dev.faultline.protocols.coap.CoapFact.ReadingStored;
import dev.faultline.protocols.coap.CoapFact.ServerStarted;
import dev.faultline.protocols.coap.CoapMessage.Acknowledgement;
import dev.faultline.protocols.coap.CoapMessage.Confirmable;
import dev.faultline.protocols.durable.LostWriteException;
import dev.faultline.protocols.durable.WriteAheadLog;
import dev.faultline.protocols.kit.FoundDamage;
import dev.faultline.protocols.kit.UnexpectedMessageException;
import dev.faultline.values.NodeId;
import java.util.LinkedHashMap;
import java.util.SequencedMap;

/** A server. It stores a reading for each new request, and acknowledges every copy (§4.5). */
public final class CoapServer implements Node<CoapMessage> {
  private final Context<CoapMessage> context;
  private final Deduplication deduplication;
  private final CoapRules rules;
  private final WriteAheadLog<Change> log;

  /** The deduplication cache, oldest entry first. */
  private final SequencedMap<MessageKey, CacheEntry> cache = new LinkedHashMap<>();

  private int readings;
  private boolean damaged;

  private sealed interface Change {}

  /** The reading and its cache entry are one record, so a crash keeps both or neither. */
  private record Store(MessageKey key, Acknowledgement response) implements Change {}

  private record Evict(MessageKey key) implements Change {}

  private record MessageKey(NodeId client, int messageId) {}

  private record CacheEntry(Acknowledgement response, long since) {}

  public CoapServer(Context<CoapMessage> context, CoapConfig config, CoapRules rules) {
    this.context = context;
    this.deduplication = config.deduplication();
    this.rules = rules;
    this.log = new WriteAheadLog<>(context.disk());
  }

  @Override
  public void start() {
    try {
      // The monotonic clock does not span restarts, so recovered entries start a new lifetime.
      log.recover(this::apply);
      context.report(new ServerStarted(readings, context.nanoTime()));
      if (deduplication == Deduplication.VOLATILE) {
        cache.clear();
      }
    } catch (LostWriteException lost) {
      damaged = true;
      context.report(new FoundDamage(lost.position()));
    }
  }

  @Override
  public void receive(NodeId from, CoapMessage message) {
    if (damaged) {
      return;
    }
    switch (message) {
      case Confirmable request -> {
        Acknowledgement response = processOnce(from, request);
        log.whenDurable(() -> context.send(from, response));
      }
      case Acknowledgement ack -> throw new UnexpectedMessageException("a CoAP server", ack);
    }
  }

  private Acknowledgement processOnce(NodeId client, Confirmable request) {
    long now = context.nanoTime();
    evictExpired(now);
    int messageId = request.messageId();
    MessageKey key = new MessageKey(client, messageId);
    CacheEntry cached = cache.get(key);
    if (cached != null) {
      context.report(
          new DuplicateDetected(
              client, messageId, request.token(), cached.response().reading(), now));
      return cached.response();
    }
    Acknowledgement response = new Acknowledgement(messageId, request.token(), readings + 1);
    append(new Store(key, response));
    context.report(new ReadingStored(client, messageId, request.token(), response.reading(), now));
    return response;
  }

  private void evictExpired(long now) {
    while (!cache.isEmpty()
        && now - cache.firstEntry().getValue().since() >= rules.cacheLifetimeNanos()) {
      append(new Evict(cache.firstEntry().getKey()));
    }
  }

  private void append(Change change) {
    log.append(change);
    apply(change);
  }

  private void apply(Change change) {
    switch (change) {
      case Store(MessageKey key, Acknowledgement response) -> {
        readings++;
        cache.put(key, new CacheEntry(response, context.nanoTime()));
      }
      case Evict(MessageKey key) -> cache.remove(key);
    }
  }

  private record View(int readings, int cacheEntries) {}

  @Override
  public Record view() {
    return new View(readings, cache.size());
  }
}
