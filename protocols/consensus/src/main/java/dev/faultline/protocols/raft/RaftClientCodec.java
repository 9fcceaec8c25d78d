package dev.faultline.protocols.raft;

import dev.faultline.protocols.raft.RaftMessage.Answer;
import dev.faultline.protocols.raft.RaftMessage.ClientRequest;
import dev.faultline.protocols.raft.RaftMessage.FromOperator;
import dev.faultline.protocols.raft.RaftMessage.Internal;
import dev.faultline.protocols.raft.RaftMessage.NotLeader;
import dev.faultline.protocols.raft.RaftMessage.SessionExpired;
import dev.faultline.protocols.raft.RaftMessage.SessionOpened;
import dev.faultline.protocols.raft.RaftMessage.SessionRequest;
import dev.faultline.protocols.raft.RaftMessage.ToOperator;
import dev.faultline.protocols.replicated.KvClient;
import dev.faultline.protocols.replicated.Reply;
import dev.faultline.protocols.replicated.Session;
import dev.faultline.protocols.replicated.Wire;
import dev.faultline.service.KvOperation;
import org.jspecify.annotations.Nullable;

/** Converts client requests and replies to and from Raft messages. */
public final class RaftClientCodec implements Wire<RaftMessage> {
  private final boolean opensSessions;

  public RaftClientCodec(RaftConfig config) {
    this.opensSessions = config.sessions() > 0;
  }

  /** Returns a client's request timeout, and its backoff after a redirect without a leader hint. */
  public static KvClient.Patience timeouts(RaftConfig config) {
    return new KvClient.Patience(config.clientRetry(), config.heartbeat());
  }

  @Override
  public RaftMessage request(Session session, long sequence, KvOperation operation) {
    return new ClientRequest(session, sequence, operation);
  }

  @Override
  public @Nullable RaftMessage openSession(Session asking, long sequence) {
    return opensSessions ? new SessionRequest(asking, sequence) : null;
  }

  @Override
  public @Nullable Reply reply(RaftMessage message) {
    return switch (message) {
      case Answer(var session, var sequence, var result) ->
          new Reply.Done(session, sequence, result);
      case SessionOpened(var session, var sequence, var opened) ->
          new Reply.Opened(session, sequence, opened);
      case SessionExpired(var session, var sequence) -> new Reply.Expired(session, sequence);
      case NotLeader(var session, var sequence, var hint) ->
          new Reply.AskElsewhere(session, sequence, hint);
      case ClientRequest request -> null;
      case SessionRequest request -> null;
      case Internal internal -> null;
      case FromOperator request -> null;
      case ToOperator answer -> null;
    };
  }

  /** Converts a reply to the message that a server sends. */
  static RaftMessage message(Reply reply) {
    return switch (reply) {
      case Reply.Done(var session, var sequence, var result) ->
          new Answer(session, sequence, result);
      case Reply.Opened(var session, var sequence, var opened) ->
          new SessionOpened(session, sequence, opened);
      case Reply.Expired(var session, var sequence) -> new SessionExpired(session, sequence);
      case Reply.AskElsewhere(var session, var sequence, var hint) ->
          new NotLeader(session, sequence, hint);
    };
  }
}
