package dev.faultline.maelstrom.system;

import dev.faultline.maelstrom.message.Message;
import dev.faultline.maelstrom.services.BuiltInService;
import dev.faultline.node.Context;
import dev.faultline.node.Node;
import dev.faultline.trace.LogMark;
import dev.faultline.values.NodeId;
import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;

/** The node of one of Maelstrom's services. */
final class ServiceNode implements Node<Message> {
  record View() {}

  private final Context<Message> context;
  private final MessageRouter router;
  private final BuiltInService service;

  ServiceNode(Context<Message> context, MessageRouter router) {
    this.context = context;
    this.router = router;
    this.service = BuiltInService.create(context.self().name());
  }

  @Override
  public void start() {}

  @Override
  public void receive(NodeId from, Message message) {
    router.countReceived(message);
    ObjectNode request = message.parseBody();
    Optional<ObjectNode> reply = service.handle(message.src(), request, context.random());
    if (reply.isEmpty()) {
      context.report(
          new LogMark(
              "ignored a request of the unknown type '"
                  + message.typeName()
                  + "' from "
                  + message.src()));
      return;
    }
    service.lastStaleAnswer().ifPresent(context::report);
    reply.get().set("in_reply_to", request.get("msg_id"));
    router.send(router.create(context.self().name(), message.src(), reply.get()));
  }

  @Override
  public Record view() {
    return new View();
  }
}
