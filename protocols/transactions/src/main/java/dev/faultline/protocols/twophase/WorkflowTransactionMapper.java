package dev.faultline.protocols.twophase;

import dev.faultline.protocols.business.Amount;
import dev.faultline.protocols.business.Plan;
import dev.faultline.protocols.business.ServicePlacement;
import dev.faultline.protocols.business.Step;
import dev.faultline.protocols.business.WorkflowDefinition;
import dev.faultline.protocols.orders.OrdersOperation;
import dev.faultline.protocols.orders.OrdersOperation.Order;
import dev.faultline.protocols.orders.OrdersResult;
import dev.faultline.protocols.transactions.Item;
import dev.faultline.protocols.transactions.OrderTransactionMapper;
import dev.faultline.protocols.transactions.Seen;
import dev.faultline.protocols.transactions.TransactionMapper;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A scenario's own steps, which two-phase commit runs as one transaction for each order.
 *
 * @param stepTimeout the timeout of a step without {@code within}
 * @param transactionTimeout how long a participant keeps a transaction that is not prepared
 */
public record WorkflowTransactionMapper(
    WorkflowDefinition business,
    Plan plan,
    ServicePlacement places,
    Duration stepTimeout,
    Duration transactionTimeout)
    implements TransactionMapper<OrdersOperation, OrdersResult> {
  private static final OrderTransactionMapper BUILT_IN = new OrderTransactionMapper();

  /**
   * Returns the workflow of a configuration; empty if it uses the built-in shop.
   *
   * @throws IllegalArgumentException if two-phase commit cannot run the steps
   */
  public static Optional<WorkflowTransactionMapper> of(
      TwoPhaseConfig config, List<NodeId> participants) {
    return config
        .business()
        .map(business -> {
          business.requirePossible("coordinators");
          business.requirePossible("participants");
          Plan plan = Plan.inTransaction(business.steps(), business.services());
          Duration step = config.effectiveStepTimeout();
          Duration transaction =
              plan.steps().stream()
                  .map(each -> plan.limit(each, step))
                  .reduce(config.timeout(), Duration::plus);
          return new WorkflowTransactionMapper(
              business,
              plan,
              new ServicePlacement(business.services(), participants),
              step,
              transaction);
        });
  }

  /** Returns whether a transaction, or a part of one, consists of steps. */
  static boolean isMadeOfSteps(List<Item> items) {
    return !items.isEmpty() && items.getFirst() instanceof Item.Take;
  }

  @Override
  public List<Item> items(OrdersOperation operation) {
    return operation instanceof Order order
        ? plan.steps().stream().map(step -> item(step, order)).toList()
        : BUILT_IN.items(operation);
  }

  private Item item(Step step, Order order) {
    long amount = step.take().map(Amount::count).orElse(0L);
    return new Item.Take(
        step.shelf(order).orElse(step.name()), step.name(), amount, business.initialBalance());
  }

  @Override
  public OrdersResult result(OrdersOperation operation, Optional<List<Seen>> seen) {
    return BUILT_IN.result(operation, seen);
  }

  @Override
  public OrdersResult failure(OrdersOperation operation, String step, boolean timedOut) {
    return timedOut ? new OrdersResult.TimedOut(step) : new OrdersResult.Refused(step);
  }

  NodeId serverOf(String step) {
    return places.of(plan.step(step).at());
  }

  /** Splits an order's steps by the servers of their services. */
  SortedMap<NodeId, List<Item>> split(List<Item> steps) {
    SortedMap<NodeId, List<Item>> parts = new TreeMap<>();
    for (Item item : steps) {
      parts.computeIfAbsent(serverOf(stepOf(item)), server -> new ArrayList<>()).add(item);
    }
    return parts;
  }

  static String stepOf(Item item) {
    return ((Item.Take) item).step();
  }
}
