package dev.faultline.protocols.business;

import dev.faultline.history.Outcome;
import dev.faultline.node.Context;
import dev.faultline.protocols.client.FailoverRetryLoop;
import dev.faultline.protocols.orders.OrdersOperation;
import dev.faultline.protocols.orders.OrdersResult;
import dev.faultline.protocols.replicated.Session;
import dev.faultline.protocols.transactions.commitment.RequestFact.Answered;
import dev.faultline.values.NodeId;
import dev.faultline.workload.Client;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A client that retries each order until it gets the result. It cannot tell a lost request from a
 * lost response, so no outcome is {@link Outcome.Failed}.
 *
 * @param <M> the protocol's messages
 * @deprecated Use {@link OrderClientFactory} instead.
 */
@Deprecated
public final class OrdersClient<M> implements Client<M, OrdersOperation, OrdersResult> {
  private final Context<M> context;
  private final OrdersWire<M> wire;
  private final FailoverRetryLoop<M> asking;

  private long life;
  private long number;
  private @Nullable Consumer<Outcome<OrdersResult>> open;

  public OrdersClient(Context<M> context, NodeId server, OrdersWire<M> wire, Duration patience) {
    this.context = context;
    this.wire = wire;
    this.asking = new FailoverRetryLoop<>(context, List.of(server), patience);
  }

  @Override
  public void start() {
    life = context.random().nextLong();
  }

  @Override
  public void invoke(OrdersOperation operation, Consumer<Outcome<OrdersResult>> done) {
    number++;
    open = done;
    asking.ask(wire.request(new OrdersWire.Request(life, number, operation)));
  }

  @Override
  public void receive(NodeId from, M message) {
    wire.answer(message).ifPresent(answer -> receive(from, answer));
  }

  private void receive(NodeId from, OrdersWire.Answer answer) {
    asking.heard(from);
    Consumer<Outcome<OrdersResult>> done = open;
    if (done != null && answer.life() == life && answer.number() == number) {
      asking.answered(from);
      open = null;
      context.report(
          new Answered(
              new Session(context.self(), life),
              number,
              answer.result() instanceof OrdersResult.Completed));
      done.accept(new Outcome.Ok<>(answer.result()));
    }
  }

  private record View(long operations, boolean waiting) {}

  @Override
  public Record view() {
    return new View(number, open != null);
  }
}
