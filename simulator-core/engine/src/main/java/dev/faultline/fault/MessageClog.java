package dev.faultline.fault;

import dev.faultline.values.NodeId;
import java.util.List;
import java.util.function.Consumer;

/**
 * A clog that holds back only one type of message. On a {@code fifo} link, the messages behind one
 * of them wait too.
 *
 * @param from the senders
 * @param to the receivers
 * @param message the simple name of the message class
 */
public record MessageClog(LinkEnd from, LinkEnd to, String message) implements Effect {

  @Override
  public FaultKind kind() {
    return FaultKind.CLOG;
  }

  @Override
  public String label(String names) {
    return "clog " + message + " " + FaultLabels.arrow(from, to);
  }

  @Override
  public Effects.Undo begin(Effects world, List<NodeId> nodes, Consumer<FaultEnd> whenOver) {
    return world.clog(this);
  }
}
