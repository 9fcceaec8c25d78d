package dev.faultline.protocols.balancer;

import dev.faultline.node.Context;
import dev.faultline.protocols.balancer.BalancerMessage.Call;
import dev.faultline.protocols.balancer.BalancerMessage.Cancel;
import dev.faultline.protocols.balancer.BalancerMessage.Health;
import dev.faultline.protocols.balancer.BalancerMessage.IdleNotice;
import dev.faultline.protocols.balancer.BalancerMessage.LoadReport;
import dev.faultline.protocols.balancer.BalancerMessage.Reply;
import dev.faultline.protocols.balancer.BalancerMessage.Subscribe;
import dev.faultline.protocols.balancer.calls.CallSettings;
import dev.faultline.protocols.balancer.calls.RetryPolicy;
import dev.faultline.protocols.balancer.health.HealthMessage.Probe;
import dev.faultline.protocols.balancer.health.HealthMessage.ProbeFailed;
import dev.faultline.protocols.balancer.health.HostSet;
import dev.faultline.protocols.balancer.policy.Feedback;
import dev.faultline.protocols.balancer.policy.Host;
import dev.faultline.protocols.balancer.policy.Policy;
import dev.faultline.protocols.balancer.policy.Status;
import dev.faultline.values.NodeId;
import dev.faultline.values.NodeTable;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Sends a client's or balancer's attempts to the hosts that its policy picks, and tracks them. */
final class AttemptDispatcher {
  /** Bounds the size of a {@link View}, because a recording stores one for every event. */
  private static final int HOSTS_IN_VIEW = 16;

  private final Context<BalancerMessage> context;
  private final Route route;
  private final int session;
  private final CallSettings calls;
  private final boolean retriesAnywhere;
  private final NodeTable<Upstream> upstreams = new NodeTable<>();
  private final List<Host> hosts;
  private final AttemptDeadlineTracker deadlines;
  private final ServerFeedbackSubscriber subscriptions;
  private final Policy policy;
  private final HostSet hostSet;
  private final HostPicker picker;

  /** For display: the number of active requests, and the first few hosts that have any. */
  record View(int requests, List<Active> active) {}

  record Active(NodeId at, int requests) {}

  AttemptDispatcher(Context<BalancerMessage> context, Route route, CallSettings calls) {
    this.context = context;
    this.route = route;
    this.session = context.random().nextInt(Integer.MAX_VALUE);
    this.calls = calls;
    this.retriesAnywhere =
        calls.retries().filter(retries -> retries.host() == RetryPolicy.Target.ANY).isPresent();
    List<Upstream> inOrder = new ArrayList<>();
    for (NodeId id : route.hostsOf(context.self())) {
      inOrder.add(
          new Upstream(context, id, inOrder.size(), route.config().weight(id), route.rules()));
      upstreams.add(id, inOrder.getLast());
    }
    this.hosts = List.copyOf(inOrder);
    this.deadlines = new AttemptDeadlineTracker(context, attempt -> end(attempt, Answer.NONE));
    this.subscriptions =
        new ServerFeedbackSubscriber(context, hosts, route.config().reportPeriod());
    this.policy = route.policy().create(route.config());
    this.hostSet = route.hostSet(context.embed(Health::new), hosts);
    this.picker = new HostPicker(context, route, policy, hostSet, hosts, session);
  }

  void start() {
    hostSet.start();
    if (route.policy().feedback() != Feedback.NONE) {
      subscriptions.start();
    }
  }

  /** Returns the random id that tells this incarnation of the node from earlier ones. */
  int session() {
    return session;
  }

  /**
   * Sends an attempt; returns null if no host is eligible.
   *
   * @param number see {@link Call#attempt}
   * @param leftNanos the time until the request's deadline
   * @param earlier the previous attempt of the request
   * @param done receives the result once, by the deadline, unless the attempt is cancelled
   */
  @Nullable RequestAttempt dispatch(
      Demand demand,
      int number,
      long leftNanos,
      @Nullable RequestAttempt earlier,
      Consumer<Answer> done) {
    int before = retriesAnywhere ? 0 : Call.attemptsBefore(number);
    Upstream upstream = picker.pick(demand.key(), before, retriesAnywhere ? null : earlier);
    if (upstream == null) {
      return null;
    }
    long timeoutNanos = calls.patienceNanos(leftNanos);
    RequestAttempt attempt = upstream.begin(context.nanoTime(), timeoutNanos, done, earlier);
    deadlines.add(attempt);
    hostSet.sent(upstream, attempt.sentNanos);
    context.send(
        upstream.id(),
        new Call(demand, session, attempt.sequence, number, calls.toldNanos(timeoutNanos)));
    return attempt;
  }

  /** Cancels an open attempt, without counting it against the host in policy or health state. */
  void cancel(RequestAttempt attempt) {
    long now = context.nanoTime();
    deadlines.remove(attempt);
    attempt.upstream.end(attempt, Status.TIMED_OUT, now - attempt.sentNanos, now);
    context.send(attempt.upstream.id(), new Cancel(session, attempt.sequence));
  }

  void receive(NodeId from, BalancerMessage message) {
    switch (message) {
      case Reply reply -> onReply(heard(from), reply);
      case LoadReport(double load) -> policy.reported(heard(from), load, context.nanoTime());
      case IdleNotice notice -> policy.idle(heard(from));
      case Health health -> hostSet.receive(from, health.content());
      case Call call -> {}
      case Cancel cancel -> {}
      case Subscribe subscribe -> {}
    }
  }

  /** Handles a call or probe whose connection was refused because the peer is down. */
  void refused(NodeId peer, BalancerMessage message) {
    if (message instanceof Call call) {
      onReply(Objects.requireNonNull(upstreams.get(peer)), call.reply(Answer.REFUSED));
    } else if (message instanceof Health(Probe(long round))) {
      hostSet.receive(peer, new ProbeFailed(round));
    }
  }

  /** Handles a connection reset. The open attempts on it may have been executed. */
  void disconnected(NodeId peer) {
    Upstream upstream = upstreams.get(peer);
    if (upstream == null) {
      return;
    }
    for (RequestAttempt attempt : upstream.openAttempts()) {
      // The end of one attempt may have cancelled another.
      if (attempt.isOpen()) {
        deadlines.remove(attempt);
        end(attempt, Answer.RESET);
      }
    }
  }

  private Upstream heard(NodeId from) {
    Upstream upstream = Objects.requireNonNull(upstreams.get(from));
    subscriptions.heard(upstream);
    return upstream;
  }

  private void onReply(Upstream upstream, Reply reply) {
    RequestAttempt attempt = upstream.find(reply.sequence());
    if (attempt != null && reply.session() == session) {
      deadlines.remove(attempt);
      end(attempt, reply.answer());
    }
  }

  private void end(RequestAttempt attempt, Answer answer) {
    long now = context.nanoTime();
    Status status = answer.status();
    long latencyNanos = route.rules().latencyNanos(status, now - attempt.sentNanos);
    attempt.upstream.end(attempt, status, latencyNanos, now);
    policy.ended(attempt.upstream, status, latencyNanos, now);
    hostSet.ended(attempt.upstream, status, now);
    if (answer != Answer.SERVED) {
      hostSet.failed(attempt.upstream, answer.failure(), now);
    }
    attempt.done.accept(answer);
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
