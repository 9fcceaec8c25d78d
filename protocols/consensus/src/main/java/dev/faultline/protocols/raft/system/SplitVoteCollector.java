package dev.faultline.protocols.raft.system;

import dev.faultline.diagnostic.CommonDiagnostics;
import dev.faultline.diagnostic.Diagnostic;
import dev.faultline.diagnostic.DiagnosticCollector;
import dev.faultline.trace.Candidacy;
import dev.faultline.trace.Fact;
import dev.faultline.trace.Leadership;
import dev.faultline.values.DurationRange;
import dev.faultline.values.Durations;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Explains a run in which an election timeout without a random range elected nobody. */
final class SplitVoteCollector implements DiagnosticCollector {
  private final DurationRange electionTimeout;
  private final Set<NodeId> candidates = new HashSet<>();
  private boolean hasElected;

  SplitVoteCollector(DurationRange electionTimeout) {
    this.electionTimeout = electionTimeout;
  }

  @Override
  public List<Class<? extends Fact>> observes() {
    return List.of(Candidacy.class, Leadership.class);
  }

  @Override
  public void on(Fact fact, NodeId node, long time) {
    if (fact instanceof Leadership) {
      hasElected = true;
    } else {
      candidates.add(node);
    }
  }

  @Override
  public List<Diagnostic> diagnose(long end) {
    Duration timeout = electionTimeout.min();
    if (hasElected || candidates.size() < 2 || !timeout.equals(electionTimeout.max())) {
      return List.of();
    }
    // etcd/raft draws each timeout from [electionTimeout, 2 * electionTimeout).
    DurationRange ofEtcd = new DurationRange(timeout, timeout.multipliedBy(2));
    return List.of(
        CommonDiagnostics.SETTING_UNSUITABLE
            .of(
                "no leader was elected: electionTimeout has no random range, so the servers campaign at the same time and split the vote")
            .withSubject("electionTimeout")
            .withRemedy(
                "set it to "
                    + ofEtcd
                    + ", which is what etcd means by "
                    + Durations.format(timeout)));
  }
}
