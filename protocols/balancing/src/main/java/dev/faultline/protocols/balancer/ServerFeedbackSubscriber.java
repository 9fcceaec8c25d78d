package dev.faultline.protocols.balancer;

import dev.faultline.node.Context;
import dev.faultline.node.Timer;
import dev.faultline.node.TimerPhase;
import dev.faultline.protocols.balancer.BalancerMessage.Subscribe;
import dev.faultline.protocols.balancer.policy.Host;
import java.time.Duration;
import java.util.BitSet;
import java.util.List;

/** Subscribes to server feedback, and resubscribes to silent servers, which may have restarted. */
final class ServerFeedbackSubscriber {
  private final Context<BalancerMessage> context;
  private final List<Host> hosts;
  private final Duration period;
  private final Timer timer;
  private final BitSet heard = new BitSet();

  ServerFeedbackSubscriber(Context<BalancerMessage> context, List<Host> hosts, Duration period) {
    this.context = context;
    this.hosts = hosts;
    this.period = period;
    this.timer = context.timer("subscribe", () -> resubscribe(period));
  }

  void heard(Host host) {
    heard.set(host.index());
  }

  void start() {
    resubscribe(TimerPhase.firstDelay(context, period));
  }

  private void resubscribe(Duration untilNext) {
    for (Host host : hosts) {
      if (!heard.get(host.index())) {
        context.send(host.id(), new Subscribe());
      }
    }
    heard.clear();
    timer.restart(untilNext);
  }
}
