package dev.faultline.protocols.balancer;

import dev.faultline.history.Outcome;
import dev.faultline.node.ConnectionListener;
import dev.faultline.node.Context;
import dev.faultline.protocols.balancer.RequestsService.Background;
import dev.faultline.protocols.balancer.RequestsService.Critical;
import dev.faultline.protocols.balancer.RequestsService.Lookup;
import dev.faultline.protocols.balancer.RequestsService.Operation;
import dev.faultline.protocols.balancer.RequestsService.Request;
import dev.faultline.protocols.balancer.RequestsService.Served;
import dev.faultline.protocols.balancer.calls.CallSettings;
import dev.faultline.random.Distribution;
import dev.faultline.servicelevel.FailureReason;
import dev.faultline.servicelevel.OperationLabels;
import dev.faultline.values.Hash;
import dev.faultline.values.NodeId;
import dev.faultline.workload.Client;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Sends requests to a balancer or straight to a server. */
public final class LoadBalancerClient
    implements Client<BalancerMessage, Operation, Served>, ConnectionListener<BalancerMessage> {
  private static final Outcome<Served> SERVED = new Outcome.Ok<>(new Served());

  private final Context<BalancerMessage> context;
  private final NodeId self;
  private final BalancerAttemptTransport transport;
  private final RetryingCaller<RequestPayload> caller;
  private final Sizes sizes;

  /** Whether {@link Answer#REFUSED} can also stand for a connect timeout, on either hop. */
  private final boolean hasConnectTimeout;

  private long requests;

  public LoadBalancerClient(Context<BalancerMessage> context, Route route) {
    this.context = context;
    this.self = context.self();
    this.sizes = route.config().bytes().orElse(Sizes.NONE);
    CallSettings calls = route.config().clientCalls();
    this.hasConnectTimeout =
        calls.connectTimeout().isPresent()
            || route.config().balancerCalls().connectTimeout().isPresent();
    this.transport = new BalancerAttemptTransport(context, route, calls);
    this.caller = new RetryingCaller<>(context, transport.sender(), calls);
  }

  @Override
  public void start() {
    transport.start();
  }

  @Override
  public void invoke(Operation request, Consumer<Outcome<Served>> done) {
    invoke(request, Distribution.MAX_NANOS, done);
  }

  @Override
  public void invoke(Operation request, long timeoutNanos, Consumer<Outcome<Served>> done) {
    invoke(request, timeoutNanos, new OperationLabels(), done);
  }

  @Override
  public void invoke(
      Operation request,
      long timeoutNanos,
      OperationLabels labels,
      Consumer<Outcome<Served>> done) {
    RequestPayload demand = demand(request);
    long began = context.nanoTime();
    caller
        .exchange(demand, 0, timeoutNanos, answer -> end(answer, demand, began, labels, done))
        .begin();
  }

  private RequestPayload demand(Operation operation) {
    RequestId id = new RequestId(self, transport.session(), ++requests);
    long key = operation instanceof Lookup lookup ? Hash.of(lookup.key()) : self.key();
    Priority priority =
        switch (operation) {
          case Request request -> Priority.NORMAL;
          case Lookup lookup -> Priority.NORMAL;
          case Critical critical -> Priority.CRITICAL;
          case Background background -> Priority.BACKGROUND;
        };
    return new RequestPayload(id, operation.work().toNanos(), key, priority, sizes);
  }

  private void end(
      Answer answer,
      RequestPayload demand,
      long began,
      OperationLabels labels,
      Consumer<Outcome<Served>> done) {
    String error = errorName(answer);
    if (error != null) {
      labels.error(error);
    }
    Outcome<Served> outcome = outcome(answer);
    if (outcome instanceof Outcome.Failed) {
      context.report(new RequestFailed(demand.request(), context.nanoTime() - began));
    }
    if (outcome != null) {
      done.accept(outcome);
    }
  }

  private @Nullable Outcome<Served> outcome(Answer answer) {
    return switch (answer) {
      case SERVED -> SERVED;
      case QUEUE_FULL -> new Outcome.Failed<>("the server's queue was full");
      case ERROR -> new Outcome.Failed<>("the server answered with an error");
      case BREAKER_OPEN -> new Outcome.Failed<>("a circuit breaker was open");
      case NO_HOST -> new Outcome.Failed<>("no server was healthy");
      case REFUSED, UNAVAILABLE ->
          new Outcome.Failed<>(
              hasConnectTimeout
                  ? "the connection was refused or timed out"
                  : "the connection was refused");
      case GAVE_UP, RESET -> new Outcome.Unknown<>();
      case NONE -> null; // the workload times out by itself, on a clock without drift
    };
  }

  private @Nullable String errorName(Answer answer) {
    return switch (answer) {
      case SERVED, NONE -> null;
      case QUEUE_FULL -> "queue full";
      case ERROR -> "server error";
      case BREAKER_OPEN -> "circuit breaker open";
      case NO_HOST -> "no healthy server";
      case REFUSED, UNAVAILABLE -> hasConnectTimeout ? "connect failure" : "connection refused";
      case RESET -> FailureReason.CONNECTION_RESET;
      case GAVE_UP -> "attempt timeout";
    };
  }

  @Override
  public void receive(NodeId from, BalancerMessage message) {
    transport.receive(from, message);
  }

  @Override
  public void refused(NodeId peer, BalancerMessage message) {
    transport.refused(peer, message);
  }

  @Override
  public void disconnected(NodeId peer) {
    transport.disconnected(peer);
  }

  @Override
  public Record view() {
    return transport.view();
  }
}
