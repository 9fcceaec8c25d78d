package dev.faultline.protocols.paxos.invariants;

import dev.faultline.check.Claim;
import dev.faultline.check.Invariant;
import dev.faultline.check.Sighting;
import dev.faultline.check.Verdicts;
import dev.faultline.protocols.paxos.Ballot;
import dev.faultline.protocols.paxos.PaxosFact;
import dev.faultline.protocols.paxos.PaxosFact.Promised;
import dev.faultline.protocols.paxos.PaxosFact.ProposalAccepted;
import dev.faultline.protocols.paxos.Proposal;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * An acceptor takes part in no ballot below one that it has answered, and tells of the highest
 * proposal that it has accepted, whatever restarts come between (section 2.2, P1a and P2c; section
 * 2.5).
 */
final class PromisesGrow implements Invariant {
  private final String protocol;
  private final Map<Place, Memory> memories = new HashMap<>();

  private record Place(NodeId acceptor, String key) {}

  /** What an acceptor has to remember about a key. */
  private static final class Memory {
    private @Nullable Ballot answered;
    private @Nullable Sighting answeredSeen;
    private @Nullable Proposal accepted;
    private @Nullable Sighting acceptedSeen;
  }

  PromisesGrow(String protocol) {
    this.protocol = protocol;
  }

  @Override
  public String name() {
    return protocol + "/promises-grow";
  }

  @Override
  public String reason() {
    return "A server has to keep its word, even when it restarts. If it forgets what it accepted,"
        + " others can decide for another value, though a client was perhaps told the first.";
  }

  @Override
  public Optional<Claim> claim(Fact fact, NodeId node) {
    return PaxosClaims.memoryOfAcceptor(fact, node);
  }

  @Override
  public List<Class<? extends Fact>> observes() {
    return List.of(Promised.class, ProposalAccepted.class);
  }

  @Override
  public void on(Fact fact, NodeId node, Verdicts verdicts) {
    switch ((PaxosFact) fact) {
      case Promised promised -> {
        Memory memory = memory(node, promised.key());
        answer(memory, promised.ballot(), node, verdicts);
        tell(memory, promised, node, verdicts);
      }
      case ProposalAccepted accepted -> {
        Memory memory = memory(node, accepted.key());
        answer(memory, accepted.proposal().ballot(), node, verdicts);
        memory.accepted = accepted.proposal();
        memory.acceptedSeen = verdicts.sighting();
      }
      default -> {}
    }
  }

  private Memory memory(NodeId node, String key) {
    return memories.computeIfAbsent(new Place(node, key), place -> new Memory());
  }

  private static void answer(Memory memory, Ballot ballot, NodeId node, Verdicts verdicts) {
    if (memory.answered != null
        && memory.answeredSeen != null
        && ballot.compareTo(memory.answered) < 0) {
      verdicts.violated(
          List.of(memory.answeredSeen, verdicts.sighting()),
          "%s answered ballot %s after ballot %s",
          node,
          ballot,
          memory.answered);
    }
    memory.answered = ballot;
    memory.answeredSeen = verdicts.sighting();
  }

  private static void tell(Memory memory, Promised promised, NodeId node, Verdicts verdicts) {
    if (memory.accepted == null || memory.acceptedSeen == null) {
      return;
    }
    Ballot accepted = memory.accepted.ballot();
    boolean told =
        promised
            .accepted()
            .filter(proposal -> proposal.ballot().compareTo(accepted) >= 0)
            .isPresent();
    if (!told) {
      verdicts.violated(
          List.of(memory.acceptedSeen, verdicts.sighting()),
          "%s promised ballot %s and did not tell that it had accepted %s",
          node,
          promised.ballot(),
          memory.accepted);
    }
  }
}
