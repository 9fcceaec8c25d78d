package dev.faultline.protocols.multipaxos;

import dev.faultline.protocols.multipaxos.MultiPaxosMessage.ClientRequest;
import dev.faultline.protocols.multipaxos.MultiPaxosMessage.NotLeader;
import dev.faultline.protocols.multipaxos.MultiPaxosMessage.Result;
import dev.faultline.protocols.multipaxos.MultiPaxosMessage.SessionExpired;
import dev.faultline.protocols.multipaxos.MultiPaxosMessage.SessionOpened;
import dev.faultline.protocols.multipaxos.MultiPaxosMessage.SessionRequest;
import dev.faultline.protocols.replicated.KvClient;
import dev.faultline.protocols.replicated.Reply;
import dev.faultline.protocols.replicated.Session;
import dev.faultline.protocols.replicated.Wire;
import dev.faultline.service.KvOperation;
import org.jspecify.annotations.Nullable;

/** Converts client requests and replies to and from Multi-Paxos messages. */
public final class MultiPaxosClientCodec implements Wire<MultiPaxosMessage> {
  private final boolean opensSessions;

  public MultiPaxosClientCodec(MultiPaxosConfig config) {
    this.opensSessions = config.sessions() > 0;
  }

  /** Returns a client's request timeout, and its backoff after a redirect without a leader hint. */
  public static KvClient.Patience timeouts(MultiPaxosConfig config) {
    return new KvClient.Patience(config.clientRetry(), config.heartbeat());
  }

  @Override
  public MultiPaxosMessage request(Session session, long sequence, KvOperation operation) {
    return new ClientRequest(session, sequence, operation);
  }

  @Override
  public @Nullable MultiPaxosMessage openSession(Session asking, long sequence) {
    return opensSessions ? new SessionRequest(asking, sequence) : null;
  }

  @Override
  public @Nullable Reply reply(MultiPaxosMessage message) {
    return switch (message) {
      case Result(var session, var sequence, var result) ->
          new Reply.Done(session, sequence, result);
      case SessionOpened(var session, var sequence, var opened) ->
          new Reply.Opened(session, sequence, opened);
      case SessionExpired(var session, var sequence) -> new Reply.Expired(session, sequence);
      case NotLeader(var session, var sequence, var hint) ->
          new Reply.AskElsewhere(session, sequence, hint);
      case ClientRequest request -> null;
      case SessionRequest request -> null;
      case MultiPaxosMessage.Internal internal -> null;
      case MultiPaxosMessage.Operators operators -> null;
    };
  }

  /** Converts a reply to the message that a server sends. */
  static MultiPaxosMessage message(Reply reply) {
    return switch (reply) {
      case Reply.Done(var session, var sequence, var result) ->
          new Result(session, sequence, result);
      case Reply.Opened(var session, var sequence, var opened) ->
          new SessionOpened(session, sequence, opened);
      case Reply.Expired(var session, var sequence) -> new SessionExpired(session, sequence);
      case Reply.AskElsewhere(var session, var sequence, var hint) ->
          new NotLeader(session, sequence, hint);
    };
  }
}
