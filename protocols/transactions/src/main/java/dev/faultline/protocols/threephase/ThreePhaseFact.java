package dev.faultline.protocols.threephase;

import dev.faultline.protocols.transactions.commitment.CommitmentFact;
import dev.faultline.protocols.transactions.commitment.OutcomeFact;
import dev.faultline.protocols.transactions.commitment.Txid;
import dev.faultline.trace.Detection;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;

/** The facts of three-phase commit, in addition to {@link CommitmentFact}. */
public sealed interface ThreePhaseFact extends Fact {
  /** A participant has durably pre-committed. */
  record PreCommitted(Txid id) implements ThreePhaseFact, OutcomeFact {
    @Override
    public boolean commit() {
      return true;
    }

    @Override
    public String describe() {
      return "pre-committed " + id;
    }
  }

  /** A server suspects that another one has failed. */
  record Missed(NodeId server) implements ThreePhaseFact, Detection {
    @Override
    public NodeId suspect() {
      return server;
    }

    @Override
    public String describe() {
      return "suspects " + server;
    }

    @Override
    public boolean isDescribedBy(String words) {
      return words.equals(describe()) || words.equals("takes " + server + " for dead");
    }
  }

  /** A participant took over a transaction from a suspected coordinator. */
  record TookOver(Txid id) implements ThreePhaseFact {
    @Override
    public String describe() {
      return "took over the end of " + id;
    }
  }
}
