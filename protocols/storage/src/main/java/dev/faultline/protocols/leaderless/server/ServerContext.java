package dev.faultline.protocols.leaderless.server;

import dev.faultline.node.Context;
import dev.faultline.protocols.leaderless.Query;
import dev.faultline.protocols.leaderless.QuorumClusterSetup;
import dev.faultline.protocols.leaderless.QuorumMessage;
import dev.faultline.protocols.leaderless.config.QuorumConfig;
import dev.faultline.protocols.leaderless.data.Dot;
import dev.faultline.protocols.leaderless.data.TimestampGenerator;
import dev.faultline.protocols.leaderless.ring.Quorum;
import dev.faultline.protocols.leaderless.ring.TokenRing;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/** What the parts of one incarnation of a server share. */
final class ServerContext {
  final Context<QuorumMessage> context;
  final QuorumClusterSetup setup;
  final QuorumConfig config;
  final Storage storage;
  final Gossiper gossiper;
  final TimestampGenerator clock;
  final String region;
  private Dot lastId;

  ServerContext(Context<QuorumMessage> context, QuorumClusterSetup setup, Storage storage) {
    this.context = context;
    this.setup = setup;
    this.config = setup.config();
    this.storage = storage;
    this.gossiper = new Gossiper(context, config.server(), storage::ring);
    this.clock = new TimestampGenerator(context.clock());
    this.region = context.topology().locality(context.self()).region();
    this.lastId = new Dot(context.random().nextLong(), 0);
  }

  TokenRing ring() {
    return storage.ring();
  }

  /** Returns an id that no other server or incarnation uses. */
  Dot nextId() {
    lastId = lastId.next();
    return lastId;
  }

  /** Returns the quorum of a query's level, or one of the given size if it has no level. */
  Quorum quorum(Query query, int size) {
    return query
        .level()
        .map(level -> Quorum.of(level, region, config))
        .orElseGet(() -> Quorum.of(size));
  }

  void purgeTombstones() {
    if (!config.isDynamo()) {
      storage.purgeTombstones(clock.now());
    }
  }

  List<NodeId> live(List<NodeId> nodes) {
    List<NodeId> live = new ArrayList<>(nodes);
    live.removeIf(node -> !gossiper.isUp(node));
    return live;
  }

  /**
   * Returns up to {@code count} live fallback servers that are not in use yet; none unless quorums
   * are sloppy.
   */
  List<NodeId> fallbacks(TokenRing ring, String key, int count, Collection<NodeId> used) {
    if (count <= 0 || !config.isSloppy()) {
      return List.of();
    }
    return live(ring.fallbacks(key)).stream()
        .filter(node -> !used.contains(node))
        .limit(count)
        .toList();
  }
}
