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
 * What a server tells clients. A command that was executed is answered from its session, however
 * often its client sends it: Ongaro's dissertation, section 6.3.
 *
 * @param <M> the messages of the protocol
 */
public final class Answers<M> {
  private final Context<M> context;
  private final Sessions machine;
  private final Openings openings;
  private final Function<Reply, M> wire;
  private final Supplier<Optional<NodeId>> hint;
  private final Acknowledgement acknowledgement;

  /** Makes the fact that a client is told that its command took effect. */
  public interface Acknowledgement {
    /**
     * @param place where in the log it took effect
     */
    Fact of(Session session, long sequence, long place);
  }

  /**
   * @param wire makes a message of a reply
   * @param hint who may be leading
   */
  public Answers(
      Context<M> context,
      Sessions machine,
      Openings openings,
      Function<Reply, M> wire,
      Supplier<Optional<NodeId>> hint,
      Acknowledgement acknowledgement) {
    this.context = context;
    this.machine = machine;
    this.openings = openings;
    this.wire = wire;
    this.hint = hint;
    this.acknowledgement = acknowledgement;
  }

  /** Can an operation be answered without a place in the log? */
  public boolean isRead(Object operation) {
    return machine.isRead(operation);
  }

  /** Answers a read from the state as it is now. */
  public void read(Session session, long sequence, Object operation) {
    send(new Reply.Done(session, sequence, machine.execute(operation)));
  }

  /** Answers a write that took effect before; false when it did not. */
  public boolean repeat(Session session, long sequence) {
    Executed before = machine.executed(session, sequence);
    if (before != null) {
      acknowledge(session, before);
    }
    return before != null;
  }

  /**
   * The leader that put a write into the log has come to it.
   *
   * @param executed what {@link Sessions#apply} says
   */
  public void executed(Write write, @Nullable Executed executed) {
    if (executed != null) {
      acknowledge(write.session(), executed);
    } else if (machine.isExpired(write.session())) {
      send(new Reply.Expired(write.session(), write.sequence()));
    }
  }

  /** The leader that put the opening of a session into the log has come to it. */
  public void opened(OpenSession opening, Session session) {
    openings.opened();
    send(new Reply.Opened(opening.asking(), opening.sequence(), session));
  }

  /** What a client asked for was not decided under this leader: it had better ask elsewhere. */
  public void giveUp(Command unfinished) {
    switch (unfinished) {
      case NoOp noOp -> {}
      case Configuration configuration -> {} // its operator keeps asking
      case Own own -> {} // its program hears that the server leads no more
      case OpenSession opening -> refuse(opening.asking(), opening.sequence());
      case Write write -> refuse(write.session(), write.sequence());
    }
  }

  /** This server does not lead. */
  public void refuse(Session session, long sequence) {
    send(new Reply.AskElsewhere(session, sequence, hint.get()));
  }

  /** Not now: the client asks again in a while. */
  public void putOff(Session session, long sequence) {
    send(new Reply.AskElsewhere(session, sequence, Optional.empty()));
  }

  private void acknowledge(Session session, Executed executed) {
    context.report(acknowledgement.of(session, executed.sequence(), executed.index()));
    send(new Reply.Done(session, executed.sequence(), executed.result()));
  }

  private void send(Reply reply) {
    context.send(reply.session().client(), wire.apply(reply));
  }
}
