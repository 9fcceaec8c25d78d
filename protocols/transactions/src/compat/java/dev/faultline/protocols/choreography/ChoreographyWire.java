package dev.faultline.protocols.choreography;

import dev.faultline.protocols.business.OrdersWire;
import java.util.Optional;

/**
 * Adapts orders to the messages of this protocol.
 *
 * @deprecated The protocol uses {@link dev.faultline.protocols.business.OrderClientFactory}
 *     instead.
 */
@Deprecated
public final class ChoreographyWire implements OrdersWire<ChoreographyMessage> {
  @Override
  public ChoreographyMessage request(Request request) {
    return new ChoreographyMessage.Submit(request.life(), request.number(), request.operation());
  }

  @Override
  public Optional<Answer> answer(ChoreographyMessage message) {
    return message instanceof ChoreographyMessage.Answer(var life, var number, var result)
        ? Optional.of(new Answer(life, number, result))
        : Optional.empty();
  }
}
