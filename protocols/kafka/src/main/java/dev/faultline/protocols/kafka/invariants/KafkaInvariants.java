package dev.faultline.protocols.kafka.invariants;

import dev.faultline.check.Claim;
import dev.faultline.check.CountingInvariant;
import dev.faultline.check.EventualInvariant;
import dev.faultline.check.Invariant;
import dev.faultline.check.NamedInvariant;
import dev.faultline.check.Sighting;
import dev.faultline.check.Verdicts;
import dev.faultline.protocols.kafka.KafkaFact;
import dev.faultline.protocols.kafka.KafkaFact.WorkPending;
import dev.faultline.protocols.kafka.Setup;
import dev.faultline.protocols.kafka.config.Acks;
import dev.faultline.protocols.kafka.config.ClusterPlan;
import dev.faultline.protocols.kafka.config.GroupPlan;
import dev.faultline.protocols.kafka.config.ProducerConfig;
import dev.faultline.trace.Crashed;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The invariants of one run. They all need the same reconstruction of the logs, so they share one
 * checker: the first invariant that gets facts feeds it, and each reports its own findings.
 */
public final class KafkaInvariants {
  private final Setup setup;
  private final Findings findings = new Findings();
  private @Nullable ClusterChecker checker;
  private @Nullable Property feeder;

  private KafkaInvariants(Setup setup) {
    this.setup = setup;
  }

  /** Creates the invariants for the properties that the settings promise. */
  public static List<Invariant> of(Setup setup) {
    KafkaInvariants shared = new KafkaInvariants(setup);
    return Stream.of(Property.values())
        .filter(shared::applies)
        .<Invariant>map(property -> shared.new Check(property))
        .toList();
  }

  private boolean applies(Property property) {
    ProducerConfig producer = setup.config().producer();
    List<GroupPlan> groups = setup.plan().groups();
    boolean hasTransactions = !setup.layout().partitions(ClusterPlan.TRANSACTIONS_TOPIC).isEmpty();
    return switch (property) {
      case ONE_LEADER_PER_EPOCH,
          LOG_MATCHING,
          CANDIDATE_COMPLETENESS,
          COMMITTED_IS_REPLICATED,
          CATCHES_UP ->
          true;
      case ACKNOWLEDGED_IS_COMMITTED -> producer.acks() == Acks.ALL;
      case NO_DUPLICATES -> Promises.writesOnce(producer);
      case PARTITION_ORDER -> producer.isIdempotent();
      case ATOMIC_TRANSACTIONS -> hasTransactions && setup.broker().bumpsEpochPerTransaction();
      case NO_HANGING_TRANSACTION -> hasTransactions;
      case READS_ARE_COMMITTED, ONE_OWNER_PER_GENERATION, RESUMES_AT_COMMITTED_OFFSET ->
          !groups.isEmpty();
      case AT_LEAST_ONCE -> groups.stream().anyMatch(group -> !group.async());
    };
  }

  /** The checker is created on demand, because invariants are often created just to be listed. */
  private ClusterChecker checker() {
    if (checker == null) {
      checker = new ClusterChecker(setup, findings);
    }
    return checker;
  }

  private final class Check extends NamedInvariant implements EventualInvariant, CountingInvariant {
    private final Property property;
    private long evaluations;

    Check(Property property) {
      super(
          property.checkName(),
          property.reason,
          List.of(KafkaFact.class, Crashed.class, WorkPending.class));
      this.property = property;
    }

    @Override
    public void on(Fact fact, NodeId node, Verdicts verdicts) {
      if (fact.getClass() == property.subject) {
        evaluations++;
      }
      if (feeder == null || feeder == property) {
        feeder = property;
        findings.all.clear();
        checker().on(fact, node, verdicts);
      }
      if (!findings.all.isEmpty()) {
        report(verdicts);
      }
    }

    @Override
    public long evaluations() {
      return evaluations;
    }

    @Override
    public Optional<Claim> claim(Fact fact, NodeId node) {
      return KafkaClaims.of(property, fact, node);
    }

    private void report(Verdicts verdicts) {
      findings.all.stream()
          .filter(finding -> finding.property() == property)
          .findFirst()
          .ifPresent(
              finding -> verdicts.violated(evidence(finding, verdicts), "%s", finding.message()));
    }

    private List<Sighting> evidence(Findings.Finding finding, Verdicts verdicts) {
      Sighting cause = Objects.requireNonNullElseGet(finding.cause(), verdicts::sighting);
      return Stream.concat(Stream.ofNullable(finding.earlier()), Stream.of(cause))
          .distinct()
          .sorted(Comparator.comparingLong(Sighting::event))
          .toList();
    }

    @Override
    public boolean judgesRest() {
      return property == Property.CATCHES_UP;
    }

    @Override
    public boolean isSatisfied() {
      return !judgesRest() || (!checker().hasPendingWork() && hasCaughtUp());
    }

    private boolean hasCaughtUp() {
      findings.all.clear();
      checker().checkCaughtUp();
      return findings.all.isEmpty();
    }

    @Override
    public void atRest(Verdicts verdicts) {
      if (!hasCaughtUp()) {
        verdicts.violated(List.of(), "%s", findings.all.getFirst().message());
      }
    }
  }
}
