package dev.faultline.protocols.balancer;

import dev.faultline.node.ConnectionListener;
import dev.faultline.node.Context;
import dev.faultline.node.Node;
import dev.faultline.node.Shutdown;
import dev.faultline.protocols.balancer.BalancerMessage.Call;
import dev.faultline.protocols.balancer.BalancerMessage.Cancel;
import dev.faultline.protocols.balancer.BalancerMessage.Connect;
import dev.faultline.protocols.balancer.BalancerMessage.ConnectReply;
import dev.faultline.protocols.balancer.BalancerMessage.Health;
import dev.faultline.protocols.balancer.BalancerMessage.IdleNotice;
import dev.faultline.protocols.balancer.BalancerMessage.LoadReport;
import dev.faultline.protocols.balancer.BalancerMessage.Reply;
import dev.faultline.protocols.balancer.BalancerMessage.Subscribe;
import dev.faultline.protocols.balancer.calls.CallSettings;
import dev.faultline.protocols.balancer.health.HealthEndpoint;
import dev.faultline.values.NodeId;

/** A reverse proxy that forwards each request to a server and returns the response. */
public final class BalancerNode
    implements Node<BalancerMessage>, ConnectionListener<BalancerMessage> {
  private final Context<BalancerMessage> context;
  private final BalancerRules rules;
  private final BalancerAttemptTransport transport;
  private final RetryingCaller<RequestPayload> caller;
  private final CancellableCallTracker<RetryingCaller<RequestPayload>.Exchange> open;
  private final HealthEndpoint endpoint;
  private final DuplicateFilter duplicates = new DuplicateFilter();
  private int requests;

  public BalancerNode(Context<BalancerMessage> context, Route route) {
    this.context = context;
    this.rules = route.rules();
    this.endpoint = route.endpoint(context.embed(Health::new));
    CallSettings calls = route.config().balancerCalls();
    this.transport = new BalancerAttemptTransport(context, route, calls);
    this.caller = new RetryingCaller<>(context, transport.sender(), calls);
    this.open = new CancellableCallTracker<>(route.config());
  }

  @Override
  public void start() {
    transport.start();
    endpoint.start();
  }

  @Override
  public void receive(NodeId from, BalancerMessage message) {
    switch (message) {
      case Call call -> forward(from, call);
      case Connect connect -> context.send(from, connect.reply(!endpoint.isStopping()));
      case ConnectReply reply -> transport.receive(from, reply);
      case Reply reply -> transport.receive(from, reply);
      case LoadReport report -> transport.receive(from, report);
      case IdleNotice notice -> transport.receive(from, notice);
      case Cancel cancel -> open.cancel(from, cancel).ifPresent(this::cancel);
      case Health health -> {
        // A balancer both answers probes and sends its own.
        endpoint.receive(from, health.content());
        transport.receive(from, health);
      }
      case Subscribe subscribe -> {}
    }
  }

  private void forward(NodeId client, Call call) {
    if (!rules.takes(duplicates.isFirstCopy(client, call))) {
      return;
    }
    if (endpoint.isStopping()) {
      context.send(client, call.reply(Answer.REFUSED));
    } else {
      RetryingCaller<RequestPayload>.Exchange exchange =
          caller.exchange(
              call.demand(),
              call.nextHop(),
              call.timeoutNanos(),
              answer -> answer(client, call, answer));
      open.add(client, call, exchange);
      endpoint.loadChanged(++requests);
      exchange.begin();
    }
  }

  private void cancel(RetryingCaller<RequestPayload>.Exchange exchange) {
    exchange.cancel();
    endpoint.loadChanged(--requests);
  }

  private void answer(NodeId client, Call call, Answer answer) {
    open.remove(client, call);
    if (answer != Answer.NONE) {
      context.send(client, call.reply(answer));
    }
    endpoint.loadChanged(--requests);
  }

  @Override
  public void refused(NodeId peer, BalancerMessage message) {
    transport.refused(peer, message);
  }

  @Override
  public void disconnected(NodeId peer) {
    transport.disconnected(peer);
  }

  @Override
  public void stop(Shutdown shutdown) {
    endpoint.stop(shutdown);
  }

  @Override
  public Record view() {
    return transport.view();
  }
}
