package dev.faultline.protocols.replicated;

import dev.faultline.history.Outcome;
import dev.faultline.node.Context;
import dev.faultline.node.Timer;
import dev.faultline.protocols.client.ClientServerList;
import dev.faultline.protocols.replicated.Reply.AskElsewhere;
import dev.faultline.protocols.replicated.Reply.Done;
import dev.faultline.protocols.replicated.Reply.Expired;
import dev.faultline.protocols.replicated.Reply.Opened;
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
 * A client of a replicated state machine: sections 6.2 and 6.3 of Ongaro's dissertation.
 *
 * <p>It sends an operation to the presumed leader and follows leader hints. After a timeout it
 * retries at the next server with the same sequence number. An unresponsive server is still probed
 * when it is next or is named as leader, but the client does not wait for it: it replies at once if
 * only a message was lost, and costs no time if it is dead. The client cannot tell a lost request
 * from a lost reply, so no outcome is {@link Outcome.Failed}.
 *
 * <p>If sessions are registered in the log, it registers one before its first command. If that
 * session has expired, the command may have taken effect: its outcome is {@link Outcome.Unknown},
 * and the next command registers a new session.
 *
 * @param <M> the protocol's messages
 * @param <O> the operations of the state machine
 * @param <R> its results
 */
public final class LogClient<M, O, R> implements Client<M, O, R> {
  /**
   * How many quick probes an unresponsive server gets before probing slows down. More consecutive
   * message losses are rare.
   */
  private static final int QUICK_PROBES = 5;

  private final Context<M> context;
  private final ClientServerList servers;
  private final LogWire<M, O, R> wire;
  private final DurationRange timeouts;
  private final Duration backoff;
  private final boolean readsAnywhere;
  private final Timer retry;

  /**
   * The session with a random, client-generated id. It is used until the log has registered a
   * session.
   */
  private Session ownSession;

  private @Nullable Session opened;

  /** The server that got the latest attempt, not counting probes. */
  private NodeId server;

  /** The presumed leader. */
  private NodeId leader;

  /** Whether any server can serve the latest operation. */
  private boolean anywhere;

  /** True while the client waits for a response to its latest attempt; false during a backoff. */
  private boolean awaitingResponse;

  /** The unresponsive server that was probed last. */
  private @Nullable NodeId probed;

  private long probedAt;
  private int probes;

  /** The number of consecutive redirects. */
  private int hintsInARow;

  private long timeoutNanos;
  private long sequence;
  private @Nullable Request<M, O> open;
  private Consumer<Outcome<R>> done = outcome -> {};
  private OperationLabels labels = new OperationLabels();

  /** False for a caller that needs its command finished, however long that takes. */
  private boolean stopsAtTimeout;

  /**
   * The request in progress.
   *
   * @param message carries the operation, or the session registration that must precede it
   */
  private record Request<M, O>(Session session, long sequence, O operation, M message) {
    boolean matches(Reply reply) {
      return reply.sequence() == sequence && reply.session().equals(session);
    }
  }

  /**
   * @param servers the initial servers; the client learns of others from leader hints
   * @param timeouts the response timeout, which starts at the minimum (above 0) and doubles after
   *     each expiry up to the maximum
   * @param backoff the wait after a rejection without a leader hint; above 0
   * @param readsAnywhere whether every server serves reads, so that each goes to a random server
   */
  public LogClient(
      Context<M> context,
      List<NodeId> servers,
      LogWire<M, O, R> wire,
      DurationRange timeouts,
      Duration backoff,
      boolean readsAnywhere) {
    this.context = context;
    this.servers = new ClientServerList(servers);
    this.wire = wire;
    this.timeouts = timeouts;
    this.backoff = backoff;
    this.readsAnywhere = readsAnywhere;
    this.retry = context.timer("retry", this::retry);
    this.ownSession = new Session(context.self(), 0);
    this.server = servers.get(0);
    this.leader = server;
  }

  @Override
  public void start() {
    ownSession = new Session(context.self(), context.random().nextLong());
    opened = null;
    leader = servers.any(context.random());
    server = leader;
  }

  /**
   * Names errors in these labels from now on: {@code NotLeader} from a rejection without a usable
   * hint until the request is answered, and {@code SessionExpired}.
   */
  public void reportErrorsTo(OperationLabels operation) {
    labels = operation;
  }

  @Override
  public void invoke(O operation, Consumer<Outcome<R>> whenDone) {
    stopsAtTimeout = false;
    startOperation(operation, whenDone);
  }

  /** Starts an operation that is not retried once it has timed out. */
  @Override
  public void invoke(
      O operation,
      long operationTimeoutNanos,
      OperationLabels next,
      Consumer<Outcome<R>> whenDone) {
    labels = next;
    stopsAtTimeout = true;
    startOperation(operation, whenDone);
  }

  private void startOperation(O operation, Consumer<Outcome<R>> whenDone) {
    sequence++;
    timeoutNanos = timeouts.min().toNanos();
    done = whenDone;
    anywhere = readsAnywhere && wire.isRead(operation);
    NodeId wanted = anywhere ? servers.any(context.random()) : leader;
    switchTo(servers.first(wanted));
    Request<M, O> request = open(operation);
    send(request);
    probed = null;
    if (!server.equals(wanted)) {
      probe(wanted, request.message());
    }
  }

  /** Opens the request for the operation, or first for a session if a write needs one. */
  private Request<M, O> open(O operation) {
    Session session = opened == null ? ownSession : opened;
    boolean mayNeedSession = opened == null && !wire.isRead(operation);
    M opening = mayNeedSession ? wire.openSession(ownSession, sequence) : null;
    M message = opening == null ? wire.request(session, sequence, operation) : opening;
    open = new Request<>(session, sequence, operation, message);
    return open;
  }

  @Override
  public void receive(NodeId from, M message) {
    Reply reply = wire.reply(message);
    if (reply == null) {
      return;
    }
    servers.heard(from);
    if (open != null && open.matches(reply)) {
      receive(open, from, reply);
    }
  }

  private void receive(Request<M, O> request, NodeId from, Reply reply) {
    switch (reply) {
      case Done answer -> {
        labels.clearError();
        switchTo(from);
        finish(new Outcome.Ok<>(wire.result(answer.result())));
      }
      case Opened answer -> {
        labels.clearError();
        opened = answer.opened();
        switchTo(from);
        sendUnlessTimedOut(open(request.operation()));
      }
      case Expired expired -> {
        labels.error("SessionExpired");
        opened = null;
        finish(new Outcome.Unknown<>());
      }
      case AskElsewhere elsewhere -> redirect(request, from, elsewhere.hint());
    }
  }

  private void finish(Outcome<R> outcome) {
    open = null;
    hintsInARow = 0;
    retry.cancel();
    done.accept(outcome);
  }

  /** Follows a leader hint; without a usable one, tries another server after a backoff. */
  private void redirect(Request<M, O> request, NodeId from, Optional<NodeId> hint) {
    hint.ifPresent(servers::learnOf);
    Optional<NodeId> leading = hint.filter(this::isWorthTrying);
    if (leading.isPresent() && !servers.isSilent(leading.get())) {
      hintsInARow++;
      switchTo(leading.get());
      sendUnlessTimedOut(request);
    } else if (awaitingResponse && from.equals(server)) {
      awaitingResponse = false;
      labels.error("NotLeader");
      leading.or(servers::nextSilent).ifPresent(one -> probe(one, request.message()));
      retry.restart(backoff);
    }
  }

  /**
   * Sends the operation to an unresponsive server. The first probes repeat quickly in case of
   * message loss. Later ones slow down, because a leader without a majority logs every copy and
   * must catch up on all of them.
   */
  private void probe(NodeId silent, M message) {
    long now = context.nanoTime();
    Duration pause = probes < QUICK_PROBES ? backoff : timeouts.min();
    if (!silent.equals(probed)) {
      probes = 0;
    } else if (now - probedAt < pause.toNanos()) {
      return;
    }
    probed = silent;
    probedAt = now;
    probes++;
    context.send(silent, message);
  }

  /**
   * Returns whether to follow a leader hint. The number is limited, because deposed leaders can
   * point at each other in a cycle.
   */
  private boolean isWorthTrying(NodeId hint) {
    return !hint.equals(server) && hintsInARow < servers.count();
  }

  private void retry() {
    if (open == null) {
      return;
    }
    if (awaitingResponse) {
      servers.wasSilent(server);
      timeoutNanos = Math.min(2 * timeoutNanos, timeouts.max().toNanos());
    }
    hintsInARow = 0;
    switchTo(servers.next());
    sendUnlessTimedOut(open);
  }

  /** Stops the timer too, or a server that was never asked would count as unresponsive. */
  private void sendUnlessTimedOut(Request<M, O> request) {
    if (stopsAtTimeout && labels.hasTimedOut()) {
      awaitingResponse = false;
      retry.cancel();
    } else {
      send(request);
    }
  }

  private void send(Request<M, O> request) {
    awaitingResponse = true;
    context.send(server, request.message());
    retry.restart(timeoutNanos);
  }

  private void switchTo(NodeId next) {
    server = next;
    if (!anywhere) {
      leader = next;
    }
  }

  @Override
  public View view() {
    return new View((opened == null ? ownSession : opened).life(), sequence, open != null, server);
  }

  /**
   * The state of a client for traces and the debugger.
   *
   * @param life the id of its session
   * @param sequence the number of its latest operation
   * @param waiting whether that operation is open
   * @param server the presumed leader
   */
  public record View(long life, long sequence, boolean waiting, NodeId server) {}
}
