package dev.faultline.protocols.raft;

import dev.faultline.protocols.raft.RaftMessage.ClientRequest;
import dev.faultline.protocols.raft.RaftMessage.SessionRequest;
import dev.faultline.protocols.raft.Reads.Read;
import dev.faultline.protocols.replicated.Answers;
import dev.faultline.protocols.replicated.Command;
import dev.faultline.protocols.replicated.Command.OpenSession;
import dev.faultline.protocols.replicated.Command.Write;
import dev.faultline.protocols.replicated.FollowerReads;
import dev.faultline.protocols.replicated.Openings;
import dev.faultline.protocols.replicated.Session;
import dev.faultline.protocols.replicated.Sessions.Executed;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** What a server does for clients: section 8 of the paper, chapter 6 of the dissertation. */
final class Requests {
  private final Answers<RaftMessage> answers;
  private final Openings openings;
  private final RaftLog log;
  private final ServerState state;
  private final Reads reads;
  private final FollowerReads<Long, ClientRequest> followerReads;
  private final BooleanSupplier handsOver;
  private final Consumer<Command> propose;

  /**
   * @param handsOver is this server, which leads, about to hand over?
   * @param propose adds a command to the log of this server, which leads
   */
  Requests(
      Answers<RaftMessage> answers,
      Openings openings,
      RaftLog log,
      ServerState state,
      Reads reads,
      FollowerReads<Long, ClientRequest> followerReads,
      BooleanSupplier handsOver,
      Consumer<Command> propose) {
    this.answers = answers;
    this.openings = openings;
    this.log = log;
    this.state = state;
    this.reads = reads;
    this.followerReads = followerReads;
    this.handsOver = handsOver;
    this.propose = propose;
  }

  void receive(ClientRequest request) {
    boolean isRead = answers.isRead(request.operation());
    if (state.leads()) {
      if (isRead) {
        reads.add(new Read.OfClient(request));
      } else {
        write(request);
      }
    } else if (!isRead || !followerReads.accepts(request)) {
      answers.refuse(request.session(), request.sequence());
    }
  }

  /** A client asks for a session. Asked twice, it gets two, and one of them expires unused. */
  void receive(SessionRequest request) {
    if (!state.leads()) {
      answers.refuse(request.session(), request.sequence());
    } else if (handsOver.getAsBoolean() || !openings.mayOpen()) {
      answers.putOff(request.session(), request.sequence());
    } else {
      openings.proposed();
      propose.accept(new OpenSession(request.session(), request.sequence(), openings.most()));
    }
  }

  /** A command that was executed is answered again from its session (dissertation, 6.3). */
  private void write(ClientRequest request) {
    if (answers.repeat(request.session(), request.sequence())) {
      return;
    }
    if (handsOver.getAsBoolean()) {
      answers.putOff(request.session(), request.sequence());
    } else {
      propose.accept(new Write(request.session(), request.sequence(), request.operation()));
    }
  }

  /** A write was applied; the leader that put it into the log answers. */
  void applied(Entry entry, Write write, @Nullable Executed executed) {
    if (isOwn(entry)) {
      answers.executed(write, executed);
    }
  }

  /** A session was opened; the leader that put it into the log answers. */
  void opened(Entry entry, OpenSession opening, Session session) {
    if (isOwn(entry)) {
      answers.opened(opening, session);
    }
  }

  private boolean isOwn(Entry entry) {
    return state.leads() && entry.term() == state.term();
  }

  /** The server's state is newer than before. */
  void applied() {
    followerReads.proceed();
  }

  /** The server leads from now on. */
  void start() {
    openings.start();
  }

  /** The server leads no more: the clients of its unfinished writes had better ask elsewhere. */
  void giveUp(long ledTerm) {
    reads.giveUp();
    for (long index = state.commitIndex() + 1; index <= log.lastIndex(); index++) {
      Entry entry = log.entry(index);
      if (entry.term() == ledTerm) {
        answers.giveUp(entry.command());
      }
    }
  }
}
