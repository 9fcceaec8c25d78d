package dev.faultline.protocols.raft.invariants;

import dev.faultline.check.Claim;
import dev.faultline.check.Invariant;
import dev.faultline.check.Verdicts;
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
import java.util.Optional;
import java.util.Set;

/**
 * Checks that a leader has distinct votes of a majority in its term (paper, section 5.2), or of
 * both majorities during joint consensus (section 6). A violation seldom leads to two leaders, so
 * this check detects the root cause. A candidate with a new disk is a new member, unaware of its
 * earlier campaigns.
 */
public final class ElectedByMajority implements Invariant {
  private final Configuration initial;
  private final Map<NodeId, Configuration> configurations = new HashMap<>();
  private final Map<NodeId, Candidacy> candidacies = new HashMap<>();

  /** The servers that voted for a candidate, in the latest term in which any did. */
  private record Candidacy(long term, Set<NodeId> voters) {
    static final Candidacy NONE = new Candidacy(0, Set.of());

    boolean hasMajority(List<Member> electorate) {
      long votes = electorate.stream().filter(each -> voters.contains(each.server())).count();
      return votes > electorate.size() / 2;
    }
  }

  /**
   * @param servers the initial members
   */
  public ElectedByMajority(List<NodeId> servers) {
    initial = Configuration.initial(servers);
  }

  @Override
  public String name() {
    return "raft/elected-by-majority";
  }

  @Override
  public String reason() {
    return "Any two majorities share a server, which keeps rivals from being elected at the same"
        + " time. A leader without a majority can have a rival.";
  }

  @Override
  public Optional<Claim> claim(Fact fact, NodeId node) {
    return RaftClaimExtractor.leaderOfTerm(fact, node);
  }

  @Override
  public boolean seesCause() {
    return true;
  }

  @Override
  public List<Class<? extends Fact>> observes() {
    return List.of(
        FoundBlankDisk.class, Recovered.class, Configured.class, Voted.class, BecameLeader.class);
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
