package dev.faultline.protocols.threephase;

import dev.faultline.protocols.threephase.ThreePhaseMessage.Answer;
import dev.faultline.protocols.threephase.ThreePhaseMessage.Submit;
import dev.faultline.protocols.transactions.commitment.TransactionClient;
import dev.faultline.protocols.transactions.commitment.TransactionReply;
import dev.faultline.protocols.transactions.commitment.TransactionWire;
import java.util.Optional;

/** Adapts client requests and replies to the messages of three-phase commit. */
public final class ThreePhaseClientCodec implements TransactionWire<ThreePhaseMessage> {
  public static TransactionClient.Patience timeouts(ThreePhaseConfig config) {
    return new TransactionClient.Patience(config.clientRetry(), config.backOff());
  }

  @Override
  public ThreePhaseMessage request(Request request) {
    return new Submit(request);
  }

  @Override
  public Optional<TransactionReply> reply(ThreePhaseMessage message) {
    return message instanceof Answer(var reply) ? Optional.of(reply) : Optional.empty();
  }
}
