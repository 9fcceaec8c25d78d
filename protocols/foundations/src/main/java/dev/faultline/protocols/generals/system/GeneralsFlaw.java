package dev.faultline.protocols.generals.system;

import dev.faultline.protocols.generals.AgreementId;
import dev.faultline.protocols.generals.GeneralsMessage.Relay;
import dev.faultline.protocols.generals.GeneralsRules;
import dev.faultline.simulation.Flaw;
import dev.faultline.simulation.KnownFlaw;
import dev.faultline.values.NodeId;

/** The flaws of the protocol {@code generals}. Each drops one assumption of the paper. */
enum GeneralsFlaw implements KnownFlaw<GeneralsRules> {
  Y01(
      "A lieutenant accepts an order after the end of its round, when it is too late to relay it.",
      "A3") {
    @Override
    public GeneralsRules rules() {
      return new GeneralsRules() {
        @Override
        protected boolean isOnTime(Relay relay, int currentRound) {
          return true;
        }
      };
    }
  },
  Y02(
      "Signatures cover no sequence number, so a traitor can replay an order from an earlier agreement.",
      "A4") {
    @Override
    public GeneralsRules rules() {
      return new GeneralsRules() {
        @Override
        protected long sequenceNumber(AgreementId id) {
          return 0;
        }
      };
    }
  },
  Y03(
      "A lieutenant believes the sender that an oral message names, so a traitor can vote for others.",
      "A2") {
    @Override
    public GeneralsRules rules() {
      return new GeneralsRules() {
        @Override
        protected boolean isFromLastOfPath(Relay relay, NodeId sender) {
          return true;
        }
      };
    }
  };

  private final String about;
  private final String assumption;

  GeneralsFlaw(String about, String assumption) {
    this.about = about;
    this.assumption = assumption;
  }

  @Override
  public Flaw flaw() {
    return new Flaw(
        name(), about, "Lamport, Shostak and Pease, 1982, §6, assumption " + assumption);
  }
}
