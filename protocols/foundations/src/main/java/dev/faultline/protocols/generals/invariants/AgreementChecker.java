package dev.faultline.protocols.generals.invariants;

import dev.faultline.check.Invariant;
import dev.faultline.check.SharedChecker;
import dev.faultline.check.Sighting;
import dev.faultline.check.Verdicts;
import dev.faultline.protocols.generals.AgreementId;
import dev.faultline.protocols.generals.GeneralsConfig;
import dev.faultline.protocols.generals.GeneralsFact.Decided;
import dev.faultline.protocols.generals.GeneralsFact.Joined;
import dev.faultline.protocols.generals.GeneralsFact.Learned;
import dev.faultline.protocols.generals.GeneralsFact.Proposed;
import dev.faultline.protocols.generals.GeneralsFact.Started;
import dev.faultline.protocols.generals.Order;
import dev.faultline.trace.BecameTraitor;
import dev.faultline.trace.Crashed;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;

/**
 * Checks each decision against the generals that are loyal at that time. A general that missed the
 * start of an agreement, or was down during it, is absent, and faulty like a silent traitor. If
 * that makes too many faulty, the agreement promises nothing. Too many traitors alone are no
 * excuse, so that a scenario can show the bound.
 *
 * <p>A set of generals is a bit mask of their positions.
 */
public final class AgreementChecker implements SharedChecker {
  private static final int COMMANDER = 1;

  private final GeneralsInvariant agreement = new GeneralsInvariant(Property.AGREEMENT, this);
  private final GeneralsInvariant validity = new GeneralsInvariant(Property.VALIDITY, this);
  private final GeneralsInvariant termination = new GeneralsInvariant(Property.TERMINATION, this);
  private final GeneralsInvariant clientResult =
      new GeneralsInvariant(Property.CLIENT_RESULT, this);
  private final GeneralsInvariant messageCount =
      new GeneralsInvariant(Property.MESSAGE_COUNT, this);
  private final GeneralsConfig config;
  private final List<NodeId> generals;
  private final int all;

  /** Never iterated. */
  private final Map<AgreementId, Execution> executions = new HashMap<>();

  /** For each general, the agreements that its incarnation has joined and not decided. */
  private final List<SequencedMap<AgreementId, Sighting>> undecided = new ArrayList<>();

  /** For each general, the event that started it; {@code Long.MAX_VALUE} while it is down. */
  private final long[] upSince;

  private int traitors;
  private final Counts load = new Counts();
  private final Counts recovery = new Counts();
  private Counts currentPhase = load;
  private boolean isViolated;

  /** Counts the agreements that were proposed in one phase of the run. */
  private static final class Counts {
    private long withDecision;
    private long waived;
  }

  private static final class Execution {
    private final Counts phase;
    private final Order proposed;
    private final Sighting proposal;
    private final Sighting[] decisions;
    private int joined;
    private int decided;
    private int attackers;
    private boolean isLearned;
    private boolean isWaived;

    Execution(Counts phase, Order proposed, Sighting proposal, int generals) {
      this.phase = phase;
      this.proposed = proposed;
      this.proposal = proposal;
      this.decisions = new Sighting[generals];
    }

    int decidedTo(Order order) {
      return order == Order.ATTACK ? attackers : decided & ~attackers;
    }
  }

  private AgreementChecker(GeneralsConfig config, List<NodeId> generals) {
    this.config = config;
    this.generals = generals;
    this.all = (1 << generals.size()) - 1;
    this.upSince = new long[generals.size()];
    generals.forEach(general -> undecided.add(new LinkedHashMap<>()));
  }

  /** Creates the invariants for one run. */
  public static List<Invariant> invariants(GeneralsConfig config, List<NodeId> generals) {
    AgreementChecker checker = new AgreementChecker(config, generals);
    return List.of(
        checker.validity,
        checker.agreement,
        checker.termination,
        checker.clientResult,
        checker.messageCount);
  }

  @Override
  public List<Class<? extends Fact>> observes() {
    return List.of(
        Started.class,
        Proposed.class,
        Joined.class,
        Decided.class,
        Learned.class,
        BecameTraitor.class,
        Crashed.class);
  }

  @Override
  public boolean check(Fact fact, NodeId node, Verdicts verdicts) {
    isViolated = false;
    Sighting seen = verdicts.sighting();
    int general = generals.indexOf(node);
    switch (fact) {
      case Joined joined -> onJoined(joined.id(), general, seen);
      case Decided decided -> onDecided(decided, general, seen);
      case Proposed proposed ->
          executions.put(
              proposed.id(), new Execution(currentPhase, proposed.order(), seen, generals.size()));
      case Learned learned -> onLearned(learned, seen);
      case Started started -> upSince[general] = seen.event();
      case BecameTraitor became -> traitors |= 1 << general;
      case Crashed crashed when general >= 0 -> {
        upSince[general] = Long.MAX_VALUE;
        undecided.get(general).clear();
      }
      default -> {}
    }
    return isViolated;
  }

  private void onJoined(AgreementId id, int general, Sighting seen) {
    undecided.get(general).put(id, seen);
    Execution execution = executions.get(id);
    if (execution != null) {
      execution.joined |= 1 << general;
    }
  }

  private void onDecided(Decided decided, int general, Sighting seen) {
    if (termination.failsUnless(undecided.get(general).remove(decided.id()) != null)) {
      violated(termination, List.of(seen), "without having it open");
    }
    if (messageCount.failsUnless(isExpectedCount(decided.messages(), general))) {
      violated(
          messageCount,
          List.of(seen),
          "after sending "
              + decided.messages()
              + " messages, a number that the algorithm does not allow");
    }
    Execution execution = executions.get(decided.id());
    if (execution == null) {
      return;
    }
    execution.phase.withDecision += execution.decided == 0 ? 1 : 0;
    execution.decisions[general] = seen;
    execution.decided |= 1 << general;
    execution.attackers |= decided.order() == Order.ATTACK ? 1 << general : 0;
    int faulty = faulty(execution);
    if (faulty != traitors && isBeyondBound(faulty)) {
      execution.phase.waived += execution.isWaived ? 0 : 1;
      execution.isWaived = true;
    } else if ((faulty & (1 << general)) == 0) {
      checkConsistency(execution, decided.order(), faulty, seen);
    }
    forgetIfComplete(decided.id(), execution);
  }

  /** The interactive consistency conditions of §1. With a loyal commander, IC2 implies IC1. */
  private void checkConsistency(Execution execution, Order order, int faulty, Sighting seen) {
    int opponents = execution.decidedTo(order.opposite()) & ~faulty & ~COMMANDER;
    if ((faulty & COMMANDER) == 0 && validity.failsUnless(order == execution.proposed)) {
      violated(
          validity, List.of(execution.proposal, seen), "against the order of the loyal commander");
    }
    if (!seen.node().equals(generals.getFirst()) && agreement.failsUnless(opponents == 0)) {
      Sighting other = execution.decisions[Integer.numberOfTrailingZeros(opponents)];
      violated(
          agreement,
          List.of(other, seen),
          "differently from " + other.node() + ", and both are loyal");
    }
  }

  private boolean isExpectedCount(int messages, int general) {
    int lieutenants = generals.size() - 1;
    if (general == 0) {
      return messages == lieutenants;
    }
    // SM(m) relays each of the two orders at most once.
    return config.isSigned()
        ? messages <= 2 * (lieutenants - 1)
        : messages == config.oralMessages(generals.size()) / lieutenants - 1;
  }

  private void onLearned(Learned learned, Sighting seen) {
    Execution execution = executions.get(learned.id());
    if (execution == null) {
      return;
    }
    if (!isBeyondBound(traitors)
        && clientResult.failsUnless((execution.decidedTo(learned.order()) & ~traitors) != 0)) {
      isViolated = true;
      clientResult.found(
          List.of(seen),
          seen.node()
              + " learned a result of agreement "
              + learned.id()
              + " that no loyal general decided");
    }
    execution.isLearned = true;
    forgetIfComplete(learned.id(), execution);
  }

  private int faulty(Execution execution) {
    int faulty = traitors | (all & ~execution.joined);
    for (int i = 0; i < upSince.length; i++) {
      faulty |= upSince[i] > execution.proposal.event() ? 1 << i : 0;
    }
    return faulty;
  }

  private boolean isBeyondBound(int faulty) {
    return Integer.bitCount(faulty) > config.tolerated(generals.size());
  }

  private void forgetIfComplete(AgreementId id, Execution execution) {
    if (execution.isLearned && execution.decided == all) {
      executions.remove(id);
    }
  }

  /** Reports a violation by the decision that ends the evidence. */
  private void violated(GeneralsInvariant invariant, List<Sighting> evidence, String how) {
    Sighting decision = evidence.getLast();
    isViolated = true;
    invariant.found(
        evidence,
        decision.node() + " decided agreement " + ((Decided) decision.fact()).id() + " " + how);
  }

  /** Says for how many agreements IC1 and IC2 were waived, if for any. */
  Optional<String> waiver() {
    long waived = load.waived + recovery.waived;
    return waived == 0
        ? Optional.empty()
        : Optional.of(
            "in "
                + waived
                + " of "
                + (load.withDecision + recovery.withDecision)
                + " agreements, more generals were absent or traitors than are tolerated");
  }

  /** The agreements of the recovery phase alone say nothing about the scenario's faults. */
  Optional<String> whyNotEnforced() {
    return load.waived > 0 && load.waived == load.withDecision
        ? Optional.of(
            "in every agreement of the load, more generals were absent or traitors than are tolerated")
        : Optional.empty();
  }

  @Override
  public void onRecoveryStart() {
    currentPhase = recovery;
  }

  Optional<Sighting> firstUndecided() {
    return undecided.stream().flatMap(open -> open.values().stream()).findFirst();
  }

  @Override
  public boolean isQuiescent() {
    return undecided.stream().allMatch(Map::isEmpty);
  }
}
