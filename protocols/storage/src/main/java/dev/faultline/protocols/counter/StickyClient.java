package dev.faultline.protocols.counter;

import static java.util.Objects.requireNonNull;

import dev.faultline.history.Outcome;
import dev.faultline.node.Context;
import dev.faultline.node.Timer;
import dev.faultline.protocols.client.KnownServers;
import dev.faultline.protocols.counter.CounterMessage.CounterAnswer;
import dev.faultline.protocols.counter.CounterMessage.CounterRequest;
import dev.faultline.protocols.replicated.Session;
import dev.faultline.values.NodeId;
import dev.faultline.workload.Client;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Asks servers that share no log. Only the server that got a change first can tell that it comes
 * again; another would count it twice. So a change stays with its server, and where that is silent
 * and there are others, its outcome is unknown and the next one goes elsewhere.
 */
final class StickyClient implements Client<CounterMessage, CounterCommand, CounterValue> {
  private static final int ATTEMPTS = 3;

  private final Context<CounterMessage> context;
  private final KnownServers servers;
  private final Duration patience;
  private final Timer retry;
  private Session session;
  private NodeId server;
  private long number;
  private int attempts;
  private @Nullable CounterRequest open;
  private Consumer<Outcome<CounterValue>> done = outcome -> {};

  StickyClient(Context<CounterMessage> context, List<NodeId> servers, Duration patience) {
    this.context = context;
    this.servers = new KnownServers(servers);
    this.patience = patience;
    this.retry = context.timer("retry", this::retry);
    this.session = new Session(context.self(), 0);
    this.server = servers.getFirst();
  }

  @Override
  public void start() {
    session = new Session(context.self(), context.random().nextLong());
    server = servers.any(context.random());
  }

  @Override
  public void invoke(CounterCommand command, Consumer<Outcome<CounterValue>> whenDone) {
    done = whenDone;
    attempts = 0;
    server = servers.first(server);
    ask(new CounterRequest(session, ++number, command));
  }

  private void ask(CounterRequest request) {
    open = request;
    attempts++;
    context.send(server, request);
    retry.restart(patience);
  }

  private void retry() {
    CounterRequest request = requireNonNull(open);
    if (request.command() instanceof CounterCommand.Load) {
      servers.wasSilent(server);
      server = servers.next();
      ask(request);
    } else if (attempts < ATTEMPTS || servers.count() == 1) {
      ask(request);
    } else {
      servers.wasSilent(server);
      finish(new Outcome.Unknown<>());
    }
  }

  @Override
  public void receive(NodeId from, CounterMessage message) {
    servers.heard(from);
    if (open != null
        && message instanceof CounterAnswer answer
        && answer.number() == number
        && answer.session().equals(session)) {
      server = from;
      finish(new Outcome.Ok<>(new CounterValue(answer.value())));
    }
  }

  private void finish(Outcome<CounterValue> outcome) {
    open = null;
    retry.cancel();
    done.accept(outcome);
  }

  private record View(long number, boolean waiting, NodeId server) {}

  @Override
  public Record view() {
    return new View(number, open != null, server);
  }
}
