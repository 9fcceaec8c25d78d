package dev.faultline.protocols.services.kubelet;

import dev.faultline.node.Context;
import dev.faultline.node.Node;
import dev.faultline.protocols.services.ServicesMessage;
import dev.faultline.protocols.services.ServicesMessage.ImageAvailable;
import dev.faultline.protocols.services.ServicesMessage.PullImage;
import dev.faultline.values.NodeId;

/** The image registry. It has every image, so only faults make a pull fail. */
public final class ImageRegistry implements Node<ServicesMessage> {

  private final Context<ServicesMessage> context;
  private long pulls;

  private record View(long pulls) {}

  public ImageRegistry(Context<ServicesMessage> context) {
    this.context = context;
  }

  @Override
  public void start() {}

  @Override
  public void receive(NodeId from, ServicesMessage message) {
    if (message instanceof PullImage(NodeId pod, long number)) {
      pulls++;
      context.send(from, new ImageAvailable(pod, number));
    }
  }

  @Override
  public Record view() {
    return new View(pulls);
  }
}
