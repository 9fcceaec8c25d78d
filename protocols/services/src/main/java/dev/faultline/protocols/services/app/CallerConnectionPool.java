package dev.faultline.protocols.services.app;

import dev.faultline.node.ContainerRuntime;
import dev.faultline.node.Context;
import dev.faultline.protocols.balancer.Answer;
import dev.faultline.protocols.client.TimerQueue;
import dev.faultline.protocols.services.KubernetesSafetyRules;
import dev.faultline.protocols.services.LostCallFact;
import dev.faultline.protocols.services.TrafficFact;
import dev.faultline.protocols.services.callgraph.Telemetry;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.SequencedSet;
import org.jspecify.annotations.Nullable;

/** An application's pool for one edge: a call holds a connection or waits for one. */
final class CallerConnectionPool {

  private final Context<?> context;
  private final int size;
  private final CallSender sender;
  private final Tracer tracer;
  private final KubernetesSafetyRules rules;

  /** The calls that wait for a connection, in order. */
  private final SequencedSet<OutboundCall> waiting = new LinkedHashSet<>();

  private final TimerQueue<OutboundCall> waitTimeouts;

  // The ends of the list of the oldest call that has not ended, and all later calls.
  private @Nullable OutboundCall oldest;
  private @Nullable OutboundCall newest;

  private int connectionsInUse;
  private boolean isServingWaiters;

  CallerConnectionPool(
      Context<?> context, int size, CallSender sender, Tracer tracer, KubernetesSafetyRules rules) {
    this.context = context;
    this.size = size;
    this.sender = sender;
    this.tracer = tracer;
    this.rules = rules;
    this.waitTimeouts = new TimerQueue<>(context, "connection wait", this::stopWaiting);
  }

  void call(OutboundCall call) {
    if (newest == null) {
      oldest = call;
    } else {
      newest.next = call;
    }
    newest = call;
    if (waiting.isEmpty() && hasFreeConnection()) {
      begin(call);
    } else {
      waiting.add(call);
      waitTimeouts.set(call, Duration.ofNanos(call.deadlineNanos - call.startNanos));
    }
  }

  private boolean hasFreeConnection() {
    return connectionsInUse < size;
  }

  private void begin(OutboundCall call) {
    connectionsInUse++;
    long left = call.deadlineNanos - context.nanoTime();
    sender.exchange(call, left, answer -> release(call, answer)).begin();
  }

  private void release(OutboundCall call, Answer answer) {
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
      OutboundCall next = waiting.removeFirst();
      waitTimeouts.cancel(next);
      begin(next);
    }
    isServingWaiters = false;
  }

  private void stopWaiting(OutboundCall call) {
    waiting.remove(call);
    end(call, Answer.NONE);
  }

  private void end(OutboundCall call, Answer answer) {
    if (!rules.endsCall(answer)) {
      return;
    }
    trackOldestOpen(call, answer);
    long latency = ContainerRuntime.virtualNanos(context) - call.virtualStartNanos;
    context.report(
        new Telemetry.CallEnded(call.graphEdge, answer == Answer.SERVED, call.attempts, latency));
    if (answer != Answer.SERVED && call.hasReachedDefaultTimeout(context.nanoTime())) {
      context.report(new LostCallFact.DefaultTimeoutReached(call.graphEdge));
    }
    if (call.attempts == 0) {
      tracer.end(call.request.trace(), call.startSpan(tracer), answer);
    }
    call.done.accept(answer);
  }

  /**
   * The timers that were due when a served call started have run, even if the process was paused.
   */
  private void trackOldestOpen(OutboundCall ended, Answer answer) {
    ended.hasEnded = true;
    while (oldest != null && oldest.hasEnded) {
      OutboundCall next = oldest.next;
      oldest.next = null; // Otherwise one call in the old generation keeps all later ones alive.
      oldest = next;
    }
    if (oldest == null) {
      newest = null;
    } else if (answer == Answer.SERVED && oldest.deadlineNanos < ended.startNanos) {
      context.report(
          new TrafficFact.CallOverdue(oldest.graphEdge, ended.startNanos - oldest.deadlineNanos));
    }
  }
}
