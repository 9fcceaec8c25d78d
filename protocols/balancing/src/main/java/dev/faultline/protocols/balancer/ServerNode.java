package dev.faultline.protocols.balancer;

import dev.faultline.node.Context;
import dev.faultline.node.Node;
import dev.faultline.node.Shutdown;
import dev.faultline.protocols.balancer.BalancerFact.Executed;
import dev.faultline.protocols.balancer.BalancerMessage.Call;
import dev.faultline.protocols.balancer.BalancerMessage.Cancel;
import dev.faultline.protocols.balancer.BalancerMessage.Connect;
import dev.faultline.protocols.balancer.BalancerMessage.ConnectReply;
import dev.faultline.protocols.balancer.BalancerMessage.Health;
import dev.faultline.protocols.balancer.BalancerMessage.IdleNotice;
import dev.faultline.protocols.balancer.BalancerMessage.LoadReport;
import dev.faultline.protocols.balancer.BalancerMessage.Reply;
import dev.faultline.protocols.balancer.BalancerMessage.Subscribe;
import dev.faultline.protocols.balancer.health.HealthEndpoint;
import dev.faultline.random.Distribution;
import dev.faultline.random.Sampler;
import dev.faultline.values.NodeId;
import dev.faultline.values.Share;
import dev.faultline.work.Jobs;
import dev.faultline.work.WorkerSettings;
import dev.faultline.work.Workers;
import org.jspecify.annotations.Nullable;

/** A backend server that processes requests at its configured speed, or slower in a cold start. */
public final class ServerNode implements Node<BalancerMessage> {
  private final Context<BalancerMessage> context;
  private final BalancerConfig config;
  private final BalancerRules rules;
  private final int session;
  private final long startedNanos;
  private final double speed;
  private final double errorShare;
  private final DuplicateFilter duplicates = new DuplicateFilter();
  private final RequestStats stats;
  private final CancellableCallTracker<Job> open;
  private final @Nullable Cache cache;
  private final @Nullable Sampler attemptWork;
  private final Workers<Job> workers;
  private final LoadReporter reporter;
  private final HealthEndpoint endpoint;

  private record Job(NodeId from, Call call, long arrivedNanos, boolean fails) {}

  record View(int busy, int waiting) {}

  public ServerNode(Context<BalancerMessage> context, Route route) {
    this.context = context;
    this.config = route.config();
    this.rules = route.rules();
    this.endpoint = route.endpoint(context.embed(Health::new));
    this.session = context.random().nextInt(Integer.MAX_VALUE);
    this.startedNanos = context.nanoTime();
    this.speed = config.speeds().getOrDefault(context.self(), 1.0);
    this.errorShare = config.errors().getOrDefault(context.self(), Share.NONE).value();
    this.open = new CancellableCallTracker<>(config);
    this.cache = config.cache().map(Cache::new).orElse(null);
    this.attemptWork = config.attemptWork().map(Distribution::sampler).orElse(null);
    this.stats = new RequestStats(context, context.self());
    this.workers =
        context.workers(
            new WorkerSettings(config.workers(), config.queue(), config.queuePolicy()), new Work());
    this.reporter = new LoadReporter(context, config, route.policy().feedback(), workers);
  }

  @Override
  public void start() {
    reporter.start();
    endpoint.start();
  }

  @Override
  public void receive(NodeId from, BalancerMessage message) {
    switch (message) {
      case Call call -> onCall(from, call);
      case Connect connect -> context.send(from, connect.reply(!endpoint.isStopping()));
      case Subscribe subscribe -> reporter.subscribe(from);
      case Health health -> endpoint.receive(from, health.content());
      case Cancel cancel -> open.cancel(from, cancel);
      case ConnectReply reply -> {}
      case Reply reply -> {}
      case LoadReport report -> {}
      case IdleNotice notice -> {}
    }
  }

  private void onCall(NodeId from, Call call) {
    if (!rules.takes(duplicates.isFirstCopy(from, call))) {
      return;
    }
    if (endpoint.isStopping()) {
      context.send(from, call.reply(Answer.REFUSED));
    } else {
      long now = context.nanoTime();
      boolean fails =
          (errorShare > 0 && context.random().nextDouble() < errorShare)
              || context.drawInjectedError();
      stats.began(now);
      Job job = new Job(from, call, now, fails);
      open.add(from, call, job);
      workers.submit(job, call.timeoutNanos());
      loadChanged(now);
      // A caller that gets responses never resubscribes, so a request counts as a subscription.
      reporter.subscribe(from);
    }
  }

  private void end(Job job, Answer answer, long now) {
    open.remove(job.from(), job.call());
    stats.ended(answer.status(), job.arrivedNanos(), now - job.arrivedNanos());
    if (answer != Answer.NONE) {
      context.send(job.from(), job.call().reply(answer));
    }
  }

  private void loadChanged(long now) {
    stats.gauge(workers.busy() + workers.waiting(), now);
    stats.reportIfPending();
    reporter.noticeIfIdle();
    endpoint.loadChanged(workers.busy() + workers.waiting());
  }

  /** Returns the current speed, which rises linearly during a cold start. */
  private double currentSpeed() {
    if (config.coldStart().isZero()) {
      return speed;
    }
    double progress = (double) (context.nanoTime() - startedNanos) / config.coldStart().toNanos();
    return progress >= 1 ? speed : speed * (progress + (1 - progress) * config.coldSpeed().value());
  }

  private final class Work implements Jobs<Job> {
    @Override
    public boolean mayWait(Job job, int waiting) {
      return config.shedding().isEmpty()
          || config.shedding().get().mayQueue(job.call().demand().priority(), waiting);
    }

    @Override
    public boolean isWithdrawn(Job job) {
      return open.wasCancelled(job.from(), job.call());
    }

    @Override
    public long begin(Job job) {
      if (job.fails()) {
        return config.errorTime().toNanos();
      }
      RequestPayload demand = job.call().demand();
      long workNanos = demand.workNanos() + (cache == null ? 0 : cache.fetch(demand.key()));
      if (attemptWork != null) {
        workNanos += attemptWork.sample(context.random().nextLong());
      }
      return Math.clamp(Math.round(workNanos / currentSpeed()), 0, Distribution.MAX_NANOS);
    }

    @Override
    public void done(Job job) {
      if (!job.fails()) {
        Call call = job.call();
        context.report(
            new Executed(call.demand().request(), call.session() + call.attempt(), session));
      }
      long now = context.nanoTime();
      end(job, job.fails() ? Answer.ERROR : Answer.SERVED, now);
      loadChanged(now);
    }

    @Override
    public void shed(Job job, Shed why) {
      end(job, why == Shed.FULL ? Answer.QUEUE_FULL : Answer.NONE, context.nanoTime());
    }
  }

  @Override
  public void stop(Shutdown shutdown) {
    endpoint.stop(shutdown);
  }

  @Override
  public Record view() {
    return new View(workers.busy(), workers.waiting());
  }
}
