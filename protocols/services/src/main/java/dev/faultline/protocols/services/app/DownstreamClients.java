package dev.faultline.protocols.services.app;

import dev.faultline.node.Context;
import dev.faultline.protocols.balancer.Answer;
import dev.faultline.protocols.services.KubernetesSafetyRules;
import dev.faultline.protocols.services.ServicesMessage;
import dev.faultline.protocols.services.ServicesMessage.Request;
import dev.faultline.protocols.services.ServicesMessage.Response;
import dev.faultline.protocols.services.plan.ResolvedCall;
import dev.faultline.protocols.services.plan.ResolvedCallEdge;
import dev.faultline.protocols.services.watch.EndpointTable;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Objects;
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
  private final @Nullable DownstreamServiceClient[] clients;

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
    this.clients = new DownstreamServiceClient[edges.size()];
  }

  /** Returns the random number that tells this process from earlier ones of the same node. */
  int session() {
    return session;
  }

  /** Makes a call; {@code done} runs once, possibly before this method returns. */
  void call(ResolvedCall call, RequestContext request, Consumer<Answer> done) {
    DownstreamServiceClient client = clients[call.edge()];
    if (client == null) {
      client =
          new DownstreamServiceClient(
              context, edges.get(call.edge()), endpoints, tracer, rules, session);
      clients[call.edge()] = client;
    }
    client.call(call, request, done);
  }

  void receive(NodeId from, Response response) {
    if (response.session() == session) {
      // The edges of one caller have consecutive indexes.
      DownstreamServiceClient client = clients[response.edge() - edges.getFirst().index()];
      Objects.requireNonNull(client).answered(from, response);
    }
  }

  void refused(NodeId peer, ServicesMessage message) {
    if (message instanceof Request request) {
      receive(peer, request.response(Answer.REFUSED));
    }
  }

  void disconnected(NodeId peer) {
    forEach(client -> client.disconnected(peer));
  }

  void closeIdleConnections(NodeId peer) {
    forEach(client -> client.goAway(peer));
  }

  private void forEach(Consumer<DownstreamServiceClient> action) {
    for (DownstreamServiceClient client : clients) {
      if (client != null) {
        action.accept(client);
      }
    }
  }
}
