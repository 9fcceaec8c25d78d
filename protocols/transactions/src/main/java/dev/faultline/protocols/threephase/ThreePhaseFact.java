package dev.faultline.protocols.threephase;

import dev.faultline.protocols.transactions.commitment.CommitmentFact;
import dev.faultline.protocols.transactions.commitment.Stance;
import dev.faultline.protocols.transactions.commitment.Txid;
import dev.faultline.trace.Detection;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;

/** What servers report beside {@linkplain CommitmentFact what all such protocols do}. */
public sealed interface ThreePhaseFact extends Fact {
  /** A participant will not forget that all voted for a transaction. */
  record PreCommitted(Txid id) implements ThreePhaseFact, Stance {
    @Override
    public boolean commit() {
      return true;
    }

    @Override
    public String inWords() {
      return "pre-committed " + id;
    }
  }

  /** A server takes another one for dead. */
  record Missed(NodeId server) implements ThreePhaseFact, Detection {
    @Override
    public NodeId suspect() {
      return server;
    }

    @Override
    public String inWords() {
      return "takes " + server + " for dead";
    }
  }

  /** A participant took over from a dead coordinator. */
  record TookOver(Txid id) implements ThreePhaseFact {
    @Override
    public String inWords() {
      return "took over the end of " + id;
    }
  }
}
