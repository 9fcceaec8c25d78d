package dev.faultline.protocols.balancer.health;

import dev.faultline.node.Context;
import dev.faultline.protocols.balancer.calls.RetryPolicy.Failure;
import dev.faultline.protocols.balancer.health.HealthFact.Ejected;
import dev.faultline.protocols.balancer.health.HealthFact.Readmitted;
import dev.faultline.protocols.balancer.health.HostHealth.Reason;
import dev.faultline.protocols.balancer.policy.Host;
import dev.faultline.protocols.client.Alarms;
import java.util.List;

/**
 * Takes hosts out whose requests fail, however many they are, and tests each with one request per
 * timeout. Source: nginx, {@code ngx_http_upstream_round_robin.c}.
 */
final class PassiveChecker {
  private final Context<?> context;
  private final PassiveSettings settings;
  private final HostHealth health;
  private final List<Peer> peers;
  private final Alarms<Integer> returns;

  private static final class Peer {
    private final Host host;
    private long fails;

    /** The last failure, or the first request after a timeout without failures. */
    private long checkedNanos;

    /** Has a whole timeout passed since the last failure, and a request been sent after it? */
    private boolean isTested;

    /** Out for a failure, and not merely for the time of a test. */
    private boolean isEjected;

    Peer(Host host) {
      this.host = host;
    }
  }

  PassiveChecker(
      Context<?> context, PassiveSettings settings, List<Host> hosts, HostHealth health) {
    this.context = context;
    this.settings = settings;
    this.health = health;
    this.peers = hosts.stream().map(Peer::new).toList();
    this.returns = new Alarms<>(context, "fail timeout", index -> readmit(peers.get(index)));
  }

  void sent(Host host, long now) {
    Peer peer = peers.get(host.index());
    if (peer.fails > 0 && now - peer.checkedNanos >= settings.failTimeout().toNanos()) {
      peer.checkedNanos = now;
      peer.isTested = true;
      if (peer.fails >= settings.maxFails()) {
        takeOut(peer);
      }
    }
  }

  /** Failures are forgotten only after a timeout without any, however many requests succeed. */
  void succeeded(Host host) {
    Peer peer = peers.get(host.index());
    if (peer.isTested) {
      peer.isTested = false;
      peer.fails = 0;
      returns.cancel(host.index());
      readmit(peer);
    }
  }

  void failed(Host host, Failure failure, long now) {
    if (!failure.isAmong(settings.on())) {
      succeeded(host); // nginx takes any other response for a sign of life
      return;
    }
    Peer peer = peers.get(host.index());
    peer.checkedNanos = now;
    peer.isTested = false;
    if (++peer.fails >= settings.maxFails()) {
      if (!peer.isEjected) {
        peer.isEjected = true;
        context.report(
            new Ejected(host.id(), settings.failTimeout().toNanos(), "too many failures"));
      }
      takeOut(peer);
    }
  }

  private void takeOut(Peer peer) {
    returns.set(peer.host.index(), settings.failTimeout());
    health.set(peer.host, Reason.UNAVAILABLE, true);
  }

  private void readmit(Peer peer) {
    if (peer.isEjected) {
      peer.isEjected = false;
      context.report(new Readmitted(peer.host.id()));
    }
    health.set(peer.host, Reason.UNAVAILABLE, false);
  }
}
