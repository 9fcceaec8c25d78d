package dev.faultline.protocols.raft.invariants;

import dev.faultline.check.Sighting;
import dev.faultline.check.Verdicts;
import dev.faultline.check.ViolationMessage;
import dev.faultline.protocols.consensus.common.ConsensusInvariant;
import dev.faultline.protocols.raft.RaftFact;
import dev.faultline.protocols.raft.RaftFact.Applied;
import dev.faultline.protocols.raft.RaftFact.OfSnapshot;
import dev.faultline.protocols.raft.RaftFact.Recovered;
import dev.faultline.protocols.raft.RaftFact.SnapshotInstalled;
import dev.faultline.protocols.raft.RaftFact.SnapshotLoaded;
import dev.faultline.protocols.replicated.Command;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import dev.faultline.values.NodeIdMap;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;

/**
 * Checks that no two servers apply different entries at the same index (paper, figure 3, "State
 * Machine Safety"). It also checks that each incarnation applies every entry once and in order,
 * from the start of the log or from a snapshot (sections 5.3 and 7).
 */
public final class StateMachineSafety extends ConsensusInvariant {
  private final List<Sighting> first = new ArrayList<>();

  // The terms and commands of those facts. Each restart applies the log again, and comparing it
  // with two arrays avoids two cache misses per entry.
  private long[] terms = new long[64];
  private final List<Command> commands = new ArrayList<>();

  private final NodeIdMap<Incarnation> incarnations = new NodeIdMap<>();

  private static final class Incarnation {
    private long lastApplied;
  }

  public StateMachineSafety() {
    super(
        "raft/state-machine-safety",
        "All servers execute the same entries in the same order. If they do not, their data"
            + " drifts apart, and the answer depends on which server a client asks.",
        RaftFactSummarizer::commandOfEntry,
        List.of(Applied.class, Recovered.class, SnapshotLoaded.class, SnapshotInstalled.class));
  }

  @Override
  public void on(Fact fact, NodeId node, Verdicts verdicts) {
    switch ((RaftFact) fact) {
      case Applied applied -> check(applied, node, verdicts);
      case Recovered recovered -> incarnations.remove(node);
      case SnapshotLoaded loaded -> checkSnapshot(loaded, node, verdicts);
      case SnapshotInstalled installed -> checkSnapshot(installed, node, verdicts);
      default -> {}
    }
  }

  /** Checks that a snapshot is ahead of the last applied entry, and continues from it. */
  private void checkSnapshot(OfSnapshot snapshot, NodeId node, Verdicts verdicts) {
    Incarnation incarnation = incarnations.computeIfAbsent(node, absent -> new Incarnation());
    if (snapshot.index() <= incarnation.lastApplied) {
      verdicts.violated(
          List.of(verdicts.sighting()),
          "%s went back to a snapshot of entry %d after it had applied entry %d",
          node,
          snapshot.index(),
          incarnation.lastApplied);
    }
    incarnation.lastApplied = snapshot.index();
  }

  private void check(Applied applied, NodeId node, Verdicts verdicts) {
    Incarnation incarnation = incarnations.computeIfAbsent(node, absent -> new Incarnation());
    long last = incarnation.lastApplied;
    incarnation.lastApplied = applied.index();
    if (applied.index() != last + 1) {
      verdicts.violated(
          List.of(verdicts.sighting()),
          ViolationMessage.of(
              "%s applied entry %d after entry %d, but entries must be applied in order and without gaps",
              node, applied.index(), last));
    } else if (applied.index() == first.size() + 1) {
      remember(applied, verdicts.sighting());
    } else if (applied.index() <= first.size()) {
      compare((int) last, applied, node, verdicts);
    }
  }

  private void remember(Applied applied, Sighting sighting) {
    if (first.size() == terms.length) {
      terms = Arrays.copyOf(terms, 2 * terms.length);
    }
    terms[first.size()] = applied.term();
    commands.add(applied.command());
    first.add(sighting);
  }

  private void compare(int position, Applied applied, NodeId node, Verdicts verdicts) {
    if (terms[position] != applied.term()
        || !Objects.equals(commands.get(position), applied.command())) {
      Sighting before = first.get(position);
      verdicts.violated(
          List.of(before, verdicts.sighting()),
          ViolationMessage.of(
              "%s and %s applied different entries at index %d",
              before.node(), node, applied.index()));
    }
  }
}
