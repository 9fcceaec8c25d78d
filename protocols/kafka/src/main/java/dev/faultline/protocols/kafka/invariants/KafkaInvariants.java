package dev.faultline.protocols.kafka.invariants;

import dev.faultline.check.Claim;
import dev.faultline.check.Invariant;
import dev.faultline.check.NamedInvariant;
import dev.faultline.check.SharedChecker;
import dev.faultline.check.SharedInvariant;
import dev.faultline.check.Sighting;
import dev.faultline.check.Verdicts;
import dev.faultline.protocols.kafka.KafkaFact;
import dev.faultline.protocols.kafka.KafkaFact.WorkPending;
import dev.faultline.protocols.kafka.Setup;
import dev.faultline.protocols.kafka.config.Acks;
import dev.faultline.protocols.kafka.config.GroupPlan;
import dev.faultline.protocols.kafka.config.ProducerConfig;
import dev.faultline.trace.Crashed;
import dev.faultline.trace.Fact;
import dev.faultline.values.ClassTable;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The invariants of one run. They all need the same reconstruction of the logs, so they share one
 * checker, and each reports its own findings.
 */
public final class KafkaInvariants implements SharedChecker {

  private static final List<Class<? extends Fact>> OBSERVED =
      List.of(KafkaFact.class, Crashed.class, WorkPending.class);

  private final Setup setup;
  private final Findings findings = new Findings();
  private final ClassTable<long[]> factCounts = new ClassTable<>(type -> new long[1]);
  private @Nullable ClusterChecker cluster;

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
    boolean hasTransactions = setup.config().usesTransactions();
    return switch (property) {
      case ONE_LEADER_PER_EPOCH,
          LOG_MATCHING,
          CANDIDATE_COMPLETENESS,
          COMMITTED_IS_REPLICATED,
          CATCHES_UP ->
          true;
      case ACKNOWLEDGED_IS_COMMITTED -> producer.acks() == Acks.ALL;
      case NO_DUPLICATES -> ConfiguredGuarantees.writesOnce(producer);
      case PARTITION_ORDER -> producer.isIdempotent();
      case ATOMIC_TRANSACTIONS -> hasTransactions && setup.broker().bumpsEpochPerTransaction();
      case NO_HANGING_TRANSACTION -> hasTransactions;
      case READS_ARE_COMMITTED, ONE_OWNER_PER_GENERATION, RESUMES_AT_COMMITTED_OFFSET ->
          !groups.isEmpty();
      case AT_LEAST_ONCE -> groups.stream().anyMatch(group -> !group.async());
    };
  }

  /** The checker is created on demand, because invariants are often created just to be listed. */
  private ClusterChecker cluster() {
    if (cluster == null) {
      cluster = new ClusterChecker(setup, findings);
    }
    return cluster;
  }

  @Override
  public List<Class<? extends Fact>> observes() {
    return OBSERVED;
  }

  @Override
  public boolean check(Fact fact, NodeId node, Verdicts verdicts) {
    factCounts.get(fact.getClass())[0]++;
    findings.all.clear();
    cluster().on(fact, node, verdicts);
    return !findings.all.isEmpty();
  }

  @Override
  public boolean isQuiescent() {
    return !cluster().hasPendingWork() && hasCaughtUp();
  }

  private boolean hasCaughtUp() {
    findings.all.clear();
    cluster().checkCaughtUp();
    return findings.all.isEmpty();
  }

  private final class Check extends NamedInvariant implements SharedInvariant {

    private final Property property;
    private boolean sawQuiescence;

    Check(Property property) {
      super(property.checkName(), property.reason, OBSERVED);
      this.property = property;
    }

    @Override
    public SharedChecker checker() {
      return KafkaInvariants.this;
    }

    @Override
    public void on(Fact fact, NodeId node, Verdicts verdicts) {
      findings
          .first(property)
          .ifPresent(
              finding -> verdicts.violated(evidence(finding, verdicts), "%s", finding.message()));
    }

    private static List<Sighting> evidence(Findings.Finding finding, Verdicts verdicts) {
      Sighting cause = Objects.requireNonNullElseGet(finding.cause(), verdicts::sighting);
      return inOrder(
          Stream.concat(finding.earlier().stream(), Stream.of(cause))
              .distinct()
              .toArray(Sighting[]::new));
    }

    @Override
    public boolean judgesRest() {
      return property == Property.CATCHES_UP;
    }

    @Override
    public void atRest(Verdicts verdicts) {
      sawQuiescence = true;
      if (!hasCaughtUp()) {
        findings
            .first(property)
            .ifPresent(finding -> verdicts.violated(List.of(), "%s", finding.message()));
      }
    }

    @Override
    public long evaluations() {
      return factCounts.get(property.subject)[0];
    }

    @Override
    public Optional<String> waiver() {
      return new Waivers(setup, cluster(), sawQuiescence).of(property);
    }

    @Override
    public Optional<Claim> claim(Fact fact, NodeId node) {
      return KafkaClaims.of(property, fact, node);
    }
  }
}
