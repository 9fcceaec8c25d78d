package dev.faultline.protocols.transactions.commitment;

import dev.faultline.history.Outcome;
import dev.faultline.node.Context;
import dev.faultline.protocols.client.FailoverRetryLoop;
import dev.faultline.protocols.client.NodeSetSubjects;
import dev.faultline.protocols.orders.OrdersService;
import dev.faultline.protocols.replicated.Session;
import dev.faultline.protocols.transactions.TransactionMapper;
import dev.faultline.protocols.transactions.commitment.RequestFact.Answered;
import dev.faultline.protocols.transactions.commitment.TransactionReply.AskElsewhere;
import dev.faultline.protocols.transactions.commitment.TransactionReply.Busy;
import dev.faultline.protocols.transactions.commitment.TransactionReply.Done;
import dev.faultline.protocols.transactions.commitment.TransactionWire.Request;
import dev.faultline.servicelevel.OperationLabels;
import dev.faultline.values.DurationRange;
import dev.faultline.values.NodeId;
import dev.faultline.workload.Client;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A client that retries a transaction, failing over between coordinators, until it gets the result.
 * It cannot tell a lost request from a lost response, so no outcome is {@link Outcome.Failed}.
 *
 * @param <M> the protocol's messages
 * @param <O> the operations of a service
 * @param <R> their results
 */
public final class TransactionClient<M, O, R> implements Client<M, O, R> {
  private final Context<M> context;
  private final FailoverRetryLoop<M> retryLoop;
  private final TransactionWire<M> wire;
  private final Patience timeouts;
  private final TransactionMapper<O, R> translation;

  private final NodeSetSubjects participantSets = new NodeSetSubjects("participant set");
  private @Nullable Shards shards;
  private OperationLabels labels = new OperationLabels();
  private long incarnation;
  private long number;
  private @Nullable Open<O, R> open;

  private record Open<O, R>(O operation, Request request, Consumer<Outcome<R>> done) {}

  /**
   * A client's timeouts.
   *
   * @param silence how long it waits for a response before it retries; above 0
   * @param backOff how long it waits after an abort, or after a server that is not the coordinator
   */
  public record Patience(Duration silence, DurationRange backOff) {}

  /**
   * @param coordinators the possible coordinators, at least one; the first is tried first
   */
  public TransactionClient(
      Context<M> context,
      List<NodeId> coordinators,
      TransactionWire<M> wire,
      Patience timeouts,
      TransactionMapper<O, R> translation) {
    this.context = context;
    this.retryLoop = new FailoverRetryLoop<>(context, coordinators, timeouts.silence());
    this.wire = wire;
    this.timeouts = timeouts;
    this.translation = translation;
  }

  /**
   * Makes the set of participants that hold its keys the subject of each transaction. An order has
   * none, because it needs every service.
   */
  public TransactionClient<M, O, R> withParticipants(String service, Shards keys) {
    shards = service.equals(OrdersService.NAME) ? null : keys;
    return this;
  }

  @Override
  public void start() {
    incarnation = context.random().nextLong();
  }

  @Override
  public void invoke(O operation, Consumer<Outcome<R>> done) {
    invoke(operation, Long.MAX_VALUE, new OperationLabels(), done);
  }

  @Override
  public void invoke(
      O operation, long timeoutNanos, OperationLabels next, Consumer<Outcome<R>> done) {
    labels = next;
    number++;
    context.report(new RequestStarted(new Session(context.self(), incarnation), number));
    Request request =
        new Request(incarnation, number, Optional.empty(), translation.items(operation));
    if (shards != null && !request.items().isEmpty()) {
      labels.subject(participantSets.of(shards.holdersOf(request.items())));
    }
    open = new Open<>(operation, request, done);
    retryLoop.ask(wire.request(request), labels);
  }

  @Override
  public void receive(NodeId from, M message) {
    wire.reply(message)
        .ifPresent(reply -> {
          retryLoop.heard(from);
          if (open != null && reply.life() == incarnation && reply.number() == number) {
            receive(open, from, reply);
          }
        });
  }

  private void receive(Open<O, R> current, NodeId from, TransactionReply reply) {
    switch (reply) {
      case Done done ->
          complete(
              current,
              from,
              done.seen().isPresent(),
              translation.result(current.operation(), done.seen()));
      case TransactionReply.Failed failed ->
          complete(
              current,
              from,
              /* tookEffect= */ false,
              translation.failure(current.operation(), failed.step(), failed.timedOut()));
      case Busy busy -> {
        labels.error("Aborted");
        Request again = current.request().withAgeIfAbsent(busy.age());
        open = new Open<>(current.operation(), again, current.done());
        retryLoop.askAgain(from, wire.request(again), backOff());
      }
      case AskElsewhere refusal -> {
        labels.error("NotCoordinator");
        retryLoop.askElsewhere(from, backOff());
      }
    }
  }

  private void complete(Open<O, R> current, NodeId from, boolean tookEffect, R result) {
    retryLoop.answered(from);
    labels.clearError();
    open = null;
    context.report(new Answered(new Session(context.self(), incarnation), number, tookEffect));
    current.done().accept(new Outcome.Ok<>(result));
  }

  private Duration backOff() {
    return Duration.ofNanos(timeouts.backOff().draw(context.random().nextLong()));
  }

  private record View(long operations, boolean waiting) {}

  @Override
  public Record view() {
    return new View(number, open != null);
  }
}
