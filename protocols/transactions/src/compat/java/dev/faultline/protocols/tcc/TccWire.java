package dev.faultline.protocols.tcc;

import dev.faultline.protocols.business.OrdersWire;
import java.util.Optional;

/**
 * Adapts orders to the messages of try-confirm-cancel.
 *
 * @deprecated The protocol uses {@link dev.faultline.protocols.business.OrderClientFactory}
 *     instead.
 */
@Deprecated
public final class TccWire implements OrdersWire<TccMessage> {
  @Override
  public TccMessage request(Request request) {
    return new TccMessage.Submit(request.life(), request.number(), request.operation());
  }

  @Override
  public Optional<Answer> answer(TccMessage message) {
    return message instanceof TccMessage.Answer(var life, var number, var result)
        ? Optional.of(new Answer(life, number, result))
        : Optional.empty();
  }
}
