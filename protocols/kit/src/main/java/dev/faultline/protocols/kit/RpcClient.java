package dev.faultline.protocols.kit;

import dev.faultline.figures.MetricSubject;
import dev.faultline.history.Outcome;
import dev.faultline.node.Context;
import dev.faultline.protocols.client.FailoverRetryLoop;
import dev.faultline.protocols.replicated.Session;
import dev.faultline.servicelevel.OperationLabels;
import dev.faultline.values.NodeId;
import dev.faultline.values.Require;
import dev.faultline.workload.Client;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * A client that sends each operation as one request and retries it until it gets the reply. By
 * default it fails over: after a timeout it tries the next server, and it stays with the one that
 * replies. It cannot tell a lost request from a lost reply, so no outcome is {@link
 * Outcome.Failed}.
 *
 * <p>Set options directly after construction.
 *
 * @param <M> the protocol's messages
 * @param <O> the operations
 * @param <R> their results
 */
@API(status = API.Status.STABLE)
public final class RpcClient<M, O, R> implements Client<M, O, R> {
  private final Context<M> context;
  private final FailoverRetryLoop<M> retryLoop;
  private final BiFunction<RequestId, O, M> request;
  private final List<BiConsumer<NodeId, M>> handlers = new ArrayList<>();
  private BiConsumer<RequestId, R> listener = (id, result) -> {};
  private Predicate<O> failsOver = operation -> true;
  private Function<O, List<MetricSubject>> subjects = operation -> List.of();
  private OperationLabels labels = new OperationLabels();
  private int attempts;
  private boolean startsAnywhere;
  private boolean spreadsRequests;
  private RequestId latest;

  /** The callback of the open operation; null if there is none. */
  private @Nullable Consumer<Outcome<R>> done;

  /**
   * Creates a client that uses the protocol's own messages.
   *
   * @param servers at least one; the first is tried first
   * @param timeout how long to wait for a reply before retrying; above 0
   * @param request creates the request message
   * @param reply the class of the reply message, which {@code id} and {@code result} read
   */
  public <A extends M> RpcClient(
      Context<M> context,
      List<NodeId> servers,
      Duration timeout,
      BiFunction<RequestId, O, M> request,
      Class<A> reply,
      Function<A, RequestId> id,
      Function<A, R> result) {
    Require.positive("timeout", timeout);
    this.context = context;
    this.retryLoop = new FailoverRetryLoop<>(context, servers, timeout);
    this.request = request;
    this.latest = new RequestId(new Session(context.self(), 0), 0);
    handle(
        reply,
        id,
        (from, message) -> {
          retryLoop.answered(from);
          labels.clearError();
          R value = result.apply(message);
          listener.accept(latest, value);
          finish(new Outcome.Ok<>(value));
        });
  }

  /** Sends the first request to a random server, which spreads clients over the servers. */
  public RpcClient<M, O, R> startAnywhere() {
    startsAnywhere = true;
    return this;
  }

  /** Sends each new request to a random server, even one that has timed out before. */
  public RpcClient<M, O, R> spreadRequests() {
    spreadsRequests = true;
    return this;
  }

  /**
   * Retries a request only at the server that got it first, for servers that share no reply cache.
   * After the last attempt the outcome is unknown, and the next request goes to another server.
   * With a single server there is no limit.
   *
   * @param idempotent selects the operations that may still fail over, such as reads
   */
  public RpcClient<M, O, R> sticky(int maxAttempts, Predicate<O> idempotent) {
    Require.atLeast(1, "maxAttempts", maxAttempts);
    attempts = maxAttempts;
    failsOver = idempotent;
    return this;
  }

  /**
   * Follows redirects to the leader. One without a usable hint names the operation's error: {@code
   * NotLeader}.
   *
   * @param redirect the class of the message with which other servers reject a request
   * @param backoff how long to wait before trying the next server, if there is no usable hint
   */
  public <A extends M> RpcClient<M, O, R> followLeader(
      Class<A> redirect,
      Function<A, RequestId> id,
      Function<A, Optional<NodeId>> leader,
      Duration backoff) {
    handle(
        redirect,
        id,
        (from, message) -> {
          retryLoop.redirect(from, leader.apply(message), backoff);
          if (retryLoop.isBackingOff()) {
            labels.error("NotLeader");
          }
        });
    return this;
  }

  /** Names the parts of the system that each operation needs; see {@link Client#subjects}. */
  public RpcClient<M, O, R> withSubjects(Function<O, List<MetricSubject>> ofOperation) {
    subjects = ofOperation;
    return this;
  }

  /** Names the retry timer in traces; the default is {@code retry}. */
  public RpcClient<M, O, R> timerName(String name) {
    retryLoop.nameTimer(name);
    return this;
  }

  /** Notifies a listener of each result before the operation completes, to report a fact. */
  public RpcClient<M, O, R> onResult(BiConsumer<RequestId, R> action) {
    listener = action;
    return this;
  }

  /** Passes the messages of a type to an action if they refer to the open request. */
  private <A extends M> void handle(
      Class<A> type, Function<A, RequestId> id, BiConsumer<NodeId, A> action) {
    handlers.add((from, message) -> {
      if (type.isInstance(message)) {
        retryLoop.heard(from);
        if (done != null && id.apply(type.cast(message)).equals(latest)) {
          action.accept(from, type.cast(message));
        }
      }
    });
  }

  @Override
  public void start() {
    latest = new RequestId(new Session(context.self(), context.random().nextLong()), 0);
    if (startsAnywhere) {
      retryLoop.beginAnywhere();
    }
  }

  @Override
  public List<MetricSubject> subjects(O operation) {
    return subjects.apply(operation);
  }

  @Override
  public void invoke(
      O operation, long timeoutNanos, OperationLabels next, Consumer<Outcome<R>> whenDone) {
    labels = next;
    subjects(operation).forEach(next::subject);
    ask(operation, next, whenDone);
  }

  @Override
  public void invoke(O operation, Consumer<Outcome<R>> whenDone) {
    ask(operation, new OperationLabels(), whenDone);
  }

  private void ask(O operation, OperationLabels ofOperation, Consumer<Outcome<R>> whenDone) {
    latest = new RequestId(latest.session(), latest.number() + 1);
    // After an abandoned request, failover continues, so that it finds a live server in bounded
    // time.
    if (spreadsRequests && done == null) {
      retryLoop.beginAnywhere();
      retryLoop.heard(retryLoop.server()); // It may have recovered since it timed out.
    }
    done = whenDone;
    M message = request.apply(latest, operation);
    if (failsOver.test(operation)) {
      retryLoop.ask(message, ofOperation);
    } else {
      retryLoop.askOneServer(message, attempts, () -> finish(new Outcome.Unknown<>()));
    }
  }

  @Override
  public void receive(NodeId from, M message) {
    for (BiConsumer<NodeId, M> handler : handlers) {
      handler.accept(from, message);
    }
  }

  private void finish(Outcome<R> outcome) {
    Consumer<Outcome<R>> callback = Objects.requireNonNull(done);
    done = null;
    callback.accept(outcome);
  }

  private record View(long number, boolean waiting, NodeId server) {}

  @Override
  public Record view() {
    return new View(latest.number(), done != null, retryLoop.server());
  }
}
