package dev.faultline.protocols.paxos.flawed;

import dev.faultline.protocols.paxos.FlawTrackingPaxosRules;
import dev.faultline.protocols.paxos.PaxosRules;
import dev.faultline.simulation.Flaw;
import dev.faultline.simulation.flaw.KnownFlaw;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** The known Paxos bugs that a scenario can inject, by ID. */
public enum PaxosFlaw implements KnownFlaw<PaxosRules> {
  P01(
      "An acceptor that restarts has forgotten what it promised and accepted.",
      "Lamport 2001, section 2.5"),
  P02(
      "A proposer issues its own value although a promise reported an accepted one.",
      "Lamport 2001, section 2.2, P2c"),
  P04("Two proposers can use the same ballot.", "Lamport 2001, section 2.5"),
  P06(
      "A learner counts acceptances of one value in different ballots together.",
      "Lamport 2001, section 2.2"),
  P14(
      "A proposer that was refused begins a higher ballot at once.",
      "Lamport 2001, section 2.4; Fischer, Lynch and Paterson 1985");

  private final String about;
  private final String source;

  PaxosFlaw(String about, String source) {
    this.about = about;
    this.source = source;
  }

  /**
   * Returns the rules with the given flaw, or the correct rules if none is given.
   *
   * @param protocol the name of a protocol that is built on Paxos
   * @param offered the flaws that can be switched on in that protocol
   * @param id the ID of one of these flaws
   * @throws IllegalArgumentException when no offered flaw has this ID
   */
  public static PaxosRules rules(String protocol, List<PaxosFlaw> offered, Optional<String> id) {
    return KnownFlaw.rules(protocol, offered, id, PaxosRules::new);
  }

  /**
   * Returns the correct rules, instrumented to compare their decisions with flawed variants.
   *
   * @param offered the flaws to compare with
   * @param differs receives the ID of each flaw that would have changed a decision
   */
  public static PaxosRules comparing(List<PaxosFlaw> offered, Consumer<String> differs) {
    return new FlawTrackingPaxosRules(KnownFlaw.variants(PaxosRules.class, offered, differs));
  }

  @Override
  public PaxosRules rules() {
    return switch (this) {
      case P01 -> new ForgetsPromises();
      case P02 -> new IgnoresAcceptedValue();
      case P04 -> new SharesBallots();
      case P06 -> new CountsAcrossBallots();
      case P14 -> new NeverBacksOff();
    };
  }

  @Override
  public Flaw flaw() {
    return new Flaw(name(), about, source);
  }
}
