package dev.faultline.protocols.twophase.system;

import dev.faultline.diagnostic.Diagnostic;
import dev.faultline.diagnostic.Diagnostic.Kind;
import dev.faultline.diagnostic.DiagnosticCollector;
import dev.faultline.diagnostic.DiagnosticType;
import dev.faultline.protocols.transactions.commitment.CommitmentFact.Decided;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import dev.faultline.values.NumberFormats;
import java.util.List;

/** Counts the commits that a database would have made in one phase. */
public final class SoleParticipantCollector implements DiagnosticCollector {
  public static final DiagnosticType BOTH_PHASES =
      new DiagnosticType(
          "transactions/one-participant",
          Kind.EXPLANATION,
          "Transactions with one participant ran both phases, which databases avoid.");

  private final long warmUpNanos;
  private final long durationNanos;
  private long commits;
  private long withOneParticipant;

  SoleParticipantCollector(long warmUpNanos, long durationNanos) {
    this.warmUpNanos = warmUpNanos;
    this.durationNanos = durationNanos;
  }

  @Override
  public List<Class<? extends Fact>> observes() {
    return List.of(Decided.class);
  }

  @Override
  public void on(Fact fact, NodeId node, long time) {
    if (fact instanceof Decided decision
        && decision.commit()
        && time >= warmUpNanos
        && time < durationNanos) {
      commits++;
      withOneParticipant += decision.participants().size() == 1 ? 1 : 0;
    }
  }

  @Override
  public List<Diagnostic> diagnose(long end) {
    return withOneParticipant == 0
        ? List.of()
        : List.of(
            BOTH_PHASES.of(
                NumberFormats.count(withOneParticipant)
                    + " of "
                    + NumberFormats.count(commits, "commit", "commits")
                    + " had one participant and still ran both phases; databases such as Vitess skip the prepare phase then"));
  }
}
