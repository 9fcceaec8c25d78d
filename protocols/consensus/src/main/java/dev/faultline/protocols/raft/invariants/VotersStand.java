package dev.faultline.protocols.raft.invariants;

import dev.faultline.check.Claim;
import dev.faultline.check.Invariant;
import dev.faultline.check.Verdicts;
import dev.faultline.protocols.raft.RaftFact;
import dev.faultline.protocols.raft.RaftFact.BecameCandidate;
import dev.faultline.protocols.raft.RaftFact.BecamePreCandidate;
import dev.faultline.protocols.raft.RaftFact.Committed;
import dev.faultline.protocols.raft.RaftFact.Configured;
import dev.faultline.protocols.raft.RaftFact.FoundBlankDisk;
import dev.faultline.protocols.raft.RaftFact.OfSnapshot;
import dev.faultline.protocols.raft.RaftFact.Recovered;
import dev.faultline.protocols.raft.RaftFact.SnapshotInstalled;
import dev.faultline.protocols.raft.RaftFact.SnapshotLoaded;
import dev.faultline.protocols.replicated.Configuration;
import dev.faultline.protocols.replicated.Member;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Checks that only voters campaign: voters in the newest configuration in their log or, while that
 * is uncommitted, in an earlier one that may still be active elsewhere (dissertation, section
 * 4.2.2).
 */
public final class VotersStand implements Invariant {
  private final List<NodeId> servers;
  private final Map<NodeId, MembershipView> views = new HashMap<>();

  /** A server's own view of its membership. */
  private static final class MembershipView {
    private final Member self;

    /** The configurations by index; those after the active one are from an earlier incarnation. */
    private final TreeMap<Long, Configuration> configurations = new TreeMap<>();

    private long inForce;
    private long commitIndex;

    MembershipView(Member self, Configuration initial) {
      this.self = self;
      configurations.put(0L, initial);
    }

    void restart() {
      inForce = 0;
      commitIndex = 0;
    }

    void adopt(Configured configured) {
      inForce = configured.index();
      configurations.tailMap(inForce, true).clear();
      configurations.put(inForce, configured.configuration());
    }

    boolean mayStand() {
      long committed = configurations.floorKey(Math.min(commitIndex, inForce));
      return configurations.subMap(committed, true, inForce, true).values().stream()
          .anyMatch(configuration -> configuration.isVoter(self));
    }
  }

  /**
   * @param servers the initial members
   */
  public VotersStand(List<NodeId> servers) {
    this.servers = List.copyOf(servers);
  }

  @Override
  public String name() {
    return "raft/voters-stand";
  }

  @Override
  public String reason() {
    return "A non-voter may not know what the others decided. If it starts an election, it can"
        + " depose a healthy leader.";
  }

  @Override
  public Optional<Claim> claim(Fact fact, NodeId node) {
    return RaftClaimExtractor.rightToCampaign(fact, node);
  }

  @Override
  public List<Class<? extends Fact>> observes() {
    return List.of(
        FoundBlankDisk.class,
        Recovered.class,
        Configured.class,
        Committed.class,
        SnapshotInstalled.class,
        SnapshotLoaded.class,
        BecamePreCandidate.class,
        BecameCandidate.class);
  }

  @Override
  public void on(Fact fact, NodeId node, Verdicts verdicts) {
    switch ((RaftFact) fact) {
      case FoundBlankDisk blank ->
          views.put(node, new MembershipView(new Member(node, blank.disk()), Configuration.NONE));
      case Recovered recovered -> viewOf(node).restart();
      case Configured configured -> viewOf(node).adopt(configured);
      case Committed committed -> viewOf(node).commitIndex = committed.index();
      case OfSnapshot committed -> viewOf(node).commitIndex = committed.index();
      case BecamePreCandidate candidate -> check(candidate.term(), node, verdicts);
      case BecameCandidate candidate -> check(candidate.term(), node, verdicts);
      default -> {}
    }
  }

  private MembershipView viewOf(NodeId node) {
    return views.computeIfAbsent(
        node, server -> new MembershipView(Member.initial(server), Configuration.initial(servers)));
  }

  private void check(long term, NodeId node, Verdicts verdicts) {
    if (!viewOf(node).mayStand()) {
      verdicts.violated(
          List.of(verdicts.sighting()),
          "%s stands for election in term %d and has no vote",
          node,
          term);
    }
  }
}
