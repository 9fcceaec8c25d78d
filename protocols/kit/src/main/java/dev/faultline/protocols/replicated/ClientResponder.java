package dev.faultline.protocols.replicated;

import dev.faultline.node.Context;
import dev.faultline.protocols.replicated.Command.NoOp;
import dev.faultline.protocols.replicated.Command.OpenSession;
import dev.faultline.protocols.replicated.Command.Own;
import dev.faultline.protocols.replicated.Command.Write;
import dev.faultline.protocols.replicated.Sessions.Executed;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Sends a server's replies to clients. A retry of an executed command gets the reply that is cached
 * in its session (Ongaro's dissertation, section 6.3).
 *
 * @param <M> the messages of the protocol
 */
public final class ClientResponder<M> {
  private final Context<M> context;
  private final Sessions machine;
  private final SessionRateLimiter sessionLimiter;
  private final Function<Reply, M> wire;
  private final Supplier<Optional<NodeId>> hint;
  private final Acknowledgement acknowledgement;

  /** Creates the fact that a command was acknowledged to its client. */
  public interface Acknowledgement {
    /**
     * @param place the log index at which the command took effect
     */
    Fact of(Session session, long sequence, long place);
  }

  /**
   * @param wire wraps a reply in a message
   * @param hint supplies the presumed leader
   */
  public ClientResponder(
      Context<M> context,
      Sessions machine,
      SessionRateLimiter sessionLimiter,
      Function<Reply, M> wire,
      Supplier<Optional<NodeId>> hint,
      Acknowledgement acknowledgement) {
    this.context = context;
    this.machine = machine;
    this.sessionLimiter = sessionLimiter;
    this.wire = wire;
    this.hint = hint;
    this.acknowledgement = acknowledgement;
  }

  public boolean isRead(Object operation) {
    return machine.isRead(operation);
  }

  public void read(Session session, long sequence, Object operation) {
    send(new Reply.Done(session, sequence, machine.execute(operation)));
  }

  /** Resends the cached reply to a write; returns false if there is none. */
  public boolean repeat(Session session, long sequence) {
    Executed before = machine.executed(session, sequence);
    if (before != null) {
      acknowledge(session, before);
    }
    return before != null;
  }

  /**
   * Replies to a write that the leader proposed and has now applied.
   *
   * @param executed the result of {@link Sessions#apply}
   */
  public void executed(Write write, @Nullable Executed executed) {
    if (executed != null) {
      acknowledge(write.session(), executed);
    } else if (machine.isExpired(write.session())) {
      send(new Reply.Expired(write.session(), write.sequence()));
    }
  }

  /** Replies to a session registration that the leader proposed and has now applied. */
  public void opened(OpenSession opening, Session session) {
    sessionLimiter.opened();
    send(new Reply.Opened(opening.asking(), opening.sequence(), session));
  }

  /**
   * Redirects the client of a command that this server proposed but did not commit before it
   * stepped down.
   */
  public void giveUp(Command unfinished) {
    switch (unfinished) {
      case NoOp noOp -> {}
      case Configuration configuration -> {} // the admin client retries
      case Own own -> {} // the leader program is notified of the step-down
      case OpenSession opening -> refuse(opening.asking(), opening.sequence());
      case Write write -> refuse(write.session(), write.sequence());
    }
  }

  /** Rejects a request because this server is not the leader, with a hint at the leader. */
  public void refuse(Session session, long sequence) {
    send(new Reply.AskElsewhere(session, sequence, hint.get()));
  }

  /** Rejects a request without a hint, so that the client retries after a backoff. */
  public void putOff(Session session, long sequence) {
    send(new Reply.AskElsewhere(session, sequence, Optional.empty()));
  }

  private void acknowledge(Session session, Executed executed) {
    context.report(acknowledgement.of(session, executed.sequence(), executed.index()));
    if (!ConditionalWriteResult.changedData(executed.result())) {
      context.report(new ChangedNothing(session, executed.sequence()));
    }
    send(new Reply.Done(session, executed.sequence(), executed.result()));
  }

  private void send(Reply reply) {
    context.send(reply.session().client(), wire.apply(reply));
  }
}
