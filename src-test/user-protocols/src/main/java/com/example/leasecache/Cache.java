package com.example.leasecache;

import com.example.leasecache.Message.Approve;
import com.example.leasecache.Message.Fetch;
import com.example.leasecache.Message.Grant;
import com.example.leasecache.Message.Invalidate;
import com.example.leasecache.Message.Reply;
import com.example.leasecache.Message.Request;
import com.example.leasecache.Message.Tag;
import com.example.leasecache.Message.Write;
import com.example.leasecache.Message.WriteDone;
import dev.faultline.node.Context;
import dev.faultline.node.Node;
import dev.faultline.protocols.kit.RequestId;
import dev.faultline.service.KvOperation;
import dev.faultline.service.KvResult;
import dev.faultline.values.Drift;
import dev.faultline.values.NodeId;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * A write-through cache that answers reads while it holds a lease (section 2). It has no durable
 * state and no timers: the retries of its clients repeat whatever was lost.
 */
final class Cache implements Node<Message> {
  /** The drift, in either direction, that leases allow for (section 5): 5 %. */
  static final Drift MAX_DRIFT = new Drift(50_000_000);

  /** A slow cache and a fast origin disagree by less than twice {@link #MAX_DRIFT}. */
  private static final double USABLE_SHARE_OF_TERM = 0.9;

  private record Entry(Optional<String> value, long expiry) {}

  private record Miss(RequestId id, String key, Tag tag, long sentAt, boolean cacheable) {
    Miss invalidated() {
      return new Miss(id, key, tag, sentAt, /* cacheable= */ false);
    }
  }

  record View(int entries, int misses) {}

  private final Context<Message> context;
  private final NodeId origin;
  private final LeaseRules rules;
  private final Map<String, Entry> entries = new TreeMap<>();

  /** The open read of each client. */
  private final Map<NodeId, Miss> misses = new TreeMap<>();

  private long incarnation;
  private long fetches;

  Cache(Context<Message> context, NodeId origin, LeaseRules rules) {
    this.context = context;
    this.origin = origin;
    this.rules = rules;
  }

  @Override
  public void start() {
    incarnation = context.random().nextLong();
  }

  @Override
  public void receive(NodeId from, Message message) {
    switch (message) {
      case Request(RequestId id, KvOperation.Get(String key)) -> read(from, id, key);
      case Request(RequestId id, KvOperation write) ->
          context.send(origin, new Write(from, id, write));
      case WriteDone done -> context.send(done.client(), new Reply(done.id(), done.result()));
      case Grant grant -> fill(grant);
      case Invalidate(String key, Tag round) -> invalidate(key, round);
      default -> throw new IllegalArgumentException("not for a cache: " + message);
    }
  }

  private void read(NodeId client, RequestId id, String key) {
    long now = rules.leaseClock(context);
    Entry entry = entries.get(key);
    if (entry != null && now - entry.expiry() < 0) {
      context.send(client, new Reply(id, new KvResult.Found(entry.value())));
      return;
    }
    Miss miss = misses.get(client);
    // A retry keeps its tag, so that a slow answer to the first attempt is still of use.
    if (miss == null || !miss.id().equals(id)) {
      miss = new Miss(id, key, new Tag(incarnation, ++fetches), now, /* cacheable= */ true);
      misses.put(client, miss);
    }
    context.send(origin, new Fetch(client, miss.tag(), key));
  }

  private void fill(Grant grant) {
    Miss miss = misses.get(grant.client());
    if (miss == null || !miss.tag().equals(grant.tag())) {
      return;
    }
    misses.remove(grant.client());
    if (miss.cacheable() && grant.term().isPositive()) {
      long start = rules.leaseStart(miss.sentAt(), rules.leaseClock(context));
      long term = (long) (grant.term().toNanos() * USABLE_SHARE_OF_TERM);
      entries.put(miss.key(), new Entry(grant.value(), start + term));
    }
    // The origin read the value while the request was open, so it is valid even without a lease.
    context.send(grant.client(), new Reply(miss.id(), new KvResult.Found(grant.value())));
  }

  private void invalidate(String key, Tag round) {
    entries.remove(key);
    // The invalidation may have overtaken the grant that it revokes.
    misses.replaceAll((client, miss) -> miss.key().equals(key) ? miss.invalidated() : miss);
    context.send(origin, new Approve(key, round));
  }

  @Override
  public View view() {
    return new View(entries.size(), misses.size());
  }
}
