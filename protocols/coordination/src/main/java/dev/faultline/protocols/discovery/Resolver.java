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
 * A client's cache of endpoints. Their age counts from when they were asked for, since the answer
 * may have been long on its way. Endpoints that are too old are not served, even if the registry
 * cannot be reached.
 */
final class Resolver {
  private final Context<?> context;
  private final Connection connection;
  private final CoordinationRules rules;
  private final long ttlNanos;
  private final boolean watches;
  private @Nullable List<NodeId> endpoints;
  private long askedAt;

  Resolver(
      Context<?> context, Connection connection, CoordinationRules rules, DiscoveryConfig config) {
    this.context = context;
    this.connection = connection;
    this.rules = rules;
    this.ttlNanos = config.ttlOnSlowClockNanos();
    this.watches = config.watch() && config.caches();
  }

  /** The endpoints, if it has any that may be served. That there are none is not remembered. */
  Optional<List<NodeId>> fresh() {
    return Optional.ofNullable(endpoints)
        .filter(known -> rules.isFresh(context.nanoTime() - askedAt, ttlNanos));
  }

  /** Asks the registry. What it answers may be too old again by the time that it arrives. */
  void refresh(Consumer<List<NodeId>> then) {
    long now = context.nanoTime();
    Consumer<Response> note =
        listed -> {
          List<NodeId> found = listed.dataOfChildren().stream().map(NodeId::of).toList();
          endpoints = found;
          askedAt = now;
          context.report(new KnownEndpoints(found.size()));
          then.accept(found);
          if (found.isEmpty()) {
            endpoints = null;
          }
        };
    Watch registry = Watch.children(Instance.REGISTRY);
    if (watches) {
      connection.watch(registry, note, () -> endpoints = null);
    } else {
      connection.call(new Request.Look(registry, false), note);
    }
  }
}
