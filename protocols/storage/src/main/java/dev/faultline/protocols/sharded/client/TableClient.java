package dev.faultline.protocols.sharded.client;

import dev.faultline.history.Outcome;
import dev.faultline.node.ConnectionListener;
import dev.faultline.node.Context;
import dev.faultline.protocols.client.TimerQueue;
import dev.faultline.protocols.sharded.ShardMessage;
import dev.faultline.protocols.sharded.ShardMessage.Response;
import dev.faultline.protocols.sharded.ShardMessage.Routes;
import dev.faultline.protocols.sharded.client.ClientFact.QueryAnswered;
import dev.faultline.protocols.sharded.client.ClientFact.ReadStarted;
import dev.faultline.protocols.sharded.config.ShardedConfig;
import dev.faultline.protocols.sharded.placement.InitialRoutes;
import dev.faultline.protocols.sharded.table.TableOperation;
import dev.faultline.protocols.sharded.table.TableOperation.Point;
import dev.faultline.protocols.sharded.table.TableOperation.Write;
import dev.faultline.protocols.sharded.table.TableResult;
import dev.faultline.protocols.sharded.table.TableResult.Cells;
import dev.faultline.protocols.sharded.table.TableResult.Partial;
import dev.faultline.servicelevel.OperationLabels;
import dev.faultline.values.NodeId;
import dev.faultline.workload.Client;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** The client of the service {@code table}. It can have many operations open. */
public final class TableClient
    implements Client<ShardMessage, TableOperation, TableResult>, ConnectionListener<ShardMessage> {
  private final Context<ShardMessage> context;
  private final ShardedConfig config;
  private final RequestIdAllocator ids;
  private final ShardRequestSender caller;
  private final TimerQueue<PendingTableOperation> timeouts;
  private final TimerQueue<PendingTableOperation> partialDeadlines;
  private int openOperations;

  /** Creates a client whose cache holds the initial shards, however old they are by now. */
  public TableClient(
      Context<ShardMessage> context,
      ShardedConfig config,
      List<NodeId> directory,
      InitialRoutes initialShards) {
    this.context = context;
    this.config = config;
    this.ids = new RequestIdAllocator(context);
    this.caller =
        new ShardRequestSender(context, config, directory, initialShards, ids, this::onAnswer);
    this.timeouts = new TimerQueue<>(context, "operation timeout", this::close);
    this.partialDeadlines = new TimerQueue<>(context, "partial answer", this::onPartialDeadline);
  }

  @Override
  public void refused(NodeId peer, ShardMessage message) {
    if (message instanceof ShardMessage.Request request) {
      caller.onRefused(peer, request);
    }
  }

  @Override
  public void disconnected(NodeId peer) {
    caller.onDisconnected(peer);
  }

  @Override
  public void start() {}

  @Override
  public void invoke(TableOperation operation, Consumer<Outcome<TableResult>> done) {
    open(operation, new OperationLabels(), done);
  }

  @Override
  public void invoke(
      TableOperation operation, long timeoutNanos, Consumer<Outcome<TableResult>> done) {
    invoke(operation, timeoutNanos, new OperationLabels(), done);
  }

  @Override
  public void invoke(
      TableOperation operation,
      long timeoutNanos,
      OperationLabels labels,
      Consumer<Outcome<TableResult>> done) {
    timeouts.set(open(operation, labels, done), Duration.ofNanos(timeoutNanos));
  }

  private PendingTableOperation open(
      TableOperation operation, OperationLabels labels, Consumer<Outcome<TableResult>> done) {
    boolean writes = operation instanceof Write;
    boolean isQuery = !(operation instanceof Point);
    PendingTableOperation open =
        new PendingTableOperation(
            config, writes ? Optional.of(ids.forWrite()) : Optional.empty(), labels, done);
    openOperations++;
    caller.scatter(operation, open);
    if (!writes) {
      context.report(new ReadStarted(open.calls.size(), isQuery));
    }
    if (isQuery) {
      config.partialAfter().ifPresent(time -> partialDeadlines.set(open, time));
    }
    return open;
  }

  @Override
  public void receive(NodeId from, ShardMessage message) {
    if (message instanceof Response response) {
      caller.receive(from, response);
    } else if (message instanceof Routes routes) {
      caller.learn(routes.shards());
    }
  }

  private void onAnswer(ShardRequestAttempts call, TableResult result) {
    if (result instanceof Cells cells) {
      call.parent.gather(call.part.interval(), cells);
      finishIfReady(call.parent);
    } else {
      finish(call.parent, result);
    }
  }

  private void onPartialDeadline(PendingTableOperation query) {
    query.acceptPartial();
    finishIfReady(query);
  }

  private void finishIfReady(PendingTableOperation query) {
    query
        .result()
        .ifPresent(result -> {
          context.report(new QueryAnswered(result instanceof Partial));
          finish(query, result);
        });
  }

  private void finish(PendingTableOperation open, TableResult result) {
    close(open);
    open.labels.clearError();
    open.done.accept(new Outcome.Ok<>(result));
  }

  private void close(PendingTableOperation open) {
    openOperations--;
    while (!open.calls.isEmpty()) {
      caller.close(open.calls.getFirst());
    }
    timeouts.cancel(open);
    partialDeadlines.cancel(open);
    open.writeId.ifPresent(ids::release);
  }

  private record View(int openOperations) {}

  @Override
  public Record view() {
    return new View(openOperations);
  }
}
