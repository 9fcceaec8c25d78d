package com.example.chain;

import dev.faultline.node.Context;
import dev.faultline.node.Timer;
import dev.faultline.protocols.kit.DurableServer;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Removes silent servers from the chain, and adds returning ones at its tail (section 3). */
final class Master extends DurableServer<Message, Chain> {
  record Reconfigured(long epoch, List<NodeId> route) implements Fact {}

  private final ChainConfig config;
  private final ChainRules rules;
  private final Map<NodeId, Long> lastHeard = new TreeMap<>();
  private final Timer timer;
  private Chain chain;

  Master(Context<Message> context, ChainConfig config, ChainRules rules, Chain initial) {
    super(context, config.shared().compactEvery());
    this.config = config;
    this.rules = rules;
    this.chain = initial;
    this.timer = context.timer("detect", this::removeSilentServers);
  }

  @Override
  protected void recovered() {
    rules.presumedAlive(chain).forEach(server -> lastHeard.put(server, context.nanoTime()));
    timer.restart(config.heartbeat());
  }

  @Override
  protected void handle(NodeId from, Message message) {
    if (message instanceof Message.Heartbeat heartbeat) {
      lastHeard.put(from, context.nanoTime());
      if (chain.joiner().isEmpty() && !chain.members().contains(from)) {
        reconfigure(chain.members(), Optional.of(from));
      }
      Message grant = new Message.Grant(heartbeat, chain);
      log.whenDurable(() -> context.send(from, grant));
    } else if (message instanceof Message.CaughtUp(long epoch) && epoch == chain.epoch()) {
      reconfigure(chain.route(), Optional.empty());
    }
  }

  private void removeSilentServers() {
    timer.restart(config.heartbeat());
    List<NodeId> members = chain.members().stream().filter(this::isAlive).toList();
    // Only members are sure to have every committed update, so the chain waits for one of them.
    if (!members.isEmpty() && !chain.route().stream().allMatch(this::isAlive)) {
      reconfigure(members, chain.joiner().filter(this::isAlive));
    }
  }

  private boolean isAlive(NodeId server) {
    Long heard = lastHeard.get(server);
    return heard != null && context.nanoTime() - heard < config.failureTimeout().toNanos();
  }

  private void reconfigure(List<NodeId> members, Optional<NodeId> joiner) {
    Chain next = new Chain(chain.epoch() + 1, members, joiner);
    log.append(next);
    log.whenDurable(() -> {
      context.report(new Reconfigured(next.epoch(), next.route()));
      next.route().forEach(server -> context.send(server, new Message.Configure(next)));
    });
  }

  @Override
  protected void apply(Chain next) {
    chain = next;
  }

  @Override
  protected List<Chain> snapshot() {
    return List.of(chain);
  }
}
