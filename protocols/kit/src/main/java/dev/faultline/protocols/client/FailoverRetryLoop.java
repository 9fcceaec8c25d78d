package dev.faultline.protocols.client;

import dev.faultline.node.Context;
import dev.faultline.node.Timer;
import dev.faultline.servicelevel.OperationLabels;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A client's retry loop with failover. After a timeout it resends the request to the next server;
 * if a server asks it to retry later, it resends to that server after a backoff. A new request goes
 * first to the server that replied last.
 *
 * @param <M> the protocol's messages
 */
public final class FailoverRetryLoop<M> {
  private final Context<M> context;
  private final ClientServerList servers;
  private final Duration timeout;
  private Timer retry;

  /** The server that got the last attempt, or gets the next. */
  private NodeId server;

  /** Whether an attempt was sent to that server and has no response yet. */
  private boolean awaitingResponse;

  private @Nullable M request;

  /** The labels of the request's operation, which tell whether it has timed out. */
  private OperationLabels labels = new OperationLabels();

  /** Runs when a request from {@link #askOneServer} is abandoned; null for other requests. */
  private @Nullable Runnable abandon;

  private int retriesLeft;

  /** Redirects followed since the last retry. Stale hints can form a cycle. */
  private int redirects;

  /**
   * @param servers at least one; the first is tried first
   * @param timeout how long to wait for a response before trying the next server; above 0
   */
  public FailoverRetryLoop(Context<M> context, List<NodeId> servers, Duration timeout) {
    this.context = context;
    this.servers = new ClientServerList(servers);
    this.server = servers.getFirst();
    this.timeout = timeout;
    this.retry = context.timer("retry", this::retry);
  }

  /** Starts with a random server, for systems in which any server can reply. */
  public void beginAnywhere() {
    server = servers.any(context.random());
  }

  /** Sends a new request, which replaces the open one. */
  public void ask(M message) {
    ask(message, new OperationLabels());
  }

  /** Like {@link #ask(Object)}, for a request that is not retried once its operation times out. */
  public void ask(M message, OperationLabels operation) {
    labels = operation;
    abandon = null;
    redirects = 0;
    server = servers.first(server);
    send(message);
  }

  /**
   * Sends a request that is retried only at one server. If there are other servers, the request is
   * abandoned after {@code attempts} attempts, and the next request goes to one of them.
   */
  public void askOneServer(M message, int attempts, Runnable whenAbandoned) {
    ask(message);
    retriesLeft = attempts - 1;
    abandon = whenAbandoned;
  }

  /** Replaces the timer's default name, {@code retry}. Call it before the first request. */
  public void nameTimer(String name) {
    retry = context.timer(name, this::retry);
  }

  private void send(M message) {
    request = message;
    awaitingResponse = true;
    context.send(server, message);
    retry.restart(timeout);
  }

  private void retry() {
    if (request == null) {
      return;
    }
    redirects = 0;
    if (abandon != null && retriesLeft-- <= 0 && servers.count() > 1) {
      servers.wasSilent(server);
      request = null;
      abandon.run();
      return;
    }
    if (abandon == null && awaitingResponse) {
      servers.wasSilent(server);
      server = servers.next();
    }
    sendUnlessTimedOut(request);
  }

  /** Stops the timer too, or a server that was never asked would count as unresponsive. */
  private void sendUnlessTimedOut(M message) {
    if (labels.hasTimedOut()) {
      awaitingResponse = false;
      retry.cancel();
    } else {
      send(message);
    }
  }

  /** Records a response from a server, to this request or an earlier one. */
  public void heard(NodeId from) {
    servers.heard(from);
  }

  /** Completes the open request, to which this server has replied. */
  public void answered(NodeId from) {
    server = from;
    request = null;
    retry.cancel();
  }

  /**
   * Retries at a server that has deferred the request.
   *
   * @param after the backoff before the retry
   */
  public void askAgain(NodeId from, M message, Duration after) {
    server = from;
    request = message;
    backOff(after);
  }

  private void backOff(Duration time) {
    awaitingResponse = false;
    retry.restart(time);
  }

  /**
   * Handles a rejection by {@code from}: resends the request to the next server after a backoff. A
   * copy goes at once to one unresponsive server, in case it has recovered.
   */
  public void askElsewhere(NodeId from, Duration after) {
    if (request != null && awaitingResponse && from.equals(server)) {
      M open = request;
      servers.nextSilent().ifPresent(silent -> context.send(silent, open));
      server = servers.next();
      backOff(after);
    }
  }

  /**
   * Resends the request to the hinted leader; without a usable hint, acts like {@link
   * #askElsewhere}.
   */
  public void redirect(NodeId from, Optional<NodeId> hint, Duration after) {
    NodeId leader = hint.orElse(from);
    if (leader.equals(from) || servers.isSilent(leader) || redirects >= servers.count()) {
      askElsewhere(from, after);
    } else if (request != null && from.equals(server)) {
      redirects++;
      servers.learnOf(leader);
      server = leader;
      sendUnlessTimedOut(request);
    }
  }

  /** Returns whether the open request was rejected or deferred, and waits for its retry. */
  public boolean isBackingOff() {
    return request != null && !awaitingResponse;
  }

  public NodeId server() {
    return server;
  }
}
