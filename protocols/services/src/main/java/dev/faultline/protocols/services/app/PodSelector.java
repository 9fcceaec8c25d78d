package dev.faultline.protocols.services.app;

import dev.faultline.network.Locality;
import dev.faultline.node.Context;
import dev.faultline.protocols.balancer.Answer;
import dev.faultline.protocols.balancer.BalancerConfig;
import dev.faultline.protocols.balancer.SparseUpstreamPool;
import dev.faultline.protocols.balancer.Upstreams;
import dev.faultline.protocols.balancer.health.HostSet;
import dev.faultline.protocols.balancer.policy.Host;
import dev.faultline.protocols.balancer.policy.Policy;
import dev.faultline.protocols.balancer.policy.Status;
import dev.faultline.protocols.services.ServicesMessage;
import dev.faultline.protocols.services.config.CallEdgeSettings;
import dev.faultline.protocols.services.config.MeshSettings;
import dev.faultline.protocols.services.plan.ResolvedCallEdge;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Decides which pods the policy of one edge may pick, from the endpoints and the open connections.
 */
final class PodSelector implements HostSet {

  private final Context<ServicesMessage> context;
  private final EndpointView endpoints;
  private final boolean isOneAddress;
  private final Upstreams upstreams;
  private final Policy policy;
  private final @Nullable KeepAliveConnectionPool idle;
  private final @Nullable Http2Connections http2;
  private final @Nullable OutlierAwareHostSet outliers;
  private final @Nullable ConnectTimeoutTracker connectTimeouts;
  private List<NodeId> pods = List.of();
  private List<Host> hosts = List.of();

  /**
   * Creates the selector of an edge.
   *
   * @param fail ends the open attempts to a pod
   */
  PodSelector(
      Context<ServicesMessage> context,
      ResolvedCallEdge edge,
      EndpointView endpoints,
      BiConsumer<NodeId, Answer> fail) {
    CallEdgeSettings settings = edge.settings();
    Optional<MeshSettings> mesh = settings.mesh();
    this.context = context;
    this.endpoints = endpoints;
    this.upstreams = new SparseUpstreamPool(endpoints::indexOf);
    this.isOneAddress = edge.isViaKubeProxy();
    boolean isSingle = settings.policy().equals(CallEdgeSettings.DEFAULT.policy());
    boolean mayPin = !edge.balancesEachAttempt();
    this.http2 =
        settings
            .http2()
            .filter(any -> mayPin)
            .map(own ->
                new Http2Connections(context, own, isSingle, pod -> fail.accept(pod, Answer.RESET)))
            .orElse(null);
    Policy balancing = edge.policy().create(BalancerConfig.DEFAULT);
    this.idle =
        settings.keepAlive() && mayPin && http2 == null
            ? new KeepAliveConnectionPool(balancing)
            : null;
    this.policy = idle == null ? balancing : idle;
    boolean prefersZone = mesh.filter(MeshSettings::localityLb).isPresent();
    this.outliers =
        settings
            .outlierDetection()
            .map(own ->
                new OutlierAwareHostSet(
                    context, edge, own, upstreams, pod -> !prefersZone || isInOwnZone(pod)))
            .orElse(null);
    this.connectTimeouts =
        mesh.map(own ->
                new ConnectTimeoutTracker(
                    context,
                    own.connectTimeout(),
                    settings.http2().isPresent(),
                    pod -> fail.accept(pod, Answer.REFUSED)))
            .orElse(null);
  }

  private boolean isInOwnZone(NodeId pod) {
    Locality own = context.topology().locality(context.self());
    Locality other = context.topology().locality(endpoints.hostOf(pod));
    return own.region().equals(other.region()) && own.zone().equals(other.zone());
  }

  Upstreams upstreams() {
    return upstreams;
  }

  Policy policy() {
    return policy;
  }

  /** Returns whether connections outlast their calls, and so the removal of their endpoints. */
  boolean keepsConnections() {
    return idle != null || http2 != null;
  }

  @Override
  public boolean isOneAddress() {
    return isOneAddress;
  }

  @Override
  public @Nullable Host pick(long key, Function<List<Host>, Host> pick) {
    List<NodeId> current = endpoints.pods();
    if (current != pods) { // The view keeps a list until its content may have changed.
      pods = current;
      hosts = upstreams.hosts(current);
      if (outliers != null) {
        outliers.setPods(current);
      }
    }
    List<Host> offered = offer();
    return offered.isEmpty() ? null : pick.apply(offered);
  }

  private List<Host> offer() {
    if (outliers != null) {
      return outliers.offer();
    }
    if (http2 != null) {
      return http2.offer(hosts);
    }
    return hosts.isEmpty() && idle != null ? idle.next() : hosts;
  }

  @Override
  public void sent(Host host, long now) {
    if (http2 != null) {
      http2.sent(host.id(), now);
    }
    if (connectTimeouts != null) {
      connectTimeouts.sent(host.id());
    }
  }

  @Override
  public void ended(Host host, Status status, long now) {
    if (outliers != null) {
      outliers.ended(host, status, now);
    }
  }

  void attemptEnded(NodeId pod, Answer answer) {
    if (idle != null) {
      idle.attemptEnded(upstreams.host(pod), answer);
    }
    if (answer == Answer.REFUSED) {
      refused(pod);
    }
  }

  /** Notes a message from a pod. */
  void heard(NodeId peer) {
    if (http2 != null) {
      http2.heard(peer);
    }
    reached(peer);
  }

  /** Notes that a pod can be reached, even if its process does not respond. */
  void reached(NodeId peer) {
    if (connectTimeouts != null) {
      connectTimeouts.heard(peer);
    }
  }

  void refused(NodeId pod) {
    if (http2 != null) {
      http2.close(pod);
    }
  }

  void goAway(NodeId pod) {
    if (idle != null) {
      idle.goAway(pod);
    }
    refused(pod);
  }

  void disconnected(NodeId pod) {
    if (idle != null) {
      idle.reset(pod);
    }
    refused(pod);
  }
}
