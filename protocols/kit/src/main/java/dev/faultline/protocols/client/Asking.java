package dev.faultline.protocols.client;

import dev.faultline.node.Context;
import dev.faultline.node.Timer;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Asks one of several servers for something until it is answered: the next one when that is silent,
 * and the same one again after a back-off. Whoever answered is asked first the next time.
 *
 * @param <M> the protocol's messages
 */
public final class Asking<M> {
  private final Context<M> context;
  private final KnownServers servers;
  private final Duration patience;
  private Timer retry;

  /** Whom it asks, or asks next. */
  private NodeId server;

  /** Has that one been asked, and said nothing yet? */
  private boolean unanswered;

  private @Nullable M request;

  /** Runs when a request that must stay with its server is abandoned; null for other requests. */
  private @Nullable Runnable abandon;

  private int retriesLeft;

  /** Redirects followed since the last retry. Stale hints can form a cycle. */
  private int redirects;

  /**
   * @param servers at least one; the first is asked first
   * @param patience how long it waits for an answer before it asks the next; above 0
   */
  public Asking(Context<M> context, List<NodeId> servers, Duration patience) {
    this.context = context;
    this.servers = new KnownServers(servers);
    this.server = servers.getFirst();
    this.patience = patience;
    this.retry = context.timer("retry", this::retry);
  }

  /** Any server may be asked first, where all can answer equally well. */
  public void beginAnywhere() {
    server = servers.any(context.random());
  }

  /** Asks for something else than before. */
  public void ask(M wanted) {
    abandon = null;
    redirects = 0;
    server = servers.first(server);
    send(wanted);
  }

  /**
   * Sends a request that must not fail over. If there are other servers, it is abandoned after so
   * many attempts, and the next request goes to one of them.
   */
  public void askOneServer(M wanted, int attempts, Runnable whenAbandoned) {
    ask(wanted);
    retriesLeft = attempts - 1;
    abandon = whenAbandoned;
  }

  /** Replaces the timer's default name, {@code retry}. Call it before the first request. */
  public void nameTimer(String name) {
    retry = context.timer(name, this::retry);
  }

  private void send(M wanted) {
    request = wanted;
    unanswered = true;
    context.send(server, wanted);
    retry.restart(patience);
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
    if (abandon == null && unanswered) {
      servers.wasSilent(server);
      server = servers.next();
    }
    send(request);
  }

  /** A server has said something, about this request or an earlier one. */
  public void heard(NodeId from) {
    servers.heard(from);
  }

  /** A server has answered the request. */
  public void answered(NodeId from) {
    server = from;
    request = null;
    retry.cancel();
  }

  /**
   * A server has put the request off.
   *
   * @param after the time until it is asked again
   */
  public void askAgain(NodeId from, M wanted, Duration after) {
    server = from;
    request = wanted;
    backOff(after);
  }

  private void backOff(Duration time) {
    unanswered = false;
    retry.restart(time);
  }

  /**
   * A server cannot answer; the next one is asked after a back-off. One that was silent may be back
   * and can: it is asked in passing, and not waited for.
   */
  public void askElsewhere(NodeId from, Duration after) {
    if (request != null && unanswered && from.equals(server)) {
      M open = request;
      servers.nextSilent().ifPresent(silent -> context.send(silent, open));
      server = servers.next();
      backOff(after);
    }
  }

  /** Follows a server's hint at the leader; without a usable hint, see {@link #askElsewhere}. */
  public void redirect(NodeId from, Optional<NodeId> hint, Duration after) {
    NodeId leader = hint.orElse(from);
    if (leader.equals(from) || servers.isSilent(leader) || redirects >= servers.count()) {
      askElsewhere(from, after);
    } else if (request != null && from.equals(server)) {
      redirects++;
      servers.learnOf(leader);
      server = leader;
      send(request);
    }
  }

  /** Whom it asked last, or asks next. */
  public NodeId server() {
    return server;
  }
}
