package dev.faultline.protocols.discovery;

import static java.util.Objects.requireNonNull;

import dev.faultline.history.Outcome;
import dev.faultline.node.Context;
import dev.faultline.node.Timer;
import dev.faultline.protocols.client.MultiStepClient;
import dev.faultline.protocols.client.MultiStepOperation;
import dev.faultline.protocols.coordination.Connection;
import dev.faultline.protocols.coordination.CoordinationMessage;
import dev.faultline.protocols.coordination.Ensemble;
import dev.faultline.protocols.discovery.DiscoveryFact.Resolved;
import dev.faultline.protocols.discovery.DiscoveryMessage.CallInstance;
import dev.faultline.protocols.discovery.DiscoveryMessage.InstanceAnswer;
import dev.faultline.protocols.discovery.DiscoveryMessage.OfService;
import dev.faultline.protocols.discovery.EndpointsService.Call;
import dev.faultline.protocols.discovery.EndpointsService.Endpoints;
import dev.faultline.protocols.discovery.EndpointsService.Operation;
import dev.faultline.protocols.discovery.EndpointsService.Resolve;
import dev.faultline.servicelevel.OperationLabels;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A client of the service {@code endpoints}. It never retries a call, so that every call to a dead
 * instance shows in the results.
 */
final class DiscoveryClient extends MultiStepClient<DiscoveryMessage, Operation, Endpoints> {
  private final Context<DiscoveryMessage> context;
  private final Connection connection;
  private final CachingEndpointResolver resolver;
  private final boolean caches;
  private final Duration callTimeout;
  private final Timer callTimer;
  private long calls;
  private OperationLabels labels = new OperationLabels();

  /** The operation that is waiting for the response of an instance. */
  private @Nullable MultiStepOperation<Endpoints> pendingCall;

  DiscoveryClient(Context<DiscoveryMessage> context, Ensemble ensemble, DiscoveryConfig config) {
    super(context);
    this.context = context;
    connection = ensemble.connect(context.embed(OfService::new));
    resolver = new CachingEndpointResolver(context, connection, ensemble.rules(), config);
    caches = config.caches();
    callTimeout = config.callTimeout();
    callTimer = context.timer("call", () -> endCall(new Outcome.Unknown<>()));
  }

  @Override
  protected void reportErrorsTo(OperationLabels next) {
    labels = next;
    connection.reportErrorsTo(next);
  }

  @Override
  protected void run(Operation operation, MultiStepOperation<Endpoints> running) {
    if (!caches) {
      context.report(new DiscoveryFact.Resolving());
    }
    serve(operation, running, resolver.fresh());
  }

  private void serve(
      Operation operation,
      MultiStepOperation<Endpoints> running,
      Optional<List<NodeId>> endpoints) {
    if (!running.isAwaited()) {
      running.end();
    } else if (endpoints.isEmpty()) {
      resolver.refresh(
          found -> serve(operation, running, caches ? resolver.fresh() : Optional.of(found)));
    } else {
      switch (operation) {
        case Resolve resolve -> {
          context.report(new Resolved(endpoints.get()));
          running.succeed(new Endpoints(endpoints.get()));
        }
        case Call call -> call(endpoints.get(), running);
      }
    }
  }

  private void call(List<NodeId> endpoints, MultiStepOperation<Endpoints> running) {
    pendingCall = running;
    // The call no longer depends on the registry, which the resolver may still be asking.
    labels.clearError();
    connection.reportErrorsTo(new OperationLabels());
    if (endpoints.isEmpty()) {
      endCall(new Outcome.Failed<>("no instance is registered"));
      return;
    }
    NodeId instance = endpoints.get(context.random().nextInt(endpoints.size()));
    context.report(new Resolved(List.of(instance)));
    context.send(instance, new CallInstance(++calls));
    callTimer.restart(callTimeout);
  }

  private void endCall(Outcome<Endpoints> outcome) {
    MultiStepOperation<Endpoints> running = requireNonNull(pendingCall);
    pendingCall = null;
    callTimer.cancel();
    running.answer(outcome);
    running.end();
  }

  @Override
  public void start() {
    connection.start();
    calls = context.random().nextLong();
  }

  @Override
  public void receive(NodeId from, DiscoveryMessage message) {
    switch (message) {
      case OfService(CoordinationMessage content) -> connection.receive(from, content);
      case InstanceAnswer(long number, boolean served) -> {
        if (pendingCall != null && number == calls) {
          endCall(
              served
                  ? new Outcome.Ok<>(new Endpoints(List.of(from)))
                  : new Outcome.Failed<>("the instance failed"));
        }
      }
      case CallInstance call -> {} // for instances
    }
  }

  @Override
  public Record view() {
    return connection.view();
  }
}
