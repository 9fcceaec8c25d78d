package dev.faultline.protocols.saga;

import dev.faultline.network.Envelope;
import dev.faultline.protocols.business.OrderClientFactory;
import dev.faultline.protocols.orders.OrdersOperation;
import dev.faultline.protocols.orders.OrdersOperation.Order;
import dev.faultline.protocols.orders.OrdersResult;
import dev.faultline.protocols.transactions.commitment.Txid;

public sealed interface SagaMessage {
  /**
   * A client's request; {@code life} is a random id of the client's incarnation, and retries reuse
   * {@code number}.
   */
  record Submit(long life, long number, OrdersOperation operation) implements SagaMessage {}

  record Answer(long life, long number, OrdersResult result)
      implements SagaMessage, OrderClientFactory.OrderReply {}

  /** A request from the orchestrator to a service. */
  sealed interface Request extends SagaMessage {
    Txid id();

    /** Returns the low-water mark: all earlier orders have ended. */
    Txid oldest();
  }

  /** Asks a service to execute a step. */
  record Do(Txid id, Txid oldest, Order order, String step) implements Request {}

  /**
   * A further attempt at a step without an idempotency key. A plain {@link Do} is attempt 0. A
   * request that replaces one that did not start the step keeps its number.
   */
  record Reattempt(Do content, int attempt) implements Request, Envelope {
    @Override
    public Txid id() {
      return content.id();
    }

    @Override
    public Txid oldest() {
      return content.oldest();
    }
  }

  /**
   * Checks on a step that has no response yet, like the keep-alive of an open connection. The
   * service replies only if it is not working on the step.
   */
  record Probe(Txid id, Txid oldest, Order order, String step, int attempt) implements Request {}

  /** Asks a service to refuse a step that has timed out, unless it has been executed. */
  record Refuse(Txid id, Txid oldest, Order order, String step) implements Request {}

  /**
   * Asks a service to compensate a step, whether or not it was executed.
   *
   * @param mended whether the order was resumed, so that the compensation no longer fails
   */
  record Undo(Txid id, Txid oldest, Order order, String step, boolean mended) implements Request {}

  /** Tells a service that the order completed and will never be compensated. */
  record Settle(Txid id, Txid oldest) implements Request {}

  sealed interface Reply extends SagaMessage {
    Txid id();
  }

  record Done(Txid id, String step) implements Reply {}

  /**
   * An attempt at a step ended in an error, or its request or response is lost or late.
   *
   * @param responded whether the service has sent a response; if not, the step has not started
   */
  record AttemptFailed(Txid id, String step, int attempt, boolean responded) implements Reply {}

  /** The step was refused and will never be executed. */
  record Refused(Txid id, String step) implements Reply {}

  /** The step has been compensated, or will never be executed. */
  record Undone(Txid id, String step) implements Reply {}

  record Stuck(Txid id, String step) implements Reply {}

  record Settled(Txid id) implements Reply {}
}
