package dev.faultline.explore.model;

import dev.faultline.network.NamedMessage;
import dev.faultline.schedule.Action;
import dev.faultline.schedule.HandlerInputs;
import dev.faultline.schedule.MessageSelector;
import java.util.Optional;

/**
 * An input of one node, which runs at most one handler.
 *
 * @param message the message, if the action delivers one
 */
public record NodeStep(Action action, Optional<SentMessage> message, HandlerInputs inputs) {
  public static NodeStep of(Action action) {
    return new NodeStep(action, Optional.empty(), HandlerInputs.NONE);
  }

  public static NodeStep delivering(SentMessage message) {
    MessageSelector selector =
        new MessageSelector(
            NamedMessage.typeNameOf(message.content()), message.from(), message.to(), 1);
    return new NodeStep(
        new Action.Transmit(Action.Fate.DELIVER, selector),
        Optional.of(message),
        HandlerInputs.NONE);
  }

  public NodeStep with(HandlerInputs other) {
    return new NodeStep(action, message, other);
  }
}
