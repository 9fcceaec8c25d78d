package dev.faultline.protocols.raft.invariants;

import dev.faultline.check.Verdicts;
import dev.faultline.protocols.consensus.common.ConsensusInvariant;
import dev.faultline.protocols.raft.RaftFact;
import dev.faultline.protocols.raft.RaftFact.BecameLeader;
import dev.faultline.protocols.raft.RaftFact.Configured;
import dev.faultline.protocols.raft.RaftFact.FoundBlankDisk;
import dev.faultline.protocols.raft.RaftFact.Recovered;
import dev.faultline.protocols.raft.RaftFact.Voted;
import dev.faultline.protocols.replicated.Configuration;
import dev.faultline.protocols.replicated.Member;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Checks that a new leader has votes from a majority in its term (paper, section 5.2), or from both
 * majorities during joint consensus (section 6). Without this check, such a bug would show only in
 * the rare runs with two leaders. Votes for a candidate are forgotten when it loses its disk.
 */
public final class ElectedByMajority extends ConsensusInvariant.RootCause {
  private final Configuration initial;
  private final Map<NodeId, Configuration> configurations = new HashMap<>();
  private final Map<NodeId, Candidacy> candidacies = new HashMap<>();

  /** The latest term in which a candidate received votes, and the servers that gave them. */
  private record Candidacy(long term, Set<NodeId> voters) {
    static final Candidacy NONE = new Candidacy(0, Set.of());

    boolean hasMajority(List<Member> electorate) {
      long votes = electorate.stream().filter(each -> voters.contains(each.server())).count();
      return votes > electorate.size() / 2;
    }
  }

  public ElectedByMajority(List<NodeId> initialMembers) {
    super(
        "raft/elected-by-majority",
        "Any two majorities share a server, which keeps rivals from being elected at the same"
            + " time. A leader without a majority can have a rival.",
        RaftFactSummarizer::leaderOfTerm,
        List.of(
            FoundBlankDisk.class,
            Recovered.class,
            Configured.class,
            Voted.class,
            BecameLeader.class));
    initial = Configuration.initial(initialMembers);
  }

  @Override
  public void on(Fact fact, NodeId node, Verdicts verdicts) {
    switch ((RaftFact) fact) {
      case FoundBlankDisk blank -> candidacies.remove(node);
      case Voted vote -> count(vote, node);
      case BecameLeader elected -> check(elected, node, verdicts);
      case Configured configured -> configurations.put(node, configured.configuration());
      case Recovered recovered -> configurations.remove(node);
      default -> {}
    }
  }

  private void count(Voted vote, NodeId voter) {
    Candidacy candidacy = candidacies.getOrDefault(vote.candidate(), Candidacy.NONE);
    if (vote.term() > candidacy.term()) {
      candidacy = new Candidacy(vote.term(), new HashSet<>());
      candidacies.put(vote.candidate(), candidacy);
    }
    if (vote.term() == candidacy.term()) {
      candidacy.voters().add(voter);
    }
  }

  private void check(BecameLeader elected, NodeId node, Verdicts verdicts) {
    Candidacy candidacy = candidacies.getOrDefault(node, Candidacy.NONE);
    Configuration members = configurations.getOrDefault(node, initial);
    if (candidacy.term() != elected.term()
        || !candidacy.hasMajority(members.voters())
        || (members.isJoint() && !candidacy.hasMajority(members.outgoing()))) {
      verdicts.violated(
          List.of(verdicts.sighting()),
          "%s became leader of term %d without the votes of a majority",
          node,
          elected.term());
    }
  }
}
