package dev.faultline.protocols.discovery;

import dev.faultline.node.Context;
import dev.faultline.protocols.coordination.Connection;
import dev.faultline.protocols.coordination.CoordinationRules;
import dev.faultline.protocols.coordination.Request;
import dev.faultline.protocols.coordination.Response;
import dev.faultline.protocols.coordination.Watch;
import dev.faultline.protocols.discovery.DiscoveryFact.KnownEndpoints;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A client's cache of endpoints. Their age counts from when the request was sent, since the
 * response may have been delayed. Expired endpoints are not served, even if the registry is
 * unreachable.
 */
final class CachingEndpointResolver {
  private final Context<?> context;
  private final Connection connection;
  private final CoordinationRules rules;
  private final long ttlNanos;
  private final boolean watches;
  private @Nullable List<NodeId> endpoints;
  private long requestedAt;

  CachingEndpointResolver(
      Context<?> context, Connection connection, CoordinationRules rules, DiscoveryConfig config) {
    this.context = context;
    this.connection = connection;
    this.rules = rules;
    this.ttlNanos = config.ttlOnSlowClockNanos();
    this.watches = config.watch() && config.caches();
  }

  /** Returns the cached endpoints, unless they have expired. An empty result is never cached. */
  Optional<List<NodeId>> fresh() {
    return Optional.ofNullable(endpoints)
        .filter(known -> rules.isFresh(context.nanoTime() - requestedAt, ttlNanos));
  }

  /** Queries the registry. The response may have expired by the time that it arrives. */
  void refresh(Consumer<List<NodeId>> then) {
    long now = context.nanoTime();
    Consumer<Response> onResponse =
        listed -> {
          List<NodeId> found = listed.dataOfChildren().stream().map(NodeId::of).toList();
          endpoints = found;
          requestedAt = now;
          context.report(new KnownEndpoints(found.size()));
          then.accept(found);
          if (found.isEmpty()) {
            endpoints = null;
          }
        };
    Watch registry = Watch.children(ServiceInstance.REGISTRY);
    if (watches) {
      connection.watch(registry, onResponse, () -> endpoints = null);
    } else {
      connection.call(new Request.Look(registry, false), onResponse);
    }
  }
}
