package dev.faultline.protocols.services.app;

import dev.faultline.callgraph.Span;
import dev.faultline.callgraph.Telemetry;
import dev.faultline.node.ContainerRuntime;
import dev.faultline.node.Context;
import dev.faultline.protocols.balancer.Answer;
import dev.faultline.protocols.balancer.AttemptTransport;
import dev.faultline.protocols.balancer.BalancerConfig;
import dev.faultline.protocols.balancer.BalancerRules;
import dev.faultline.protocols.balancer.RequestAttemptSender;
import dev.faultline.protocols.balancer.RetryingCaller;
import dev.faultline.protocols.balancer.UpstreamPool;
import dev.faultline.protocols.balancer.health.HostSet;
import dev.faultline.protocols.balancer.policy.Host;
import dev.faultline.protocols.balancer.policy.Policy;
import dev.faultline.protocols.client.TimerQueue;
import dev.faultline.protocols.services.KubernetesSafetyRules;
import dev.faultline.protocols.services.ServicesMessage;
import dev.faultline.protocols.services.ServicesMessage.Cancel;
import dev.faultline.protocols.services.ServicesMessage.Request;
import dev.faultline.protocols.services.ServicesMessage.Response;
import dev.faultline.protocols.services.TrafficFact;
import dev.faultline.protocols.services.plan.ResolvedCall;
import dev.faultline.protocols.services.plan.ResolvedCallEdge;
import dev.faultline.protocols.services.watch.EndpointTable;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedSet;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The client of one process for one service. It adds a connection pool and Kubernetes' endpoints to
 * the balancer's policies, retries, hedging, budgets and breaker.
 */
final class DownstreamServiceClient
    implements AttemptTransport<DownstreamServiceClient.Call>, HostSet {

  private final Context<ServicesMessage> context;
  private final ResolvedCallEdge edge;
  private final EndpointTable table;
  private final Tracer tracer;
  private final KubernetesSafetyRules rules;
  private final int session;

  private final UpstreamPool upstreams = new UpstreamPool(new BalancerRules());
  private final @Nullable KeepAliveConnectionPool idle;
  private final RequestAttemptSender<Call> sender;
  private final RetryingCaller<Call> caller;

  /** The calls that wait for a connection, in order. */
  private final SequencedSet<Call> waiting = new LinkedHashSet<>();

  private final TimerQueue<Call> waitTimeouts;

  /** The oldest call that has not ended, and all later calls. */
  private final Deque<Call> sinceOldestOpen = new ArrayDeque<>();

  /** The spans of the open attempts of sampled calls; never iterated. */
  private final Map<AttemptId, OpenSpan> spans = new HashMap<>();

  private List<NodeId> endpoints = List.of();
  private List<Host> hosts = List.of();
  private int connectionsInUse;
  private boolean isServingWaiters;

  private record AttemptId(NodeId to, long sequence) {}

  private record OpenSpan(long trace, long id) {}

  /** One call with all its attempts. */
  static final class Call {
    private final ResolvedCall plan;
    private final RequestContext request;
    private final long startNanos;
    private final long virtualStartNanos;
    private final long deadlineNanos;
    private final Consumer<Answer> done;
    private int attempts;
    private boolean hasEnded;

    private Call(
        ResolvedCall plan, RequestContext request, Context<?> caller, Consumer<Answer> done) {
      this.plan = plan;
      this.request = request;
      this.startNanos = caller.nanoTime();
      this.virtualStartNanos = ContainerRuntime.virtualNanos(caller);
      this.deadlineNanos =
          startNanos + Math.max(0, request.timeoutNanos(startNanos, plan.timeoutNanos()));
      this.done = done;
    }
  }

  DownstreamServiceClient(
      Context<ServicesMessage> context,
      ResolvedCallEdge edge,
      EndpointTable table,
      Tracer tracer,
      KubernetesSafetyRules rules,
      int session) {
    this.context = context;
    this.edge = edge;
    this.table = table;
    this.tracer = tracer;
    this.rules = rules;
    this.session = session;
    Policy policy = edge.policy().create(BalancerConfig.DEFAULT);
    this.idle = edge.settings().keepAlive() ? new KeepAliveConnectionPool(policy) : null;
    this.sender =
        new RequestAttemptSender<>(
            context,
            edge.calls(),
            upstreams,
            this,
            edge.policy().word(),
            idle == null ? policy : idle,
            this);
    this.caller = new RetryingCaller<>(context, sender, edge.calls());
    this.waitTimeouts = new TimerQueue<>(context, "connection wait", this::stopWaiting);
  }

  void call(ResolvedCall plan, RequestContext request, Consumer<Answer> done) {
    Call call = new Call(plan, request, context, done);
    sinceOldestOpen.add(call);
    if (waiting.isEmpty() && hasFreeConnection()) {
      begin(call);
    } else {
      waiting.add(call);
      waitTimeouts.set(call, Duration.ofNanos(call.deadlineNanos - call.startNanos));
    }
  }

  private boolean hasFreeConnection() {
    return connectionsInUse < edge.settings().connections().most();
  }

  private void begin(Call call) {
    connectionsInUse++;
    long left = call.deadlineNanos - context.nanoTime();
    caller.exchange(call, 0, left, answer -> release(call, answer)).begin();
  }

  private void release(Call call, Answer answer) {
    connectionsInUse--;
    serveWaiters();
    end(call, answer);
  }

  /** A loop and not a recursion, because each waiter may fail at once. */
  private void serveWaiters() {
    if (isServingWaiters) {
      return;
    }
    isServingWaiters = true;
    while (!waiting.isEmpty() && hasFreeConnection()) {
      Call next = waiting.removeFirst();
      waitTimeouts.cancel(next);
      begin(next);
    }
    isServingWaiters = false;
  }

  private void stopWaiting(Call call) {
    waiting.remove(call);
    end(call, Answer.NONE);
  }

  private void end(Call call, Answer answer) {
    if (!rules.endsCall(answer)) {
      return;
    }
    trackOldestOpen(call, answer);
    long latency = ContainerRuntime.virtualNanos(context) - call.virtualStartNanos;
    context.report(
        new Telemetry.CallEnded(edge.index(), answer == Answer.SERVED, call.attempts, latency));
    if (call.attempts == 0) {
      tracer.end(call.request.trace(), startSpan(call), answer);
    }
    call.done.accept(answer);
  }

  /**
   * The timers that were due when a served call started have run, even if the process was paused.
   */
  private void trackOldestOpen(Call ended, Answer answer) {
    ended.hasEnded = true;
    while (!sinceOldestOpen.isEmpty() && sinceOldestOpen.getFirst().hasEnded) {
      sinceOldestOpen.removeFirst();
    }
    Call oldest = sinceOldestOpen.peek();
    if (answer == Answer.SERVED && oldest != null && oldest.deadlineNanos < ended.startNanos) {
      context.report(
          new TrafficFact.CallOverdue(edge.index(), ended.startNanos - oldest.deadlineNanos));
    }
  }

  private long startSpan(Call call) {
    return tracer.start(
        call.request.trace(), call.request.span(), Span.Kind.CLIENT, call.plan.name());
  }

  void answered(NodeId from, Response response) {
    sender.answered(from, response.sequence(), response.answer());
  }

  void disconnected(NodeId peer) {
    if (idle != null) {
      idle.reset(peer);
    }
    sender.disconnected(peer);
  }

  void goAway(NodeId peer) {
    if (idle != null) {
      idle.goAway(peer);
    }
  }

  @Override
  public @Nullable Host pick(long key, Function<List<Host>, Host> policy) {
    List<NodeId> current = table.endpoints(edge.callee());
    if (current != endpoints) { // The table keeps a list until its content changes.
      endpoints = current;
      hosts = upstreams.hosts(current);
    }
    List<Host> offered = hosts.isEmpty() && idle != null ? idle.next() : hosts;
    return offered.isEmpty() ? null : policy.apply(offered);
  }

  @Override
  public long key(Call call) {
    return call.request.key();
  }

  @Override
  public void send(NodeId to, Call call, long sequence, int number, long timeoutNanos) {
    call.attempts++;
    long trace = call.request.trace();
    long span = startSpan(call);
    if (trace != 0) {
      spans.put(new AttemptId(to, sequence), new OpenSpan(trace, span));
    }
    long applied = idle == null ? table.appliedRevision(edge.callee()) : 0;
    context.report(new TrafficFact.AttemptSent(edge.index(), to, applied));
    context.send(
        to,
        new Request(
            edge.index(),
            call.plan.endpoint(),
            session,
            sequence,
            call.request.key(),
            edge.calls().propagateDeadline()
                ? edge.calls().toldNanos(timeoutNanos)
                : Request.NO_DEADLINE,
            trace,
            span,
            idle != null));
  }

  @Override
  public void cancel(NodeId to, long sequence) {
    endSpan(to, sequence, Tracer.CANCELLED);
    context.send(to, new Cancel(session, sequence));
  }

  @Override
  public void ended(NodeId to, long sequence, Answer answer) {
    endSpan(to, sequence, Tracer.describe(answer));
    if (idle != null) {
      idle.attemptEnded(upstreams.host(to), answer);
    }
  }

  private void endSpan(NodeId to, long sequence, String error) {
    OpenSpan span = spans.isEmpty() ? null : spans.remove(new AttemptId(to, sequence));
    if (span != null) {
      tracer.end(span.trace(), span.id(), error);
    }
  }
}
