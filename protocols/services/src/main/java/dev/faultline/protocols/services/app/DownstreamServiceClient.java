package dev.faultline.protocols.services.app;

import dev.faultline.node.Context;
import dev.faultline.protocols.balancer.Answer;
import dev.faultline.protocols.balancer.AttemptTransport;
import dev.faultline.protocols.balancer.RequestAttemptSender;
import dev.faultline.protocols.balancer.RetryingCaller;
import dev.faultline.protocols.balancer.calls.CallSettings;
import dev.faultline.protocols.services.ServicesMessage;
import dev.faultline.protocols.services.ServicesMessage.Cancel;
import dev.faultline.protocols.services.ServicesMessage.OpenConnections;
import dev.faultline.protocols.services.ServicesMessage.Request;
import dev.faultline.protocols.services.ServicesMessage.Response;
import dev.faultline.protocols.services.TrafficFact;
import dev.faultline.protocols.services.plan.ResolvedCallEdge;
import dev.faultline.protocols.services.watch.EndpointTable;
import dev.faultline.values.NodeId;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;

/**
 * The client of one process for one set of pods, which Envoy calls a cluster. It adds Kubernetes'
 * endpoints to the balancer's policies, retries, hedging, budgets and breaker. With a mesh, it is a
 * part of the proxy.
 */
final class DownstreamServiceClient implements CallSender, AttemptTransport<OutboundCall> {

  private final Context<ServicesMessage> context;
  private final int edgeIndex;
  private final ResolvedCallEdge edge;
  private final EndpointTable table;
  private final Tracer tracer;
  private final int session;

  private final EndpointView endpoints;
  private final PodSelector pods;
  private final RequestAttemptSender<OutboundCall> sender;
  private final RetryingCaller<OutboundCall> caller;

  /** The spans of the open attempts of sampled calls; never iterated. */
  private final Map<AttemptId, OpenSpan> spans = new HashMap<>();

  /** The edge of the call graph on which the latest response arrived. */
  private int respondingEdge;

  private record AttemptId(NodeId to, long sequence) {}

  private record OpenSpan(long trace, long id) {}

  /** Creates a client; {@code edgeIndex} is the position of the edge among the caller's own. */
  DownstreamServiceClient(
      Context<ServicesMessage> context,
      int edgeIndex,
      ResolvedCallEdge edge,
      EndpointTable table,
      Tracer tracer,
      int session,
      boolean isCanary) {
    this.context = context;
    this.edgeIndex = edgeIndex;
    this.edge = edge;
    this.table = table;
    this.tracer = tracer;
    this.session = session;
    this.endpoints = new EndpointView(edge, table, isCanary);
    this.pods = new PodSelector(context, edge, endpoints, this::failOpenAttempts);
    CallSettings calls =
        edge.settings()
            .mesh()
            .map(mesh -> mesh.calls(edge.settings().http2().isPresent()))
            .orElse(edge.calls());
    this.sender =
        new RequestAttemptSender<>(
            context, calls, pods.upstreams(), pods, edge.policy().word(), pods.policy(), this);
    this.caller = new RetryingCaller<>(context, sender, calls);
  }

  /** Asks the database to open the pool's minimum of connections, or to keep it open. */
  void openMinConnections() {
    OpenConnections request = new OpenConnections(edge.settings().minConnections());
    endpoints.pods().forEach(pod -> context.send(pod, request));
  }

  /** Returns the edge of the call graph for which a call counts until it makes an attempt. */
  int firstGraphEdge() {
    return edge.backends().getFirst().edge();
  }

  @Override
  public RetryingCaller<OutboundCall>.Exchange exchange(
      OutboundCall call, long timeoutNanos, Consumer<Answer> done) {
    call.graphEdge = firstGraphEdge();
    return caller.exchange(
        call,
        0,
        timeoutNanos,
        answer -> {
          // With hedging, the backend that served a call need not be that of its latest attempt.
          if (answer == Answer.SERVED) {
            call.graphEdge = respondingEdge;
          }
          done.accept(answer);
        });
  }

  /** In a mesh, the callee's sidecar takes the connection, and answers 503 for its process. */
  void answered(NodeId from, Response response) {
    respondingEdge = response.edge();
    pods.heard(from);
    boolean isOfSidecar = response.answer() == Answer.REFUSED && edge.settings().mesh().isPresent();
    sender.answered(
        from, response.sequence(), isOfSidecar ? Answer.UNAVAILABLE : response.answer());
  }

  void disconnected(NodeId peer) {
    pods.disconnected(peer);
    sender.disconnected(peer);
  }

  private void failOpenAttempts(NodeId pod, Answer failure) {
    sender.failOpenAttempts(pod, failure);
  }

  PodSelector pods() {
    return pods;
  }

  @Override
  public long key(OutboundCall call) {
    return call.request.key();
  }

  @Override
  public void send(NodeId to, OutboundCall call, long sequence, int number, long timeoutNanos) {
    call.attempts++;
    int position = endpoints.backendOf(to);
    ResolvedCallEdge.Backend backend = edge.backends().get(position);
    call.graphEdge = backend.edge();
    long trace = call.request.trace();
    long span = call.startSpan(tracer);
    if (trace != 0) {
      spans.put(new AttemptId(to, sequence), new OpenSpan(trace, span));
    }
    long applied = pods.keepsConnections() ? 0 : table.appliedRevision(backend.service());
    context.report(new TrafficFact.AttemptSent(backend.edge(), to, applied));
    context.send(
        to,
        new Request(
            backend.edge(),
            call.plan.destinationOn(edgeIndex).endpoints().get(position),
            session,
            sequence,
            call.request.key(),
            edge.calls().propagateDeadline()
                ? edge.calls().toldNanos(timeoutNanos)
                : Request.NO_DEADLINE,
            trace,
            span,
            pods.keepsConnections()));
  }

  @Override
  public void cancel(NodeId to, long sequence) {
    endSpan(to, sequence, Tracer.CANCELLED);
    // Otherwise a mesh proxy has abandoned the attempt, and the callee keeps working on it.
    if (edge.calls().hedging().isPresent()) {
      context.send(to, new Cancel(session, sequence));
    }
  }

  @Override
  public void ended(NodeId to, long sequence, Answer answer) {
    endSpan(to, sequence, Tracer.describe(answer, edge.settings().mesh().isPresent()));
    pods.attemptEnded(to, answer);
  }

  private void endSpan(NodeId to, long sequence, String error) {
    OpenSpan span = spans.isEmpty() ? null : spans.remove(new AttemptId(to, sequence));
    if (span != null) {
      tracer.end(span.trace(), span.id(), error);
    }
  }
}
