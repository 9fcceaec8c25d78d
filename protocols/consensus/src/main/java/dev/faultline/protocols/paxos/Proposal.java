package dev.faultline.protocols.paxos;

/** A Paxos proposal: a value and the ballot under which it is proposed (section 2.2). */
public record Proposal(Ballot ballot, String value) {
  @Override
  public String toString() {
    return value + " in ballot " + ballot;
  }
}
