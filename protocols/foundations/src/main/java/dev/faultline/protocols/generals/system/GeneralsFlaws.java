package dev.faultline.protocols.generals.system;

import dev.faultline.protocols.generals.AgreementId;
import dev.faultline.protocols.generals.ByzantineAgreementRules;
import dev.faultline.protocols.generals.GeneralsMessage.Relay;
import dev.faultline.protocols.kit.ProtocolSpec;
import dev.faultline.simulation.Flaw;
import dev.faultline.values.NodeId;

/** The flaws of the protocol {@code generals}. Each drops one assumption of the paper. */
final class GeneralsFlaws {
  private static final String SOURCE = "Lamport, Shostak and Pease, 1982, §6, assumption ";

  private GeneralsFlaws() {}

  static ProtocolSpec addTo(ProtocolSpec spec) {
    spec.flaw(
        new Flaw(
            "Y01",
            "A lieutenant accepts an order after the end of its round, when it is too late to relay it.",
            SOURCE + "A3"),
        () ->
            new ByzantineAgreementRules() {
              @Override
              protected boolean isOnTime(Relay relay, int currentRound) {
                return true;
              }
            });
    spec.flaw(
        new Flaw(
            "Y02",
            "Signatures cover no sequence number, so a traitor can replay an order from an earlier agreement.",
            SOURCE + "A4"),
        () ->
            new ByzantineAgreementRules() {
              @Override
              protected long sequenceNumber(AgreementId id) {
                return 0;
              }
            });
    spec.flaw(
        new Flaw(
            "Y03",
            "A lieutenant believes the sender that an oral message names, so a traitor can vote for others.",
            SOURCE + "A2"),
        () ->
            new ByzantineAgreementRules() {
              @Override
              protected boolean isFromLastOfPath(Relay relay, NodeId sender) {
                return true;
              }
            });
    return spec;
  }
}
