package dev.faultline.protocols.twophase;

import dev.faultline.protocols.transactions.commitment.TransactionClient;
import dev.faultline.protocols.transactions.commitment.TransactionReply;
import dev.faultline.protocols.transactions.commitment.TransactionWire;
import dev.faultline.protocols.twophase.TwoPhaseMessage.About;
import dev.faultline.protocols.twophase.TwoPhaseMessage.AskElsewhere;
import dev.faultline.protocols.twophase.TwoPhaseMessage.Busy;
import dev.faultline.protocols.twophase.TwoPhaseMessage.Done;
import dev.faultline.protocols.twophase.TwoPhaseMessage.Inner;
import dev.faultline.protocols.twophase.TwoPhaseMessage.ReadResult;
import dev.faultline.protocols.twophase.TwoPhaseMessage.Submit;
import java.util.Optional;

/** Adapts client requests and replies to the messages of two-phase commit. */
public final class TwoPhaseClientCodec implements TransactionWire<TwoPhaseMessage> {
  public static TransactionClient.Patience timeouts(TwoPhaseConfig config) {
    return new TransactionClient.Patience(config.clientRetry(), config.backOff());
  }

  @Override
  public TwoPhaseMessage request(Request request) {
    return new Submit(request.life(), request.number(), request.age(), request.items());
  }

  @Override
  public Optional<TransactionReply> reply(TwoPhaseMessage message) {
    return switch (message) {
      case Done(var incarnation, var number, var seen) ->
          Optional.of(new TransactionReply.Done(incarnation, number, seen));
      case ReadResult(var incarnation, var number, var seen) ->
          Optional.of(new TransactionReply.Done(incarnation, number, Optional.of(seen)));
      case TwoPhaseMessage.Failed(var incarnation, var number, var step, var timedOut) ->
          Optional.of(new TransactionReply.Failed(incarnation, number, step, timedOut));
      case Busy(var incarnation, var number, var age) ->
          Optional.of(new TransactionReply.Busy(incarnation, number, age));
      case AskElsewhere(var incarnation, var number) ->
          Optional.of(new TransactionReply.AskElsewhere(incarnation, number));
      case Submit submit -> Optional.empty();
      case Inner inner -> Optional.empty();
      case About about -> Optional.empty();
    };
  }
}
