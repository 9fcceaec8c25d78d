package dev.faultline.protocols.raft.invariants;

import dev.faultline.check.Claim;
import dev.faultline.check.Invariant;
import dev.faultline.check.Sighting;
import dev.faultline.check.Verdicts;
import dev.faultline.protocols.raft.RaftFact.Appended;
import dev.faultline.protocols.raft.RaftFact.FoundBlankDisk;
import dev.faultline.protocols.raft.RaftFact.SnapshotInstalled;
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
 * Checks that a server that lost its disk votes and accepts entries only once a configuration names
 * its new disk ID (Kafka, KIP-853). It has forgotten its votes and entries, so a violation can lose
 * committed entries, but only much later. This check detects the root cause.
 */
public final class MembersTakePart implements Invariant {
  /** The current identity of each server that started with a blank disk. */
  private final Map<NodeId, Newcomer> newcomers = new HashMap<>();

  private final Set<Member> named = new HashSet<>();

  private record Newcomer(Member member, Sighting blank) {}

  @Override
  public String name() {
    return "raft/members-take-part";
  }

  @Override
  public String reason() {
    return "A server that lost its disk has forgotten whom it voted for and what it had stored. If"
        + " it goes on as before, the others rely on copies that are gone.";
  }

  @Override
  public Optional<Claim> claim(Fact fact, NodeId node) {
    return RaftClaimExtractor.disk(fact, node);
  }

  @Override
  public boolean seesCause() {
    return true;
  }

  @Override
  public List<Class<? extends Fact>> observes() {
    return List.of(FoundBlankDisk.class, Appended.class, SnapshotInstalled.class, Voted.class);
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
          "%s takes part with a blank disk that no configuration names",
          node);
    }
  }
}
