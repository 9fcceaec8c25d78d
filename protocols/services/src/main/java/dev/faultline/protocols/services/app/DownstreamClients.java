package dev.faultline.protocols.services.app;

import dev.faultline.node.Context;
import dev.faultline.protocols.balancer.Answer;
import dev.faultline.protocols.balancer.RetryingCaller;
import dev.faultline.protocols.kit.PeriodicTimer;
import dev.faultline.protocols.services.ApiObject.TrafficSplit;
import dev.faultline.protocols.services.KubernetesSafetyRules;
import dev.faultline.protocols.services.ServicesMessage;
import dev.faultline.protocols.services.ServicesMessage.Connect;
import dev.faultline.protocols.services.ServicesMessage.Handshake;
import dev.faultline.protocols.services.ServicesMessage.Request;
import dev.faultline.protocols.services.ServicesMessage.Response;
import dev.faultline.protocols.services.config.CanarySpec;
import dev.faultline.protocols.services.plan.ResolvedCall;
import dev.faultline.protocols.services.plan.ResolvedCallEdge;
import dev.faultline.protocols.services.watch.EndpointTable;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The clients of one process for the services that it calls. Each is created on first use. */
final class DownstreamClients {

  private final Context<ServicesMessage> context;
  private final List<ResolvedCallEdge> edges;
  private final EndpointTable endpoints;
  private final Tracer tracer;
  private final KubernetesSafetyRules rules;
  private final int session;

  /** Two for each edge: the usual one, and one for a canary's share of the calls. */
  private final @Nullable DownstreamServiceClient[] clients;

  /** One for each client; with a mesh, only one for all the clients of a name. */
  private final @Nullable CallerConnectionPool[] pools;

  DownstreamClients(
      Context<ServicesMessage> context,
      List<ResolvedCallEdge> edges,
      EndpointTable endpoints,
      Tracer tracer,
      KubernetesSafetyRules rules) {
    this.context = context;
    this.edges = edges;
    this.endpoints = endpoints;
    this.tracer = tracer;
    this.rules = rules;
    this.session = context.random().nextInt();
    this.clients = new DownstreamServiceClient[2 * edges.size()];
    this.pools = new CallerConnectionPool[clients.length];
  }

  /** Returns the random number that tells this process from earlier ones of the same node. */
  int session() {
    return session;
  }

  /**
   * Opens the minimum of each pool now, and periodically replaces what has been refused or closed.
   */
  void openPools() {
    for (int edge = 0; edge < edges.size(); edge++) {
      if (edges.get(edge).settings().minConnections() > 0) {
        DownstreamServiceClient client = client(slot(edge, false));
        client.openMinConnections();
        PeriodicTimer.start(
            context,
            "fill pool",
            DatabaseConnectionLimiter.FILL_PERIOD,
            client::openMinConnections);
      }
    }
  }

  /** Makes a call; {@code done} runs once, possibly before this method returns. */
  void call(ResolvedCall call, RequestContext request, Consumer<Answer> done) {
    int slot = route(call);
    OutboundCall outbound =
        new OutboundCall(call, client(slot).firstGraphEdge(), request, context, done);
    // With a mesh, the application sees one name, and this draw only says for which service a call
    // counts that never reaches the proxy.
    boolean hasMesh = edges.get(call.firstEdge()).settings().mesh().isPresent();
    pool(hasMesh ? slot(call.firstEdge(), false) : slot).call(outbound);
  }

  /** As in Envoy, each request to the proxy is routed anew, and the proxy's retries stay there. */
  private RetryingCaller<OutboundCall>.Exchange forward(
      OutboundCall call, long timeoutNanos, Consumer<Answer> done) {
    return client(route(call.plan)).exchange(call, timeoutNanos, done);
  }

  /** Draws a service and a version by their weights, and returns the slot of their client. */
  private int route(ResolvedCall call) {
    int edge = destination(call.destinations()).edge();
    return slot(edge, goesToCanary(edges.get(edge)));
  }

  private static int slot(int edge, boolean isCanary) {
    return 2 * edge + (isCanary ? 1 : 0);
  }

  private ResolvedCall.Destination destination(List<ResolvedCall.Destination> all) {
    if (all.size() > 1) {
      double left = context.random().nextDouble();
      for (ResolvedCall.Destination each : all) {
        left -= each.share();
        if (left < 0) {
          return each;
        }
      }
    }
    return all.getLast();
  }

  private boolean goesToCanary(ResolvedCallEdge edge) {
    Optional<TrafficSplit> split =
        edge.hasTrafficRouter()
            ? endpoints.split(edge.backends().getFirst().service())
            : Optional.empty();
    return split.isPresent()
        && context.random().nextInt(CanarySpec.FULL_WEIGHT) < split.get().weight();
  }

  /**
   * Each client numbers its own attempts, and two may call the same pod, so each has its own
   * session.
   */
  private DownstreamServiceClient client(int slot) {
    DownstreamServiceClient client = clients[slot];
    if (client == null) {
      int edge = slot / 2;
      client =
          new DownstreamServiceClient(
              context, edge, edges.get(edge), endpoints, tracer, session + slot, slot % 2 == 1);
      clients[slot] = client;
    }
    return client;
  }

  private CallerConnectionPool pool(int slot) {
    CallerConnectionPool pool = pools[slot];
    if (pool == null) {
      ResolvedCallEdge edge = edges.get(slot / 2);
      CallSender sender =
          edge.settings()
              .mesh()
              .<CallSender>map(
                  mesh -> new SidecarProxy(context, edge.calls(), mesh.timeout(), this::forward))
              .orElseGet(() -> client(slot));
      pool =
          new CallerConnectionPool(
              context, edge.settings().connections().most(), sender, tracer, rules);
      pools[slot] = pool;
    }
    return pool;
  }

  void receive(NodeId from, Response response) {
    int slot = response.session() - session;
    DownstreamServiceClient client = slot >= 0 && slot < clients.length ? clients[slot] : null;
    if (client != null) {
      client.answered(from, response);
    }
  }

  void heard(NodeId peer) {
    forEach(client -> client.pods().heard(peer));
  }

  void refused(NodeId peer, ServicesMessage message) {
    if (message instanceof Request request) {
      receive(peer, request.response(Answer.REFUSED));
    } else if (message instanceof Connect) {
      forEach(client -> client.pods().refused(peer));
    } else if (message instanceof Handshake) {
      forEach(client -> client.pods().reached(peer));
    }
  }

  void disconnected(NodeId peer) {
    forEach(client -> client.disconnected(peer));
  }

  void closeIdleConnections(NodeId peer) {
    forEach(client -> client.pods().goAway(peer));
  }

  private void forEach(Consumer<DownstreamServiceClient> action) {
    for (DownstreamServiceClient client : clients) {
      if (client != null) {
        action.accept(client);
      }
    }
  }
}
