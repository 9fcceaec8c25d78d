package dev.faultline.protocols.counter;

import dev.faultline.node.Context;
import dev.faultline.protocols.counter.CounterCommand.Load;
import dev.faultline.protocols.counter.CounterFact.CounterIs;
import dev.faultline.protocols.counter.CounterFact.CountersEmpty;
import dev.faultline.protocols.counter.CounterMessage.CounterAnswer;
import dev.faultline.protocols.counter.CounterMessage.CounterRequest;
import dev.faultline.protocols.kit.DurableServer;
import dev.faultline.protocols.kit.ReplyCache;
import dev.faultline.protocols.kit.RequestId;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A counter server with its own write-ahead log. A change becomes visible only when it is durable,
 * and a reply cache deduplicates retries.
 */
abstract class DurableCounterServer
    extends DurableServer<CounterMessage, DurableCounterServer.Change> {
  private final ReplyCache<Long> replies = new ReplyCache<>();

  /** A log record. In a snapshot it has either a request (a cached reply) or a command. */
  record Change(Optional<RequestId> request, Optional<CounterCommand> command, long value) {}

  DurableCounterServer(Context<CounterMessage> context, int compactEvery) {
    super(context, compactEvery);
  }

  abstract long valueOf(String counter);

  /** Returns the names of all counters, in the order of their first change. */
  abstract Set<String> counters();

  /** Handles a request that is not a duplicate, by calling {@link #change} now or later. */
  abstract void onNewRequest(CounterRequest request);

  /** Applies a durable command; {@code value} is the result that {@link #change} computed. */
  abstract void update(CounterCommand command, long value);

  /** Returns commands that rebuild this server's own changes of a counter. */
  abstract List<CounterCommand> commandsFor(String counter);

  /** Runs once the recovered state is durable. */
  void ready() {}

  @Override
  protected final void apply(Change change) {
    change.request().ifPresent(id -> replies.complete(id, change.value()));
    change.command().ifPresent(command -> update(command, change.value()));
  }

  @Override
  protected final List<Change> snapshot() {
    List<Change> changes =
        replies.snapshot((id, value) -> new Change(Optional.of(id), Optional.empty(), value));
    for (String counter : counters()) {
      for (CounterCommand command : commandsFor(counter)) {
        changes.add(new Change(Optional.empty(), Optional.of(command), valueOf(counter)));
      }
    }
    return changes;
  }

  @Override
  protected final void starting() {
    context.report(new CountersEmpty());
  }

  @Override
  protected final void recovered() {
    counters().forEach(this::reportValue);
    log.whenDurable(this::ready);
  }

  @Override
  protected void handle(NodeId from, CounterMessage message) {
    if (message instanceof CounterRequest request) {
      RequestId id = new RequestId(request.session(), request.number());
      if (request.command() instanceof Load(String counter)) {
        log.whenDurable(() -> respond(id, valueOf(counter)));
      } else if (replies.begin(id)) {
        onNewRequest(request);
      } else {
        replies.reply(id).ifPresent(value -> log.whenDurable(() -> respond(id, value)));
      }
    }
  }

  /** Reads the counter, writes its new value, and answers once that is durable. */
  final void change(CounterRequest request, Runnable then) {
    RequestId id = new RequestId(request.session(), request.number());
    String counter = request.command().counter();
    long value = request.command().after(valueOf(counter));
    log.commit(
        new Change(Optional.of(id), Optional.of(request.command()), value),
        () -> {
          reportValue(counter);
          respond(id, valueOf(counter));
          then.run();
        });
  }

  final void reportValue(String counter) {
    context.report(new CounterIs(counter, valueOf(counter)));
  }

  private void respond(RequestId id, long value) {
    context.send(id.session().client(), new CounterAnswer(id.session(), id.number(), value));
  }
}
