package dev.faultline.protocols.raft.invariants;

import dev.faultline.check.Sighting;
import dev.faultline.check.Verdicts;
import dev.faultline.check.ViolationMessage;
import dev.faultline.protocols.consensus.common.ConsensusInvariant;
import dev.faultline.protocols.raft.RaftFact;
import dev.faultline.protocols.raft.RaftFact.Configured;
import dev.faultline.protocols.raft.RaftFact.Recovered;
import dev.faultline.protocols.raft.RaftFact.SnapshotInstalled;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Checks that a server uses the newest configuration in its log (dissertation, section 4.1). After
 * it installs a snapshot, it must not keep a configuration from a later, discarded entry, as
 * openraft did (issue 1808).
 */
public final class LatestConfigurationInvariant extends ConsensusInvariant {
  private final Map<NodeId, Sighting> configured = new HashMap<>();

  public LatestConfigurationInvariant() {
    super(
        "raft/members-from-log",
        "Servers that disagree about who belongs to the system also disagree about what a"
            + " majority is, and two groups could decide differently.",
        RaftFactSummarizer::membersOfServer,
        List.of(Configured.class, Recovered.class, SnapshotInstalled.class));
  }

  @Override
  public void on(Fact fact, NodeId node, Verdicts verdicts) {
    switch ((RaftFact) fact) {
      case Configured next -> configured.put(node, verdicts.sighting());
      case Recovered recovered -> configured.remove(node);
      case SnapshotInstalled installed -> check(installed, node, verdicts);
      default -> {}
    }
  }

  private void check(SnapshotInstalled installed, NodeId node, Verdicts verdicts) {
    Sighting last = configured.get(node);
    if (last != null
        && last.fact() instanceof Configured members
        && members.index() > installed.index()) {
      verdicts.violated(
          List.of(last, verdicts.sighting()),
          ViolationMessage.of(
              "%s still uses the membership of entry %d, which the snapshot at index %d replaced",
              node, members.index(), installed.index()));
    }
  }
}
