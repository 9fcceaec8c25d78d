package dev.faultline.fault;

import dev.faultline.values.NodeId;
import dev.faultline.values.RecordExtensions;
import java.util.List;
import java.util.function.Consumer;

/**
 * A clog that holds back only one type of message. On a {@code fifo} link, the messages behind one
 * of them wait too.
 *
 * @param from the senders; empty for all
 * @param to the receivers; empty for all
 * @param message the simple name of the message class
 */
public record MessageClog(List<NodeId> from, List<NodeId> to, String message)
    implements CustomFaultEffect {
  public MessageClog {
    from = RecordExtensions.copyOf(from);
    to = RecordExtensions.copyOf(to);
  }

  @Override
  public String kind() {
    return "clog";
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
