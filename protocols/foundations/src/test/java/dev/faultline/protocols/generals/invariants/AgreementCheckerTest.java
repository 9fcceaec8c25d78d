package dev.faultline.protocols.generals.invariants;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.check.CheckResult;
import dev.faultline.check.InvariantRunner;
import dev.faultline.check.Verdict;
import dev.faultline.check.Violation;
import dev.faultline.protocols.generals.AgreementId;
import dev.faultline.protocols.generals.AttackOrRetreat;
import dev.faultline.protocols.generals.GeneralsConfig;
import dev.faultline.protocols.generals.GeneralsFact.Decided;
import dev.faultline.protocols.generals.GeneralsFact.Joined;
import dev.faultline.protocols.generals.GeneralsFact.Learned;
import dev.faultline.protocols.generals.GeneralsFact.Proposed;
import dev.faultline.protocols.generals.GeneralsFact.Started;
import dev.faultline.simulation.Tier;
import dev.faultline.trace.BecameTraitor;
import dev.faultline.trace.Crashed;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Four generals run OM(1), and have all joined an agreement on attack. */
class AgreementCheckerTest {
  private static final AgreementId ID = new AgreementId(NodeId.of("c1"), 0, 1);
  private static final Decided ATTACKS = new Decided(ID, AttackOrRetreat.ATTACK, 2);
  private static final Decided RETREATS = new Decided(ID, AttackOrRetreat.RETREAT, 2);

  private final InvariantRunner invariantRunner =
      new InvariantRunner(
          AgreementChecker.invariants(GeneralsConfig.DEFAULT, Tier.SERVERS.numbered(4)));
  private long event;

  @BeforeEach
  void begin() {
    report(new Proposed(ID, AttackOrRetreat.ATTACK), "c1");
    report(new Joined(ID), "n1", "n2", "n3", "n4");
  }

  private void report(Fact fact, String... nodes) {
    for (String node : nodes) {
      invariantRunner.on(fact, NodeId.of(node), 0, ++event);
    }
  }

  private void assertViolated(String... checks) {
    assertThat(invariantRunner.violations()).extracting(Violation::check).containsExactly(checks);
  }

  @Test
  void loyalLieutenantsDisagree() {
    report(new BecameTraitor(), "n1");
    report(ATTACKS, "n2");
    report(RETREATS, "n3");
    assertViolated("generals/agreement");
  }

  @Test
  void aTraitorMayDecideAnything() {
    report(new BecameTraitor(), "n2");
    report(RETREATS, "n2");
    report(ATTACKS, "n3");
    assertViolated();
  }

  @Test
  void oneCrashIsNoExcuse() {
    report(new Crashed(), "n4");
    report(RETREATS, "n2");
    assertViolated("generals/validity");
  }

  @Test
  void aRestartBesideATraitorWaivesTheAgreement() {
    report(new BecameTraitor(), "n3");
    report(new Crashed(), "n4");
    report(new Started(), "n4");
    report(RETREATS, "n2");
    assertViolated();
    assertThat(agreement().verdict()).isEqualTo(Verdict.UNDECIDED);
  }

  @Test
  void aClientBelievesATraitor() {
    report(new BecameTraitor(), "n2");
    report(RETREATS, "n2");
    report(new Learned(ID, AttackOrRetreat.RETREAT), "c1");
    assertViolated("generals/client-result");
  }

  @Test
  void aGeneralNeverDecides() {
    report(new Crashed(), "n1");
    report(ATTACKS, "n2", "n3");
    invariantRunner.atRest(0, event);
    assertThat(invariantRunner.violations())
        .extracting(Violation::message)
        .containsExactly("n4 joined agreement c1-1 and never decided");
  }

  @Test
  void aGeneralDecidesTwice() {
    report(ATTACKS, "n2", "n2");
    assertViolated("generals/termination");
  }

  @Test
  void aRelayIsMissing() {
    report(new Decided(ID, AttackOrRetreat.ATTACK, 1), "n2");
    assertViolated("generals/message-count");
  }

  @Test
  void theCommanderAloneShowsNoAgreement() {
    report(new Decided(ID, AttackOrRetreat.ATTACK, 3), "n1");
    assertThat(agreement().verdict()).isEqualTo(Verdict.UNDECIDED);
  }

  @Test
  void aWaiverCountsEachAgreementOnce() {
    AgreementId second = new AgreementId(ID.client(), 0, 2);
    report(new Proposed(second, AttackOrRetreat.ATTACK), "c1");
    report(new Joined(second), "n1", "n2", "n3", "n4");
    report(new Decided(second, AttackOrRetreat.ATTACK, 2), "n2");
    report(ATTACKS, "n2");
    report(new Crashed(), "n1", "n2");
    report(RETREATS, "n3", "n4");
    assertThat(agreement()).asString().contains("in 1 of 2 agreements");
  }

  private CheckResult agreement() {
    return invariantRunner.results().stream()
        .filter(result -> result.name().equals("generals/agreement"))
        .findFirst()
        .orElseThrow();
  }
}
