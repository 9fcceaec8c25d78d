package dev.faultline.protocols.balancer.health;

import dev.faultline.node.Context;
import dev.faultline.protocols.balancer.calls.RetryPolicy.Failure;
import dev.faultline.protocols.balancer.health.HealthFact.Ejected;
import dev.faultline.protocols.balancer.health.HealthFact.Readmitted;
import dev.faultline.protocols.balancer.health.HostHealth.Reason;
import dev.faultline.protocols.balancer.policy.Host;
import dev.faultline.protocols.client.TimerQueue;
import java.util.List;

/**
 * Passive health checking: marks a host unavailable when its requests fail, and then tests it with
 * one request per fail timeout. Any number of hosts may be unavailable. Source: nginx, {@code
 * ngx_http_upstream_round_robin.c}.
 */
final class PassiveHealthChecker {
  private final Context<?> context;
  private final PassiveHealthCheckSettings settings;
  private final HostHealth health;
  private final List<Peer> peers;
  private final TimerQueue<Integer> readmissions;

  private static final class Peer {
    private final Host host;
    private long fails;

    /** nginx's {@code checked}: when the host last failed, or last got a test request. */
    private long checkedNanos;

    /** Whether a test request was sent, a full fail timeout after the last failure. */
    private boolean isTested;

    /** Whether a failure made the host unavailable, as opposed to a pending test request. */
    private boolean isEjected;

    Peer(Host host) {
      this.host = host;
    }
  }

  PassiveHealthChecker(
      Context<?> context,
      PassiveHealthCheckSettings settings,
      List<Host> hosts,
      HostHealth health) {
    this.context = context;
    this.settings = settings;
    this.health = health;
    this.peers = hosts.stream().map(Peer::new).toList();
    this.readmissions =
        new TimerQueue<>(context, "fail timeout", index -> readmit(peers.get(index)));
  }

  void sent(Host host, long now) {
    Peer peer = peers.get(host.index());
    if (peer.fails > 0 && now - peer.checkedNanos >= settings.failTimeout().toNanos()) {
      peer.checkedNanos = now;
      peer.isTested = true;
      if (peer.fails >= settings.maxFails()) {
        markUnavailable(peer);
      }
    }
  }

  /** Records a success. It resets the failure count only after a fail timeout without failures. */
  void succeeded(Host host) {
    Peer peer = peers.get(host.index());
    if (peer.isTested) {
      peer.isTested = false;
      peer.fails = 0;
      readmissions.cancel(host.index());
      readmit(peer);
    }
  }

  void failed(Host host, Failure failure, long now) {
    if (!failure.isAmong(settings.on())) {
      succeeded(host); // nginx treats any other response as a success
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
      markUnavailable(peer);
    }
  }

  private void markUnavailable(Peer peer) {
    readmissions.set(peer.host.index(), settings.failTimeout());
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
