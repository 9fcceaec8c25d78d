package dev.faultline.fault;

import dev.faultline.engine.Engine;
import dev.faultline.network.Endpoint;
import dev.faultline.network.LinkFilter;
import dev.faultline.network.MessageRule;
import dev.faultline.network.NamedMessage;
import dev.faultline.network.Network;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Interferes with the next few matching messages, and then removes itself from the network. */
final class MessageFaultRule implements MessageRule, Effects.Undo {
  private final Engine engine;
  private final Network network;
  private final LinkFilter links;
  private final @Nullable String type;
  private final Optional<Interference> interference;
  private int remaining;
  private boolean matched;
  private boolean matchedOutsideTcp;
  private long spent = Long.MAX_VALUE;

  MessageFaultRule(Engine engine, Network network, LinkFilter links, Effect.MessageFault fault) {
    this.engine = engine;
    this.network = network;
    this.links = links;
    this.type = fault.message().orElse(null);
    this.remaining = fault.count();
    this.interference = Optional.of(fault.fate().interference());
  }

  @Override
  public Optional<Interference> judge(Endpoint from, Endpoint to, Object message) {
    if (!links.covers(from, to)
        || (type != null && !type.equals(NamedMessage.typeNameOf(message)))) {
      return Optional.empty();
    }
    matched = true;
    matchedOutsideTcp |= !network.usesTcp(message);
    remaining--;
    if (remaining == 0) {
      network.removeRule(this);
      Interference last = interference.orElseThrow();
      spent = engine.now() + 1 + Math.max(last.delayNanos(), last.copyAfterNanos());
    }
    return interference;
  }

  boolean hasMatchedOutsideTcp() {
    return matchedOutsideTcp;
  }

  @Override
  public void run(long cause) {
    network.removeRule(this);
  }

  @Override
  public String skipped() {
    return matched ? "" : "no matching message was sent";
  }

  @Override
  public long spent() {
    return spent;
  }
}
