package dev.faultline.protocols.replicated;

import dev.faultline.history.Outcome;
import dev.faultline.node.Context;
import dev.faultline.node.Timer;
import dev.faultline.protocols.client.KnownServers;
import dev.faultline.protocols.replicated.Reply.AskElsewhere;
import dev.faultline.protocols.replicated.Reply.Done;
import dev.faultline.protocols.replicated.Reply.Expired;
import dev.faultline.protocols.replicated.Reply.Opened;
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
 * <p>It sends an operation to the server that it takes for the leader, follows the hints of servers
 * that are not, and repeats the operation under the same number, at the next server, when it hears
 * nothing. A server that was silent is still asked in passing, when it would be its turn or others
 * say that it leads, but no longer waited for: if a message was lost it answers at once, and if it
 * is dead that costs no time. The client cannot tell a lost request from a lost answer, so no
 * outcome is ever {@link Outcome.Failed}.
 *
 * <p>Where the log opens sessions, it asks for one before its first command. When that has expired,
 * the command may have taken effect before: its outcome is {@link Outcome.Unknown}, and the next
 * command begins another session.
 *
 * @param <M> the protocol's messages
 * @param <O> the operations of the state machine
 * @param <R> its results
 */
public final class LogClient<M, O, R> implements Client<M, O, R> {
  /** Hardly ever are so many messages lost one after the other. */
  private static final int QUICK_COPIES = 5;

  private final Context<M> context;
  private final KnownServers servers;
  private final LogWire<M, O, R> wire;

  /** How long it waits when it hears nothing, and when a server refused and knew no leader. */
  private final DurationRange silence;

  private final Duration refusal;
  private final boolean readsAnywhere;
  private final Timer retry;

  /** Drawn by this client. Reads go by it, and commands until the log has opened a session. */
  private Session life;

  private @Nullable Session opened;

  /** Whom the latest operation was sent to last, but for those asked in passing. */
  private NodeId server;

  /** Whom it takes for the leader. */
  private NodeId leader;

  /** Could any server carry out the latest operation? */
  private boolean anywhere;

  /** Is an answer of that server awaited, or the time to ask another? */
  private boolean asked;

  /** Who was asked in passing last, when, and how often in a row. */
  private @Nullable NodeId passed;

  private long passedAt;
  private int copies;

  /** Stale hints could hide a server. */
  private int hintsInARow;

  /** How long it waits for an answer now, nanoseconds. */
  private long patience;

  private long sequence;
  private @Nullable Request<M, O> open;
  private Consumer<Outcome<R>> done = outcome -> {};

  /**
   * What the client waits for.
   *
   * @param session and {@code sequence} come back with the reply
   * @param operation to be performed in the end
   * @param message asks for it, or for a session first
   */
  private record Request<M, O>(Session session, long sequence, O operation, M message) {
    boolean isSubjectOf(Reply reply) {
      return reply.sequence() == sequence && reply.session().equals(session);
    }
  }

  /**
   * @param servers those that the system starts with; hints tell of others
   * @param silence how long it waits for an answer before it asks the next server: the shortest at
   *     first, above 0, and twice as long after each wait in vain, up to the longest
   * @param refusal how long it waits when a server refused and knew no leader; above 0
   * @param readsAnywhere does every server answer reads, so that each is sent to any of them?
   */
  public LogClient(
      Context<M> context,
      List<NodeId> servers,
      LogWire<M, O, R> wire,
      DurationRange silence,
      Duration refusal,
      boolean readsAnywhere) {
    this.context = context;
    this.servers = new KnownServers(servers);
    this.wire = wire;
    this.silence = silence;
    this.refusal = refusal;
    this.readsAnywhere = readsAnywhere;
    this.retry = context.timer("retry", this::retry);
    this.life = new Session(context.self(), 0);
    this.server = servers.get(0);
    this.leader = server;
  }

  @Override
  public void start() {
    life = new Session(context.self(), context.random().nextLong());
    opened = null;
    leader = servers.any(context.random());
    server = leader;
  }

  @Override
  public void invoke(O operation, Consumer<Outcome<R>> whenDone) {
    sequence++;
    patience = silence.min().toNanos();
    done = whenDone;
    anywhere = readsAnywhere && wire.isRead(operation);
    NodeId wanted = anywhere ? servers.any(context.random()) : leader;
    turnTo(servers.first(wanted));
    M message = begin(operation);
    passed = null;
    if (!server.equals(wanted)) {
      askInPassing(wanted, message);
    }
  }

  /** Asks for a command's effect; before that, for a session if it needs one. Reads need none. */
  private M begin(O operation) {
    Session session = opened == null ? life : opened;
    boolean mayNeedSession = opened == null && !wire.isRead(operation);
    M opening = mayNeedSession ? wire.openSession(life, sequence) : null;
    M message = opening == null ? wire.request(session, sequence, operation) : opening;
    open = new Request<>(session, sequence, operation, message);
    ask(open);
    return message;
  }

  @Override
  public void receive(NodeId from, M message) {
    Reply reply = wire.reply(message);
    if (reply == null) {
      return;
    }
    servers.heard(from);
    if (open != null && open.isSubjectOf(reply)) {
      receive(open, from, reply);
    }
  }

  private void receive(Request<M, O> request, NodeId from, Reply reply) {
    switch (reply) {
      case Done answer -> {
        turnTo(from);
        finish(new Outcome.Ok<>(wire.result(answer.result())));
      }
      case Opened answer -> {
        opened = answer.opened();
        turnTo(from);
        begin(request.operation());
      }
      case Expired expired -> {
        opened = null;
        finish(new Outcome.Unknown<>());
      }
      case AskElsewhere elsewhere -> lookElsewhere(request, from, elsewhere.hint());
    }
  }

  private void finish(Outcome<R> outcome) {
    open = null;
    hintsInARow = 0;
    retry.cancel();
    done.accept(outcome);
  }

  /** Asks the leader by the server's account; without one, another server in a while. */
  private void lookElsewhere(Request<M, O> request, NodeId from, Optional<NodeId> hint) {
    hint.ifPresent(servers::learnOf);
    Optional<NodeId> leading = hint.filter(this::isWorthTrying);
    if (leading.isPresent() && !servers.isSilent(leading.get())) {
      hintsInARow++;
      turnTo(leading.get());
      ask(request);
    } else if (asked && from.equals(server)) {
      asked = false;
      leading.or(servers::nextSilent).ifPresent(one -> askInPassing(one, request.message()));
      retry.restart(refusal);
    }
  }

  /**
   * Sends the operation to a server that was silent. Messages may have been lost, so it is soon
   * sent again, but not for ever: a server that leads and hears of no majority logs every copy, and
   * has that much more to catch up on.
   */
  private void askInPassing(NodeId silent, M message) {
    long now = context.nanoTime();
    Duration pause = copies < QUICK_COPIES ? refusal : silence.min();
    if (!silent.equals(passed)) {
      copies = 0;
    } else if (now - passedAt < pause.toNanos()) {
      return;
    }
    passed = silent;
    passedAt = now;
    copies++;
    context.send(silent, message);
  }

  /** Servers that lead no more, and hear of nothing, can send a client back and forth. */
  private boolean isWorthTrying(NodeId hint) {
    return !hint.equals(server) && hintsInARow < servers.count();
  }

  private void retry() {
    if (open == null) {
      return;
    }
    if (asked) {
      servers.wasSilent(server);
      patience = Math.min(2 * patience, silence.max().toNanos());
    }
    hintsInARow = 0;
    turnTo(servers.next());
    ask(open);
  }

  private void ask(Request<M, O> request) {
    asked = true;
    context.send(server, request.message());
    retry.restart(patience);
  }

  private void turnTo(NodeId next) {
    server = next;
    if (!anywhere) {
      leader = next;
    }
  }

  @Override
  public View view() {
    return new View((opened == null ? life : opened).life(), sequence, open != null, server);
  }

  /**
   * A client at one moment.
   *
   * @param life the number of its session
   * @param sequence the number of its latest operation
   * @param waiting is that operation open?
   * @param server whom it takes for the leader
   */
  public record View(long life, long sequence, boolean waiting, NodeId server) {}
}
