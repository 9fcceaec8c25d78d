package com.example.isr;

import com.example.isr.Msg.Config;
import com.example.isr.Msg.Propose;
import dev.faultline.node.Context;
import dev.faultline.protocols.kit.DurableServer;
import dev.faultline.values.NodeId;
import java.util.List;

/** A compare-and-set on the configuration: the first proposal for a version wins. */
final class Master extends DurableServer<Msg, Config> {
  private Config config;

  Master(Context<Msg> context, Config initial) {
    super(context, 16);
    config = initial;
  }

  @Override
  protected void handle(NodeId from, Msg msg) {
    if (msg instanceof Propose(Config next) && next.version() == config.version() + 1) {
      log.append(next);
    }
    Config answer = config;
    log.whenDurable(() -> context.send(from, answer));
  }

  @Override
  protected void apply(Config next) {
    config = next;
  }

  @Override
  protected List<Config> snapshot() {
    return List.of(config);
  }
}
