package dev.faultline.protocols.saga;

import dev.faultline.protocols.business.OrdersWire;
import java.util.Optional;

/**
 * Adapts orders to the messages of this protocol.
 *
 * @deprecated The protocol uses {@link dev.faultline.protocols.business.OrderClientFactory}
 *     instead.
 */
@Deprecated
public final class SagaWire implements OrdersWire<SagaMessage> {
  @Override
  public SagaMessage request(Request request) {
    return new SagaMessage.Submit(request.life(), request.number(), request.operation());
  }

  @Override
  public Optional<Answer> answer(SagaMessage message) {
    return message instanceof SagaMessage.Answer(var life, var number, var result)
        ? Optional.of(new Answer(life, number, result))
        : Optional.empty();
  }
}
