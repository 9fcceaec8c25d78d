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
import dev.faultline.trace.Crashed;
import dev.faultline.trace.Fact;
import dev.faultline.trace.Wiped;
import dev.faultline.values.NodeId;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;

/** Draws, for each key, the ballots that each server has last begun, promised and accepted. */
final class PaxosStateView implements StateView {
  private static final String PROPOSER = "proposing";
  private static final String PROMISED = "last promise";
  private static final String ACCEPTED = "last accepted";
  private static final String LEARNED = "learned";

  private final Shapes shapes;
  private final TableShape keys;

  /** For each server, the keys for which it has proposed or learned since it started. */
  private final Map<NodeId, Set<String>> inMemory = new HashMap<>();

  PaxosStateView(Shapes shapes) {
    this.shapes = shapes;
    keys = shapes.table("Key", PROPOSER, PROMISED, ACCEPTED, LEARNED);
  }

  @Override
  public void on(Fact fact, NodeId node) {
    switch (fact) {
      case Proposed(String key, String value) -> {
        if (keysOf(node).add(key)) {
          keys.set(key, node, PROPOSER, "asked for " + value, Tone.NEUTRAL);
        }
      }
      case BallotStarted(String key, Ballot ballot) -> {
        keysOf(node).add(key);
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
        keysOf(node).add(learned.key());
        keys.set(learned.key(), node, PROPOSER, "", Tone.NEUTRAL);
        keys.set(learned.key(), node, LEARNED, learned.proposal().value(), Tone.GOOD);
        if (learned.counted()) {
          shapes.keyMoment("decision");
        }
      }
      case Crashed crashed -> {
        for (String key : keysOf(node)) {
          keys.set(key, node, PROPOSER, "", Tone.NEUTRAL);
          keys.set(key, node, LEARNED, "", Tone.NEUTRAL);
        }
        inMemory.remove(node);
      }
      case Wiped wiped -> keys.clear(node);
      default -> {}
    }
  }

  private Set<String> keysOf(NodeId node) {
    return inMemory.computeIfAbsent(node, first -> new LinkedHashSet<>());
  }
}
