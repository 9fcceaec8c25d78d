package dev.faultline.protocols.generals.invariants;

import dev.faultline.check.FactAssertion;
import dev.faultline.check.Invariant;
import dev.faultline.check.PropertyStatus;
import dev.faultline.check.Sighting;
import dev.faultline.check.ViolationMessage;
import dev.faultline.protocols.generals.AgreementId;
import dev.faultline.protocols.generals.AttackOrRetreat;
import dev.faultline.protocols.generals.GeneralsConfig;
import dev.faultline.protocols.generals.GeneralsFact.Decided;
import dev.faultline.protocols.generals.GeneralsFact.Joined;
import dev.faultline.protocols.generals.GeneralsFact.Learned;
import dev.faultline.protocols.generals.GeneralsFact.Proposed;
import dev.faultline.protocols.generals.GeneralsFact.Received;
import dev.faultline.protocols.generals.GeneralsFact.Started;
import dev.faultline.protocols.kit.CheckedProperty;
import dev.faultline.protocols.kit.PropertyChecker;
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
public final class AgreementChecker extends PropertyChecker {
  private static final int COMMANDER = 1;

  /** It may be idle, because the commander may be a traitor throughout a run. */
  private final CheckedProperty validity =
      declare(
              "validity",
              "Loyal lieutenants must obey the order of a loyal commander (IC2). Otherwise the traitors choose what the others do.")
          .mayBeIdle()
          .status(this::consistencyStatus);

  private final CheckedProperty agreement =
      declare(
              "agreement",
              "Loyal lieutenants must obey the same order (IC1). Otherwise some of them attack while the others retreat.")
          .status(this::consistencyStatus);
  private final CheckedProperty termination =
      declare(
              "termination",
              "A general must decide after the last round, whatever is missing. Otherwise a traitor can block it by sending nothing.")
          .checkedAtRest()
          .claims((fact, node) ->
              fact instanceof Joined joined ? claim(joined.id(), "undecided") : claim(fact));

  /** It may be idle, because silent traitors may leave clients without results. */
  private final CheckedProperty clientResult =
      declare(
              "client-result",
              "A client must learn an order that a loyal general decided. Otherwise traitors mislead it although the loyal generals agree.")
          .mayBeIdle();

  private final CheckedProperty messageCount =
      declare(
          "message-count",
          "The algorithm fixes how many messages a general sends. Any other number means that relays are missing or repeated.");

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

  /** Counts the agreements that were proposed in one phase of the run. */
  private static final class Counts {
    private long withDecision;
    private long waived;
  }

  private static final class Execution {
    private final Counts phase;
    private final AttackOrRetreat proposed;
    private final Sighting proposal;
    private final Sighting[] decisions;
    private int joined;
    private int decided;
    private int attackers;
    private boolean isLearned;
    private boolean isWaived;

    Execution(Counts phase, AttackOrRetreat proposed, Sighting proposal, int generals) {
      this.phase = phase;
      this.proposed = proposed;
      this.proposal = proposal;
      this.decisions = new Sighting[generals];
    }

    int decidedTo(AttackOrRetreat order) {
      return order == AttackOrRetreat.ATTACK ? attackers : decided & ~attackers;
    }
  }

  private AgreementChecker(GeneralsConfig config, List<NodeId> generals) {
    super(
        List.of(
            Started.class,
            Proposed.class,
            Joined.class,
            Decided.class,
            Learned.class,
            BecameTraitor.class,
            Crashed.class));
    this.config = config;
    this.generals = generals;
    this.all = (1 << generals.size()) - 1;
    this.upSince = new long[generals.size()];
    generals.forEach(general -> undecided.add(new LinkedHashMap<>()));
  }

  /** Creates the invariants for one run. */
  public static List<Invariant> invariants(GeneralsConfig config, List<NodeId> generals) {
    return new AgreementChecker(config, generals).invariants();
  }

  private CheckedProperty declare(String name, String reason) {
    return property("generals/" + name, reason).claims((fact, node) -> claim(fact));
  }

  @Override
  protected void check(Fact fact, NodeId node) {
    Sighting seen = sighting();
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
  }

  private void onJoined(AgreementId id, int general, Sighting seen) {
    undecided.get(general).put(id, seen);
    Execution execution = executions.get(id);
    if (execution != null) {
      execution.joined |= 1 << general;
    }
  }

  private void onDecided(Decided decided, int general, Sighting seen) {
    if (failsUnless(termination, undecided.get(general).remove(decided.id()) != null)) {
      violated(
          termination,
          List.of(seen),
          ViolationMessage.of(
              "although it had not joined that agreement or had already decided it"));
    }
    if (failsUnless(messageCount, isExpectedCount(decided.messages(), general))) {
      violated(
          messageCount,
          List.of(seen),
          ViolationMessage.of(
              "after sending %s messages, a number that the algorithm does not allow",
              decided.messages()));
    }
    Execution execution = executions.get(decided.id());
    if (execution == null) {
      return;
    }
    execution.phase.withDecision += execution.decided == 0 ? 1 : 0;
    execution.decisions[general] = seen;
    execution.decided |= 1 << general;
    execution.attackers |= decided.order() == AttackOrRetreat.ATTACK ? 1 << general : 0;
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
  private void checkConsistency(
      Execution execution, AttackOrRetreat order, int faulty, Sighting seen) {
    int opponents = execution.decidedTo(order.opposite()) & ~faulty & ~COMMANDER;
    if ((faulty & COMMANDER) == 0 && failsUnless(validity, order == execution.proposed)) {
      violated(
          validity,
          List.of(execution.proposal, seen),
          ViolationMessage.of("against the order of the loyal commander"));
    }
    if (!seen.node().equals(generals.getFirst()) && failsUnless(agreement, opponents == 0)) {
      Sighting other = execution.decisions[Integer.numberOfTrailingZeros(opponents)];
      violated(
          agreement,
          List.of(other, seen),
          ViolationMessage.of("differently from %s, and both are loyal", other.node()));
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
        && failsUnless(clientResult, (execution.decidedTo(learned.order()) & ~traitors) != 0)) {
      clientResult.violated(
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

  /** Counts an evaluation, and returns whether it failed. */
  private static boolean failsUnless(CheckedProperty property, boolean holds) {
    property.evaluated();
    return !holds;
  }

  /** Reports a violation by the decision that ends the evidence. */
  private static void violated(
      CheckedProperty property, List<Sighting> evidence, ViolationMessage how) {
    Sighting decision = evidence.getLast();
    property.violated(
        evidence,
        how.withPrefix(
            decision.node() + " decided agreement " + ((Decided) decision.fact()).id() + " "));
  }

  /** Says for how many agreements IC1 and IC2 were waived, if for any. */
  private Optional<PropertyStatus> consistencyStatus() {
    long waived = load.waived + recovery.waived;
    if (waived == 0) {
      return Optional.empty();
    }
    String cause = ", more generals were down or Byzantine than the algorithm tolerates";
    String waiver =
        "in "
            + waived
            + " of "
            + (load.withDecision + recovery.withDecision)
            + " agreements"
            + cause;
    // The agreements of the recovery phase alone say nothing about the scenario's faults.
    return Optional.of(
        load.waived > 0 && load.waived == load.withDecision
            ? PropertyStatus.notEnforced("in every agreement of the load" + cause, waiver)
            : PropertyStatus.waived(waiver));
  }

  @Override
  protected void onRecoveryStart() {
    currentPhase = recovery;
  }

  @Override
  protected void checkAtRest() {
    undecided.stream()
        .flatMap(open -> open.values().stream())
        .findFirst()
        .ifPresent(joined ->
            termination.violated(
                joined, joined.node() + " " + joined.fact().describe() + " and never decided"));
  }

  private static Optional<FactAssertion> claim(Fact fact) {
    return switch (fact) {
      case Proposed proposed -> claim(proposed.id(), proposed.order().toString());
      case Received received -> claim(received.id(), received.order().toString());
      case Decided decided -> claim(decided.id(), decided.order().toString());
      case Learned learned -> claim(learned.id(), learned.order().toString());
      default -> Optional.empty();
    };
  }

  private static Optional<FactAssertion> claim(AgreementId id, String value) {
    return Optional.of(new FactAssertion("agreement " + id, value));
  }
}
