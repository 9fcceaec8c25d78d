package dev.faultline.protocols.threephase.system;

import dev.faultline.diagnostic.Diagnostic;
import dev.faultline.diagnostic.Diagnostic.Kind;
import dev.faultline.diagnostic.DiagnosticCollector;
import dev.faultline.diagnostic.DiagnosticType;
import dev.faultline.protocols.threephase.ThreePhaseFact.TookOver;
import dev.faultline.protocols.transactions.commitment.CommitmentFact.Decided;
import dev.faultline.protocols.transactions.commitment.CommitmentFact.Finished;
import dev.faultline.protocols.transactions.commitment.CommitmentFact.VotedYes;
import dev.faultline.protocols.transactions.commitment.Txid;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import dev.faultline.values.NumberFormats;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Reports the transactions of the fault phase that a participant took over and decided. It times
 * them from that participant's vote, because a takeover need not follow a crash.
 */
final class TerminationCollector implements DiagnosticCollector {
  static final DiagnosticType TAKEOVER =
      new DiagnosticType(
          "transactions/takeover",
          Kind.EXPLANATION,
          "A participant took over from the coordinator, and decided by the termination protocol.");

  private final long durationNanos;

  // No result depends on their order.
  private final Map<Participation, Long> votedAt = new HashMap<>();
  private final Set<Participation> takenOver = new HashSet<>();
  private final Set<Txid> committed = new HashSet<>();
  private final Set<Txid> aborted = new HashSet<>();

  private long decisions;
  private long longestNanos;

  private record Participation(Txid id, NodeId participant) {}

  TerminationCollector(long durationNanos) {
    this.durationNanos = durationNanos;
  }

  @Override
  public List<Class<? extends Fact>> observes() {
    return List.of(VotedYes.class, TookOver.class, Decided.class, Finished.class);
  }

  @Override
  public void on(Fact fact, NodeId node, long time) {
    switch (fact) {
      case VotedYes(Txid id) when time < durationNanos ->
          votedAt.putIfAbsent(new Participation(id, node), time);
      case TookOver(Txid id) -> takenOver.add(new Participation(id, node));
      case Decided decided -> {
        Participation participation = new Participation(decided.id(), node);
        Long voted = votedAt.get(participation);
        if (takenOver.remove(participation) && voted != null) {
          (decided.commit() ? committed : aborted).add(decided.id());
          decisions++;
          longestNanos = Math.max(longestNanos, time - voted);
        }
      }
      case Finished finished -> votedAt.remove(new Participation(finished.id(), node));
      default -> {}
    }
  }

  @Override
  public List<Diagnostic> diagnose(long end) {
    if (decisions == 0) {
      return List.of();
    }
    long split = committed.stream().filter(aborted::contains).count();
    List<String> outcomes = new ArrayList<>();
    if (committed.size() > split) {
      outcomes.add("committed " + NumberFormats.count(committed.size() - split, "transaction"));
    }
    if (aborted.size() > split) {
      outcomes.add("aborted " + NumberFormats.count(aborted.size() - split, "transaction"));
    }
    if (split > 0) {
      outcomes.add("decided " + NumberFormats.count(split, "transaction") + " both ways");
    }
    return List.of(
        TAKEOVER.of(
            (decisions == 1 ? "a participant" : "participants")
                + " took over from the coordinator and "
                + String.join(" and ", outcomes)
                + (decisions == 1 ? ", " : ", in the slowest case ")
                + NumberFormats.duration(longestNanos)
                + " after voting"));
  }
}
