package dev.faultline.protocols.leaderless.client;

import dev.faultline.node.Context;
import dev.faultline.node.RestartDetector;
import dev.faultline.protocols.leaderless.Query;
import dev.faultline.protocols.leaderless.QuorumClusterSetup;
import dev.faultline.protocols.leaderless.QuorumMessage;
import dev.faultline.protocols.leaderless.QuorumMessage.ClientReply;
import dev.faultline.protocols.leaderless.QuorumMessage.Ping;
import dev.faultline.protocols.leaderless.QuorumMessage.Register;
import dev.faultline.protocols.leaderless.config.ConsistencyLevel;
import dev.faultline.protocols.leaderless.config.DriverSettings;
import dev.faultline.protocols.leaderless.config.QuorumConfig;
import dev.faultline.protocols.leaderless.ring.RegionProximityOrder;
import dev.faultline.protocols.leaderless.ring.RingState;
import dev.faultline.protocols.leaderless.ring.TokenRing;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The Java driver's view of the cluster: the ring, a connection to each server that may coordinate,
 * and the choice among them after {@code DefaultLoadBalancingPolicy}. Its local data centre is the
 * nearest region that has replicas.
 */
final class DriverSession {
  private final Context<QuorumMessage> context;
  private final QuorumConfig config;
  private final DriverSettings settings;
  private final RegionProximityOrder proximity;

  /** Also has the servers that have left, which may still answer; never iterated. */
  private final Map<NodeId, DriverConnection> connections = new HashMap<>();

  private final Map<NodeId, DriverConnection> local = new LinkedHashMap<>();
  private final List<DriverConnection> remote = new ArrayList<>();
  private @Nullable DriverConnection control;
  private TokenRing ring;

  DriverSession(Context<QuorumMessage> context, QuorumClusterSetup setup, DriverSettings settings) {
    this.context = context;
    this.config = setup.config();
    this.settings = settings;
    this.ring = setup.initialRing(context.topology());
    this.proximity =
        new RegionProximityOrder(
            context.topology(), context.topology().locality(context.self()).region());
  }

  /**
   * A run begins with open connections. A restarted client must ask for the servers' generations.
   */
  void start() {
    assignServers(connection -> {
      connection.open();
      if (RestartDetector.isRestart(context)) {
        context.send(connection.server, new Ping());
      }
    });
  }

  TokenRing ring() {
    return ring;
  }

  void onReply(NodeId server, ClientReply reply) {
    learn(reply.ring());
    DriverConnection connection = connections.get(server);
    if (connection != null) {
      connection.onReply(reply);
    }
  }

  private void learn(RingState state) {
    if (state.epoch() > ring.epoch()) {
      ring = new TokenRing(state, config);
      assignServers(DriverConnection::connect);
    }
  }

  Optional<DriverConnection> connection(NodeId server) {
    return Optional.ofNullable(connections.get(server));
  }

  boolean hasOpenLocalConnection() {
    return local.values().stream().anyMatch(DriverConnection::isOpen);
  }

  private void assignServers(Consumer<DriverConnection> created) {
    List<NodeId> servers =
        ring.state().servingNodes().stream()
            .filter(node ->
                config.replicasByRegion().isEmpty()
                    || config.replicasByRegion().containsKey(ring.region(node)))
            .sorted(proximity)
            .toList();
    String home = ring.region(servers.getFirst());
    Map<String, Integer> remoteCounts = new HashMap<>();
    local.clear();
    remote.clear();
    for (NodeId server : servers) {
      if (ring.region(server).equals(home)) {
        local.put(server, connectionTo(server, created));
      } else if (remoteCounts.merge(ring.region(server), 1, Integer::sum)
          <= settings.maxRemoteNodes()) {
        remote.add(connectionTo(server, created));
      }
    }
  }

  private DriverConnection connectionTo(NodeId server, Consumer<DriverConnection> created) {
    return connections.computeIfAbsent(
        server,
        first -> {
          DriverConnection connection =
              new DriverConnection(context, settings, server, this::keepControlConnection);
          created.accept(connection);
          return connection;
        });
  }

  /** Events matter only once a connection has closed, so the first registration waits for that. */
  private void keepControlConnection() {
    if (control == null || !control.isOpen()) {
      control =
          Stream.concat(local.values().stream(), remote.stream())
              .filter(DriverConnection::isOpen)
              .findFirst()
              .orElse(null);
      if (control != null) {
        context.send(control.server, new Register());
      }
    }
  }

  /**
   * Returns the next server of a query plan: local replicas, other local servers, then remote ones.
   */
  @Nullable DriverConnection nextCoordinator(
      Query query, List<NodeId> replicas, List<DriverConnection> tried) {
    List<DriverConnection> candidates = new ArrayList<>(replicas.size());
    for (NodeId replica : replicas) {
      DriverConnection connection = local.get(replica);
      if (connection != null && isEligible(connection, tried)) {
        candidates.add(connection);
      }
    }
    if (candidates.size() > 2 && settings.avoidsSlowReplicas()) {
      return lessBusyOfTwo(candidates);
    }
    if (candidates.isEmpty()) {
      candidates = eligible(local.values(), tried);
    }
    if (candidates.isEmpty() && mayLeaveRegion(query)) {
      candidates = eligible(remote, tried);
    }
    return candidates.isEmpty()
        ? null
        : candidates.get(context.random().nextInt(candidates.size()));
  }

  private static boolean isEligible(DriverConnection connection, List<DriverConnection> tried) {
    return connection.acceptsRequest() && !tried.contains(connection);
  }

  private static List<DriverConnection> eligible(
      Collection<DriverConnection> among, List<DriverConnection> tried) {
    return among.stream().filter(connection -> isEligible(connection, tried)).toList();
  }

  private boolean mayLeaveRegion(Query query) {
    return settings.allowsRemoteForLocalLevels()
        || query.level().filter(ConsistencyLevel::isLocal).isEmpty();
  }

  /** Unhealthy replicas are left out as long as they are a minority. */
  private DriverConnection lessBusyOfTwo(List<DriverConnection> replicas) {
    int unhealthy = 0;
    for (DriverConnection replica : replicas) {
      unhealthy += replica.isUnhealthy() ? 1 : 0;
    }
    if (unhealthy > 0 && 2 * unhealthy < replicas.size()) {
      replicas.removeIf(DriverConnection::isUnhealthy);
    }
    RandomGenerator random = context.random();
    DriverConnection first = replicas.remove(random.nextInt(replicas.size()));
    DriverConnection second = replicas.get(random.nextInt(replicas.size()));
    return first.load() > second.load() ? second : first;
  }
}
