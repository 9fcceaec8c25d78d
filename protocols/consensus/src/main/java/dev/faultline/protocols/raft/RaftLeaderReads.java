package dev.faultline.protocols.raft;

import dev.faultline.node.Context;
import dev.faultline.protocols.raft.RaftDiagnosticFact.ReadsBegan;
import dev.faultline.protocols.raft.RaftMessage.ClientRequest;
import dev.faultline.protocols.raft.RaftMessage.ReadIndex;
import dev.faultline.protocols.replicated.ClientResponder;
import dev.faultline.protocols.replicated.LeaderReads;
import dev.faultline.values.NodeId;

/**
 * Serves reads on the leader, by ReadIndex or by lease, once it has committed an entry of its own
 * term (dissertation, sections 6.4 and 6.4.1).
 */
final class RaftLeaderReads extends LeaderReads<RaftLeaderReads.Read> {
  private final Context<RaftMessage> context;
  private final RaftRules rules;
  private final RaftLog log;
  private final ServerState state;
  private final ClientResponder<RaftMessage> responder;

  private long lastTermWithReads;
  private long examinedTerm;
  private long examinedTermAtCommit;

  sealed interface Read {
    record OfClient(ClientRequest request) implements Read {}

    /** A follower's request for a read index; the response echoes {@code number}. */
    record OfFollower(NodeId follower, long number) implements Read {}

    /** An admin request that needs confirmed leadership; the action only sends the response. */
    record OfOperator(Runnable answer) implements Read {}
  }

  RaftLeaderReads(
      Context<RaftMessage> context,
      RaftRules rules,
      RaftLog log,
      ServerState state,
      Replication replication,
      ClientResponder<RaftMessage> responder) {
    super(replication);
    this.context = context;
    this.rules = rules;
    this.log = log;
    this.state = state;
    this.responder = responder;
  }

  @Override
  protected boolean isReady(Read read) {
    long termAtCommit = log.termAt(state.commitIndex());
    return switch (read) {
      case Read.OfClient client -> rules.knowsCommitted(termAtCommit, state.term());
      case Read.OfOperator operator -> rules.knowsCommitted(termAtCommit, state.term());
      case Read.OfFollower follower -> rules.mayTellIndex(termAtCommit, state.term());
    };
  }

  @Override
  protected boolean readinessMayHaveChanged() {
    long termAtCommit = log.termAt(state.commitIndex());
    boolean changed = termAtCommit != examinedTermAtCommit || state.term() != examinedTerm;
    examinedTermAtCommit = termAtCommit;
    examinedTerm = state.term();
    return changed;
  }

  @Override
  protected void begin(boolean alone) {
    if (state.term() > lastTermWithReads) {
      lastTermWithReads = state.term();
      context.report(new ReadsBegan(lastTermWithReads, alone));
    }
  }

  /**
   * Serves a read from the current state, which is at least as new as the commit index at the
   * read's arrival: entries are applied in the same event that commits them.
   */
  @Override
  protected void answer(Read read) {
    switch (read) {
      case Read.OfClient(ClientRequest request) ->
          responder.read(request.session(), request.sequence(), request.operation());
      case Read.OfFollower(NodeId follower, long number) ->
          context.send(follower, new ReadIndex(state.term(), number, state.commitIndex()));
      case Read.OfOperator(Runnable answer) -> answer.run();
    }
  }

  /** Redirects a client. Followers notice a leader change themselves; the admin client retries. */
  @Override
  protected void refuse(Read read) {
    if (read instanceof Read.OfClient(ClientRequest request)) {
      responder.refuse(request.session(), request.sequence());
    }
  }
}
