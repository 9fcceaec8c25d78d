package dev.faultline.protocols.multipaxos;

import dev.faultline.node.Context;
import dev.faultline.protocols.multipaxos.MultiPaxosConduct.ReadsBegan;
import dev.faultline.protocols.multipaxos.MultiPaxosMessage.ClientRequest;
import dev.faultline.protocols.multipaxos.MultiPaxosMessage.ReadSlot;
import dev.faultline.protocols.replicated.Answers;
import dev.faultline.protocols.replicated.LeaderReads;
import dev.faultline.values.NodeId;

/**
 * Serves a leader's reads without using a slot, once the leader has executed all that earlier
 * leaders may have acknowledged.
 */
final class MultiPaxosLeaderReads extends LeaderReads<MultiPaxosLeaderReads.Read> {
  private final Context<MultiPaxosMessage> context;
  private final Storage storage;
  private final ServerState state;
  private final Leader leader;
  private final Answers<MultiPaxosMessage> answers;

  /** The last ballot under which this server, as leader, answered reads. */
  private Ballot begunUnder = Ballot.NONE;

  /** A pending read request. */
  sealed interface Read {
    /** A client's read. */
    record OfClient(ClientRequest request) implements Read {}

    /** Another server's request for a read slot; the response echoes {@code number}. */
    record OfServer(NodeId server, long number) implements Read {}
  }

  MultiPaxosLeaderReads(
      Context<MultiPaxosMessage> context,
      Storage storage,
      ServerState state,
      Leader leader,
      Replication replication,
      Answers<MultiPaxosMessage> answers) {
    super(replication);
    this.context = context;
    this.storage = storage;
    this.state = state;
    this.leader = leader;
    this.answers = answers;
  }

  @Override
  protected boolean isReady() {
    return leader.knowsAcknowledged();
  }

  @Override
  protected void begin(boolean alone) {
    if (state.ballot().isAbove(begunUnder)) {
      begunUnder = state.ballot();
      context.report(new ReadsBegan(begunUnder, storage.slots().chosen(), alone));
    }
  }

  @Override
  protected void answer(Read read) {
    switch (read) {
      case Read.OfClient(ClientRequest request) ->
          answers.read(request.session(), request.sequence(), request.operation());
      case Read.OfServer(NodeId server, long number) ->
          context.send(server, new ReadSlot(state.ballot(), number, storage.slots().chosen()));
    }
  }

  /** Redirects a client. Servers get no response, since they notice a leader change themselves. */
  @Override
  protected void refuse(Read read) {
    if (read instanceof Read.OfClient(ClientRequest request)) {
      answers.refuse(request.session(), request.sequence());
    }
  }
}
