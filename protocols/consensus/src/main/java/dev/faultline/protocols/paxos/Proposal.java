package dev.faultline.protocols.paxos;

/** A value with the ballot that it is issued in: what acceptors accept (section 2.2). */
public record Proposal(Ballot ballot, String value) {
  @Override
  public String toString() {
    return value + " in ballot " + ballot;
  }
}
