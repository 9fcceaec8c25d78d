package dev.faultline.protocols.multipaxos.flawed;

import dev.faultline.protocols.multipaxos.MultiPaxosRules;
import dev.faultline.simulation.Flaw;
import dev.faultline.simulation.flaw.KnownFlaw;

/** The known Multi-Paxos bugs that a scenario can inject, by ID. */
public enum MultiPaxosFlaw implements KnownFlaw<MultiPaxosRules> {
  P07(
      "A new leader does not fill the gaps between the slots that it recovers.",
      "summerset pull request 19; Lamport 2001, section 3"),
  P08(
      "A server that lost its disk votes at once under its old identity.",
      "Michael and others 2017, section 6, on Chandra and others 2007, section 5.1");

  private final String about;
  private final String source;

  MultiPaxosFlaw(String about, String source) {
    this.about = about;
    this.source = source;
  }

  @Override
  public MultiPaxosRules rules() {
    return switch (this) {
      case P07 -> new LeavesLogGapsUnfilled();
      case P08 -> new VotesAfterDiskLoss();
    };
  }

  @Override
  public Flaw flaw() {
    return new Flaw(name(), about, source);
  }
}
