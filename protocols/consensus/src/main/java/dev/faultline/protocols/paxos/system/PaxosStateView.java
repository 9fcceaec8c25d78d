package dev.faultline.protocols.paxos.system;

import dev.faultline.protocols.paxos.Ballot;
import dev.faultline.protocols.paxos.PaxosFact.BallotStarted;
import dev.faultline.protocols.paxos.PaxosFact.Issued;
import dev.faultline.protocols.paxos.PaxosFact.Learned;
import dev.faultline.protocols.paxos.PaxosFact.Promised;
import dev.faultline.protocols.paxos.PaxosFact.ProposalAccepted;
import dev.faultline.protocols.paxos.PaxosFact.Proposed;
import dev.faultline.protocols.paxos.Proposal;
import dev.faultline.stateview.Shapes;
import dev.faultline.stateview.StateView;
import dev.faultline.stateview.TableShape;
import dev.faultline.stateview.Tone;
import dev.faultline.trace.Fact;
import dev.faultline.trace.Wiped;
import dev.faultline.values.NodeId;

/** Draws, for each key, the ballots that each server has last begun, promised and accepted. */
final class PaxosStateView implements StateView {
  private static final String PROPOSER = "last ballot as proposer";
  private static final String PROMISED = "last promise";
  private static final String ACCEPTED = "last accepted";
  private static final String LEARNED = "learned";

  private final Shapes shapes;
  private final TableShape keys;

  PaxosStateView(Shapes shapes) {
    this.shapes = shapes;
    keys = shapes.table("Key", PROPOSER, PROMISED, ACCEPTED, LEARNED);
  }

  @Override
  public void on(Fact fact, NodeId node) {
    switch (fact) {
      case Proposed(String key, String value) ->
          keys.set(key, node, PROPOSER, "asked for " + value, Tone.NEUTRAL);
      case BallotStarted(String key, Ballot ballot) -> {
        keys.set(key, node, PROPOSER, ballot + ", phase 1", Tone.PENDING);
        if (ballot.round() > 1) {
          shapes.keyMoment("higher ballot");
        }
      }
      case Issued(String key, Proposal proposal) ->
          keys.set(key, node, PROPOSER, proposal.ballot() + ", phase 2", Tone.PENDING);
      case Promised promise ->
          keys.set(promise.key(), node, PROMISED, promise.ballot().toString(), Tone.NEUTRAL);
      case ProposalAccepted(String key, Proposal proposal) -> {
        // To accept a ballot is also to promise it.
        keys.set(key, node, PROMISED, proposal.ballot().toString(), Tone.NEUTRAL);
        keys.set(key, node, ACCEPTED, proposal.toString(), Tone.PENDING);
      }
      case Learned learned -> {
        keys.set(learned.key(), node, LEARNED, learned.proposal().value(), Tone.GOOD);
        if (learned.counted()) {
          shapes.keyMoment("decision");
        }
      }
      case Wiped wiped -> keys.clear(node);
      default -> {}
    }
  }
}
