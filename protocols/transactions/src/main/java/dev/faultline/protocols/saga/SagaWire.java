package dev.faultline.protocols.saga;

import dev.faultline.protocols.business.OrdersWire;
import java.util.Optional;

/** Clients' wishes and the answers to them as messages of sagas. */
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
