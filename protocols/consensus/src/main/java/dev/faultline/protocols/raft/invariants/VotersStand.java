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
 * Only a server that has a vote stands for election, by the newest configuration in its log or, as
 * long as that is not committed, by one before it that may still be in force elsewhere
 * (dissertation, section 4.2.2).
 */
public final class VotersStand implements Invariant {
  private final List<NodeId> servers;
  private final Map<NodeId, Knowledge> knowledge = new HashMap<>();

  /** What a server knows about its place in the system. */
  private static final class Knowledge {
    private final Member self;

    /** By index; those behind the one in force are of an earlier life. */
    private final TreeMap<Long, Configuration> configurations = new TreeMap<>();

    private long inForce;
    private long commitIndex;

    Knowledge(Member self, Configuration initial) {
      this.self = self;
      configurations.put(0L, initial);
    }

    void startLife() {
      inForce = 0;
      commitIndex = 0;
    }

    void goBy(Configured configured) {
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
   * @param servers the members that the system starts with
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
    return "A server that has no vote may not know what the others decided. If it stands for"
        + " election, it can push out a leader that works.";
  }

  @Override
  public Optional<Claim> claim(Fact fact, NodeId node) {
    return RaftClaims.rightToStand(fact, node);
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
          knowledge.put(node, new Knowledge(new Member(node, blank.disk()), Configuration.NONE));
      case Recovered recovered -> knowledgeOf(node).startLife();
      case Configured configured -> knowledgeOf(node).goBy(configured);
      case Committed committed -> knowledgeOf(node).commitIndex = committed.index();
      case OfSnapshot committed -> knowledgeOf(node).commitIndex = committed.index();
      case BecamePreCandidate candidate -> judge(candidate.term(), node, verdicts);
      case BecameCandidate candidate -> judge(candidate.term(), node, verdicts);
      default -> {}
    }
  }

  private Knowledge knowledgeOf(NodeId node) {
    return knowledge.computeIfAbsent(
        node, server -> new Knowledge(Member.initial(server), Configuration.initial(servers)));
  }

  private void judge(long term, NodeId node, Verdicts verdicts) {
    if (!knowledgeOf(node).mayStand()) {
      verdicts.violated(
          List.of(verdicts.sighting()),
          "%s stands for election in term %d and has no vote",
          node,
          term);
    }
  }
}
