package dev.faultline.protocols.multipaxos;

import dev.faultline.node.Context;
import dev.faultline.protocols.multipaxos.MultiPaxosDiagnosticFact.ReadsBegan;
import dev.faultline.protocols.multipaxos.MultiPaxosMessage.ClientRequest;
import dev.faultline.protocols.multipaxos.MultiPaxosMessage.ReadSlot;
import dev.faultline.protocols.replicated.ClientResponder;
import dev.faultline.protocols.replicated.LeaderReads;
import dev.faultline.values.NodeId;

/**
 * Serves reads on the leader without proposing them. Reads wait until the leader has executed every
 * write that an earlier leader may have acknowledged.
 */
final class MultiPaxosLeaderReads extends LeaderReads<MultiPaxosLeaderReads.Read> {
  private final Context<MultiPaxosMessage> context;
  private final Storage storage;
  private final ServerState state;
  private final Leader leader;
  private final ClientResponder<MultiPaxosMessage> responder;

  private Ballot lastBallotWithReads = Ballot.NONE;

  sealed interface Read {
    record OfClient(ClientRequest request) implements Read {}

    /** A follower's ReadIndex request; the response echoes {@code number}. */
    record OfServer(NodeId server, long number) implements Read {}
  }

  MultiPaxosLeaderReads(
      Context<MultiPaxosMessage> context,
      Storage storage,
      ServerState state,
      Leader leader,
      Replication replication,
      ClientResponder<MultiPaxosMessage> responder) {
    super(replication);
    this.context = context;
    this.storage = storage;
    this.state = state;
    this.leader = leader;
    this.responder = responder;
  }

  @Override
  protected boolean isReady() {
    return leader.hasExecutedEarlierWrites();
  }

  @Override
  protected void begin(boolean alone) {
    if (state.ballot().isAbove(lastBallotWithReads)) {
      lastBallotWithReads = state.ballot();
      context.report(new ReadsBegan(lastBallotWithReads, storage.slots().chosen(), alone));
    }
  }

  @Override
  protected void answer(Read read) {
    switch (read) {
      case Read.OfClient(ClientRequest request) ->
          responder.read(request.session(), request.sequence(), request.operation());
      case Read.OfServer(NodeId server, long number) ->
          context.send(server, new ReadSlot(state.ballot(), number, storage.slots().chosen()));
    }
  }

  /** Redirects a client. Servers get no response, since they notice a leader change themselves. */
  @Override
  protected void refuse(Read read) {
    if (read instanceof Read.OfClient(ClientRequest request)) {
      responder.refuse(request.session(), request.sequence());
    }
  }
}
