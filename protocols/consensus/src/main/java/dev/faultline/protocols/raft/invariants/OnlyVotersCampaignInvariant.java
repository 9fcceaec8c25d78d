package dev.faultline.protocols.raft.invariants;

import dev.faultline.check.Verdicts;
import dev.faultline.check.ViolationMessage;
import dev.faultline.protocols.consensus.common.ConsensusInvariant;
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
import dev.faultline.values.NodeIdMap;
import java.util.List;
import java.util.TreeMap;

/**
 * Checks that only voters start elections. While a server's newest configuration is uncommitted,
 * being a voter in an earlier one suffices, back to the last committed one (dissertation, section
 * 4.2.2).
 */
public final class OnlyVotersCampaignInvariant extends ConsensusInvariant {
  private final List<NodeId> initialMembers;
  private final NodeIdMap<MembershipView> views = new NodeIdMap<>();

  private static final class MembershipView {
    private final Member self;

    /** The configurations by log index. Those after the active one were seen before a restart. */
    private final TreeMap<Long, Configuration> configurations = new TreeMap<>();

    private long activeIndex;
    private long commitIndex;

    MembershipView(Member self, Configuration initial) {
      this.self = self;
      configurations.put(0L, initial);
    }

    void restart() {
      activeIndex = 0;
      commitIndex = 0;
    }

    void adopt(Configured configured) {
      activeIndex = configured.index();
      configurations.tailMap(activeIndex, true).clear();
      configurations.put(activeIndex, configured.configuration());
    }

    boolean mayCampaign() {
      long committed = configurations.floorKey(Math.min(commitIndex, activeIndex));
      return configurations.subMap(committed, true, activeIndex, true).values().stream()
          .anyMatch(configuration -> configuration.isVoter(self));
    }
  }

  public OnlyVotersCampaignInvariant(List<NodeId> initialMembers) {
    super(
        "raft/voters-stand",
        "A non-voter may not know what the others decided. If it starts an election, it can"
            + " depose a healthy leader.",
        RaftFactSummarizer::rightToCampaign,
        List.of(
            FoundBlankDisk.class,
            Recovered.class,
            Configured.class,
            Committed.class,
            SnapshotInstalled.class,
            SnapshotLoaded.class,
            BecamePreCandidate.class,
            BecameCandidate.class));
    this.initialMembers = List.copyOf(initialMembers);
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
        node,
        server ->
            new MembershipView(Member.initial(server), Configuration.initial(initialMembers)));
  }

  private void check(long term, NodeId node, Verdicts verdicts) {
    if (!viewOf(node).mayCampaign()) {
      verdicts.violated(
          List.of(verdicts.sighting()),
          ViolationMessage.of("%s campaigns in term %d, although it is not a voter", node, term));
    }
  }
}
