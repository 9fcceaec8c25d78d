package dev.faultline.protocols.raft;

import dev.faultline.protocols.raft.RaftLeaderReads.Read;
import dev.faultline.protocols.raft.RaftMessage.ClientRequest;
import dev.faultline.protocols.raft.RaftMessage.SessionRequest;
import dev.faultline.protocols.replicated.ClientResponder;
import dev.faultline.protocols.replicated.Command;
import dev.faultline.protocols.replicated.Command.OpenSession;
import dev.faultline.protocols.replicated.Command.Write;
import dev.faultline.protocols.replicated.FollowerReads;
import dev.faultline.protocols.replicated.Session;
import dev.faultline.protocols.replicated.SessionRateLimiter;
import dev.faultline.protocols.replicated.Sessions.Executed;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Handles client requests on a server (paper, section 8; dissertation, chapter 6). */
record ClientRequestHandler(
    ClientResponder<RaftMessage> responder,
    SessionRateLimiter sessionLimiter,
    RaftLog log,
    ServerState state,
    RaftLeaderReads reads,
    FollowerReads<Long, ClientRequest> followerReads,
    BooleanSupplier transferInProgress,
    Consumer<Command> appendToLog) {

  void receive(ClientRequest request) {
    boolean isRead = responder.isRead(request.operation());
    if (state.leads()) {
      if (isRead) {
        reads.add(new Read.OfClient(request));
      } else {
        write(request);
      }
    } else if (!isRead || !followerReads.accepts(request)) {
      responder.refuse(request.session(), request.sequence());
    }
  }

  /** Handles a session request. A duplicate opens a second session, which expires unused. */
  void receive(SessionRequest request) {
    if (!state.leads()) {
      responder.refuse(request.session(), request.sequence());
    } else if (transferInProgress.getAsBoolean() || !sessionLimiter.mayOpen()) {
      responder.putOff(request.session(), request.sequence());
    } else {
      sessionLimiter.proposed();
      appendToLog.accept(
          new OpenSession(request.session(), request.sequence(), sessionLimiter.most()));
    }
  }

  /** Proposes a write, or repeats the cached result if it was executed (dissertation, 6.3). */
  private void write(ClientRequest request) {
    if (responder.repeat(request.session(), request.sequence())) {
      return;
    }
    if (transferInProgress.getAsBoolean()) {
      responder.putOff(request.session(), request.sequence());
    } else {
      appendToLog.accept(new Write(request.session(), request.sequence(), request.operation()));
    }
  }

  /** Answers the client of an applied write, if this leader appended the entry. */
  void applied(Entry entry, Write write, @Nullable Executed executed) {
    if (isOwn(entry)) {
      responder.executed(write, executed);
    }
  }

  /** Answers the client of an opened session, if this leader appended the entry. */
  void opened(Entry entry, OpenSession opening, Session session) {
    if (isOwn(entry)) {
      responder.opened(opening, session);
    }
  }

  private boolean isOwn(Entry entry) {
    return state.leads() && entry.term() == state.term();
  }

  /** Serves the follower reads that were waiting for entries to be applied. */
  void applied() {
    followerReads.proceed();
  }

  void start() {
    sessionLimiter.start();
  }

  /** Redirects the clients of unfinished reads and writes when this leader steps down. */
  void giveUp(long ledTerm) {
    reads.giveUp();
    for (long index = state.commitIndex() + 1; index <= log.lastIndex(); index++) {
      Entry entry = log.entry(index);
      if (entry.term() == ledTerm) {
        responder.giveUp(entry.command());
      }
    }
  }
}
