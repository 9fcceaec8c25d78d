package dev.faultline.protocols.balancer.health;

import dev.faultline.node.Context;
import dev.faultline.node.Shutdown;
import dev.faultline.protocols.balancer.health.HealthMessage.OrderDone;
import dev.faultline.protocols.balancer.health.HealthMessage.Probe;
import dev.faultline.protocols.balancer.health.HealthMessage.ProbeFailed;
import dev.faultline.protocols.balancer.health.HealthMessage.ProbeReply;
import dev.faultline.protocols.balancer.health.HealthMessage.SetDraining;
import dev.faultline.values.NodeId;
import dev.faultline.values.Share;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Answers a node's health probes without using a worker, and handles its graceful shutdown. */
public final class HealthEndpoint {
  private final Context<HealthMessage> context;
  private final Optional<HostDrainState> drain;
  private final double errorShare;
  private int requests;
  private @Nullable Shutdown shutdown;

  public HealthEndpoint(Context<HealthMessage> context, HealthSettings settings) {
    this(context, settings, Share.NONE);
  }

  /** Creates an endpoint that answers the given share of probes with an error. */
  public HealthEndpoint(Context<HealthMessage> context, HealthSettings settings, Share errors) {
    this.context = context;
    this.errorShare = errors.value();
    this.drain =
        settings
            .drain()
            .map(config -> new HostDrainState(context, config, settings.check().orElseThrow()));
  }

  public void start() {
    drain.ifPresent(HostDrainState::start);
  }

  public void receive(NodeId from, HealthMessage message) {
    switch (message) {
      case Probe(long round) -> context.send(from, answer(round));
      case SetDraining order -> drain.orElseThrow().onCommand(from, order, requests);
      case ProbeReply reply -> {}
      case ProbeFailed failed -> {}
      case OrderDone done -> {}
    }
  }

  private HealthMessage answer(long round) {
    if (drain.isPresent() && drain.get().isDraining()) {
      return new ProbeReply(round, true);
    }
    boolean fails = isStopping() || (errorShare > 0 && context.random().nextDouble() < errorShare);
    return fails ? new ProbeFailed(round) : new ProbeReply(round, false);
  }

  /** Records the number of requests in progress; at 0, a node that is shutting down exits. */
  public void loadChanged(int requests) {
    this.requests = requests;
    if (shutdown != null && requests == 0) {
      shutdown.exit();
    }
  }

  /** Starts a graceful shutdown: probes fail, and the node exits when its requests have ended. */
  public void stop(Shutdown requested) {
    shutdown = requested;
    loadChanged(requests);
  }

  /** Returns whether the node is shutting down and therefore refuses new requests. */
  public boolean isStopping() {
    return shutdown != null;
  }
}
