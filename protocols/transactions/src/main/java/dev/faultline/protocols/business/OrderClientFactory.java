package dev.faultline.protocols.business;

import dev.faultline.node.Context;
import dev.faultline.protocols.kit.RequestId;
import dev.faultline.protocols.kit.RpcClient;
import dev.faultline.protocols.orders.OrdersOperation;
import dev.faultline.protocols.orders.OrdersResult;
import dev.faultline.protocols.replicated.Session;
import dev.faultline.protocols.transactions.commitment.RequestFact.Answered;
import dev.faultline.protocols.transactions.commitment.RequestStarted;
import dev.faultline.values.NodeId;
import dev.faultline.workload.Client;
import java.time.Duration;
import java.util.List;

/** Creates the clients of the service {@code orders}, for any protocol's messages. */
public final class OrderClientFactory {
  public interface RequestFactory<M> {
    M create(long life, long number, OrdersOperation operation);
  }

  /** A protocol's reply message. {@code life} identifies the client's incarnation. */
  public interface OrderReply {
    long life();

    long number();

    OrdersResult result();
  }

  private OrderClientFactory() {}

  /** Returns a client that retries each order until it gets the result, and then reports that. */
  public static <M, A extends M> Client<M, OrdersOperation, OrdersResult> client(
      Context<M> context,
      NodeId server,
      Duration timeout,
      RequestFactory<M> request,
      Class<A> reply) {
    RpcClient<M, OrdersOperation, OrdersResult> client =
        new RpcClient<>(
            context,
            List.of(server),
            timeout,
            (id, operation) -> {
              context.report(new RequestStarted(id.session(), id.number()));
              return request.create(id.session().life(), id.number(), operation);
            },
            reply,
            message -> id(context.self(), (OrderReply) message),
            message -> ((OrderReply) message).result());
    return client.onResult((id, result) ->
        context.report(
            new Answered(id.session(), id.number(), result instanceof OrdersResult.Completed)));
  }

  private static RequestId id(NodeId client, OrderReply reply) {
    return new RequestId(new Session(client, reply.life()), reply.number());
  }
}
