package dev.faultline.protocols.balancer;

import dev.faultline.node.Context;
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
import dev.faultline.protocols.balancer.health.HealthMessage.Probe;
import dev.faultline.protocols.balancer.health.HealthMessage.ProbeFailed;
import dev.faultline.protocols.balancer.health.HostSet;
import dev.faultline.protocols.balancer.policy.Feedback;
import dev.faultline.protocols.balancer.policy.Host;
import dev.faultline.protocols.balancer.policy.Policy;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Objects;

/**
 * Connects a client's or balancer's {@link RequestAttemptSender} to the messages of {@code
 * balancer}.
 */
final class BalancerAttemptTransport implements AttemptTransport<RequestPayload> {
  /** Bounds the size of a {@link View}, because a recording stores one for every event. */
  private static final int HOSTS_IN_VIEW = 16;

  private final Context<BalancerMessage> context;
  private final boolean subscribes;
  private final int session;
  private final CallSettings calls;
  private final UpstreamPool upstreams;
  private final List<Host> hosts;
  private final ServerFeedbackSubscriber subscriptions;
  private final Policy policy;
  private final HostSet hostSet;
  private final RequestAttemptSender<RequestPayload> sender;

  /** For display: the number of active requests, and the first few hosts that have any. */
  record View(int requests, List<Active> active) {}

  record Active(NodeId at, int requests) {}

  BalancerAttemptTransport(Context<BalancerMessage> context, Route route, CallSettings calls) {
    this.context = context;
    this.subscribes = route.policy().feedback() != Feedback.NONE;
    this.session = context.random().nextInt(Integer.MAX_VALUE);
    this.calls = calls;
    this.upstreams = new UpstreamPool(route.rules());
    for (NodeId id : route.hostsOf(context.self())) {
      upstreams.add(id, route.config().weight(id), new RequestStats(context, id));
    }
    this.hosts = List.copyOf(upstreams.all());
    this.subscriptions =
        new ServerFeedbackSubscriber(context, hosts, route.config().reportPeriod());
    this.policy = route.policy().create(route.config());
    this.hostSet = route.hostSet(context.embed(Health::new), hosts);
    this.sender =
        new RequestAttemptSender<>(
            context, calls, upstreams, hostSet, route.policy().word(), policy, this);
    if (route.hasCycles()) {
      sender.onPick(host -> context.report(new BalancerFact.Picked(host.id(), session)));
    }
  }

  void start() {
    hostSet.start();
    if (subscribes) {
      subscriptions.start();
    }
  }

  /** Returns the random id that tells this incarnation of the node from earlier ones. */
  int session() {
    return session;
  }

  RequestAttemptSender<RequestPayload> sender() {
    return sender;
  }

  @Override
  public long key(RequestPayload demand) {
    return demand.key();
  }

  @Override
  public void connect(NodeId to, long sequence) {
    context.send(to, new Connect(session, sequence));
  }

  @Override
  public void send(NodeId to, RequestPayload demand, long sequence, int number, long timeoutNanos) {
    context.send(to, new Call(demand, session, sequence, number, calls.toldNanos(timeoutNanos)));
  }

  @Override
  public void cancel(NodeId to, long sequence) {
    context.send(to, new Cancel(session, sequence));
  }

  @Override
  public void repeated(RequestPayload demand, int attempt) {
    context.report(new BalancerFact.Repeated(demand.request(), attempt));
  }

  void receive(NodeId from, BalancerMessage message) {
    switch (message) {
      case ConnectReply reply -> onConnectReply(from, reply);
      case Reply reply -> onReply(heard(from).id(), reply);
      case LoadReport(double load) -> policy.reported(heard(from), load, context.nanoTime());
      case IdleNotice notice -> policy.idle(heard(from));
      case Health health -> hostSet.receive(from, health.content());
      case Call call -> {}
      case Connect connect -> {}
      case Cancel cancel -> {}
      case Subscribe subscribe -> {}
    }
  }

  /** Handles the answer of a peer's kernel: a refusal, or a connection to a hung process. */
  void refused(NodeId peer, BalancerMessage message) {
    if (message instanceof Call call) {
      onReply(peer, call.reply(Answer.REFUSED));
    } else if (message instanceof Connect connect) {
      onConnectReply(peer, connect.reply(false));
    } else if (message instanceof ConnectReply reply) {
      onConnectReply(peer, reply);
    } else if (message instanceof Health(Probe(long round))) {
      hostSet.receive(peer, new ProbeFailed(round));
    }
  }

  void disconnected(NodeId peer) {
    sender.disconnected(peer);
  }

  private UpstreamHost heard(NodeId from) {
    UpstreamHost upstream = Objects.requireNonNull(upstreams.find(from));
    subscriptions.heard(upstream);
    return upstream;
  }

  private void onConnectReply(NodeId from, ConnectReply reply) {
    if (reply.session() == session) {
      sender.connectEnded(from, reply.sequence(), reply.isAccepted());
    }
  }

  private void onReply(NodeId from, Reply reply) {
    if (reply.session() == session) {
      sender.answered(from, reply.sequence(), reply.answer());
    }
  }

  View view() {
    return new View(
        hosts.stream().mapToInt(Host::active).sum(),
        hosts.stream()
            .filter(host -> host.active() > 0)
            .limit(HOSTS_IN_VIEW)
            .map(host -> new Active(host.id(), host.active()))
            .toList());
  }
}
