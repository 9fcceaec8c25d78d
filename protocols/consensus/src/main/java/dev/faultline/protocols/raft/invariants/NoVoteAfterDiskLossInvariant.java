package dev.faultline.protocols.raft.invariants;

import dev.faultline.check.Sighting;
import dev.faultline.check.Verdicts;
import dev.faultline.check.ViolationMessage;
import dev.faultline.protocols.consensus.common.ConsensusInvariant;
import dev.faultline.protocols.raft.RaftFact.Appended;
import dev.faultline.protocols.raft.RaftFact.FoundBlankDisk;
import dev.faultline.protocols.raft.RaftFact.SnapshotInstalled;
import dev.faultline.protocols.raft.RaftFact.Voted;
import dev.faultline.protocols.replicated.Configuration;
import dev.faultline.protocols.replicated.Member;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import dev.faultline.values.NodeIdMap;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Checks that a server that lost its disk votes and accepts entries only after a configuration
 * names its new disk ID (Kafka, KIP-853). Without this check, such a bug would show only much
 * later, as a lost committed entry.
 */
public final class NoVoteAfterDiskLossInvariant extends ConsensusInvariant.RootCause {
  /** The current identity of each server that started with a blank disk. */
  private final NodeIdMap<Newcomer> newcomers = new NodeIdMap<>();

  private final Set<Member> named = new HashSet<>();

  private record Newcomer(Member member, Sighting blank) {}

  public NoVoteAfterDiskLossInvariant() {
    super(
        "raft/members-take-part",
        "A server that lost its disk has forgotten whom it voted for and what it had stored. If"
            + " it goes on as before, the others rely on copies that are gone.",
        RaftFactSummarizer::disk,
        List.of(FoundBlankDisk.class, Appended.class, SnapshotInstalled.class, Voted.class));
  }

  @Override
  public void on(Fact fact, NodeId node, Verdicts verdicts) {
    if (fact instanceof FoundBlankDisk blank) {
      newcomers.put(node, new Newcomer(new Member(node, blank.disk()), verdicts.sighting()));
      return;
    }
    if (fact instanceof Appended appended && appended.command() instanceof Configuration next) {
      named.addAll(next.members());
    }
    Newcomer newcomer = newcomers.get(node);
    if (newcomer != null && !named.contains(newcomer.member())) {
      verdicts.violated(
          List.of(newcomer.blank(), verdicts.sighting()),
          ViolationMessage.of(
              "%s votes or accepts entries after losing its disk, although no configuration contains its new disk ID",
              node));
    }
  }
}
