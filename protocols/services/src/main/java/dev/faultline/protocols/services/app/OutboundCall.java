package dev.faultline.protocols.services.app;

import dev.faultline.node.ContainerRuntime;
import dev.faultline.node.Context;
import dev.faultline.protocols.balancer.Answer;
import dev.faultline.protocols.services.callgraph.Span;
import dev.faultline.protocols.services.config.CallEdgeSettings;
import dev.faultline.protocols.services.plan.ResolvedCall;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** One call of a process, with all its attempts. */
final class OutboundCall {
  final ResolvedCall plan;
  final RequestContext request;
  final long startNanos;
  final long virtualStartNanos;
  final long deadlineNanos;
  final Consumer<Answer> done;
  int attempts;

  /** The edge of the call graph that served it, or else that of its latest attempt. */
  int graphEdge;

  boolean hasEnded;

  /** The next call in the list of its {@link CallerConnectionPool}. */
  @Nullable OutboundCall next;

  OutboundCall(
      ResolvedCall plan,
      int graphEdge,
      RequestContext request,
      Context<?> caller,
      Consumer<Answer> done) {
    this.plan = plan;
    this.graphEdge = graphEdge;
    this.request = request;
    this.startNanos = caller.nanoTime();
    this.virtualStartNanos = ContainerRuntime.virtualNanos(caller);
    this.deadlineNanos =
        startNanos + Math.max(0, request.timeoutNanos(startNanos, plan.timeoutNanos()));
    this.done = done;
  }

  /** Returns whether the default timeout has passed, and not the deadline of its request. */
  boolean hasReachedDefaultTimeout(long now) {
    return now >= deadlineNanos
        && deadlineNanos < request.deadlineNanos()
        && plan.timeoutNanos() == CallEdgeSettings.DEFAULT.timeout().toNanos();
  }

  long startSpan(Tracer tracer) {
    return tracer.start(request.trace(), request.span(), Span.Kind.CLIENT, plan.name());
  }
}
