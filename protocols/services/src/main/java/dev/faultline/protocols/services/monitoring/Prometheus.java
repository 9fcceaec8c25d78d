package dev.faultline.protocols.services.monitoring;

import dev.faultline.node.ConnectionListener;
import dev.faultline.node.Context;
import dev.faultline.node.Node;
import dev.faultline.node.Timer;
import dev.faultline.node.TimerPhase;
import dev.faultline.protocols.client.TimerQueue;
import dev.faultline.protocols.services.ApiObject;
import dev.faultline.protocols.services.ApiObject.Lifecycle;
import dev.faultline.protocols.services.ApiObject.Pod;
import dev.faultline.protocols.services.BadShareEvaluated;
import dev.faultline.protocols.services.BurnRateEvaluated;
import dev.faultline.protocols.services.ServicesMessage;
import dev.faultline.protocols.services.ServicesMessage.Metrics;
import dev.faultline.protocols.services.ServicesMessage.RegisterTarget;
import dev.faultline.protocols.services.ServicesMessage.Scope;
import dev.faultline.protocols.services.ServicesMessage.Scrape;
import dev.faultline.protocols.services.ServicesMessage.ScrapeRefused;
import dev.faultline.protocols.services.ServicesMessage.WatchEvents;
import dev.faultline.protocols.services.callgraph.CallGraph;
import dev.faultline.protocols.services.config.MonitoringSpec;
import dev.faultline.protocols.services.monitoring.ScrapeJob.Origin;
import dev.faultline.protocols.services.plan.ResolvedCallGraph;
import dev.faultline.protocols.services.watch.ApiWatch;
import dev.faultline.protocols.services.watch.ClusterState;
import dev.faultline.protocols.services.watch.InitialClusterState;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;

/** Scrapes the ingresses and the pods that some rule reads, and evaluates the rules. */
public sealed class Prometheus implements Node<ServicesMessage> {

  /** The burn rate at which an SLO pages soonest: 2 % of a 30-day budget in an hour. */
  public static final double FAST_BURN_RATE = 14.4;

  private final Context<ServicesMessage> context;
  private final ResolvedCallGraph plan;
  private final MonitoringSpec spec;
  private final ClusterState state;
  private final ApiWatch watch;
  private final boolean isFirstIncarnation;

  private final List<AlertState> alerts;
  private final TimerQueue<NodeId> scrapes;
  private final Timer evaluation;

  /** The jobs by the name of their service, or {@code ingress}. */
  private final SequencedMap<String, ScrapeJob> jobs = new LinkedHashMap<>();

  /** Never iterated. */
  private final Map<NodeId, ScrapeJob> jobsByTarget = new HashMap<>();

  private boolean hasSynced;

  private record View(int targets, List<String> firing) {}

  /** The calls to a listener are events of the run, so only a monitor that needs them is one. */
  private static final class Listening extends Prometheus
      implements ConnectionListener<ServicesMessage> {

    Listening(
        Context<ServicesMessage> context, ResolvedCallGraph plan, InitialClusterState initial) {
      super(context, plan, initial);
    }

    @Override
    public void refused(NodeId peer, ServicesMessage message) {
      if (message instanceof Scrape(long number)) {
        receive(peer, new ScrapeRefused(number));
      }
    }

    @Override
    public void disconnected(NodeId peer) {
      // The health of a target changes only with a scrape.
    }
  }

  public static Prometheus of(
      Context<ServicesMessage> context, ResolvedCallGraph plan, InitialClusterState initial) {
    return plan.countsRefusedScrapes()
        ? new Listening(context, plan, initial)
        : new Prometheus(context, plan, initial);
  }

  private Prometheus(
      Context<ServicesMessage> context, ResolvedCallGraph plan, InitialClusterState initial) {
    this.context = context;
    this.plan = plan;
    this.spec = plan.config().monitoring().orElseThrow();
    this.state = new ClusterState(initial.objects());
    this.watch = new ApiWatch(context, Scope.ALL, this::changed);
    this.isFirstIncarnation = watch.isSynced();

    this.scrapes = new TimerQueue<>(context, "scrape", this::scrape);
    this.evaluation = context.timer("evaluate", this::evaluate);
    this.alerts =
        AlertingRuleFactory.of(plan).stream()
            .map(rule -> new AlertState(context, rule, spec))
            .toList();
  }

  @Override
  public void start() {
    Duration firstEvaluation = TimerPhase.firstDelay(context, spec.evaluationInterval());
    evaluation.restart(firstEvaluation);
    List<AlertingRule> rules = alerts.stream().map(AlertState::rule).toList();
    for (AlertingRule rule : rules) {
      jobs.computeIfAbsent(
          rule.service(), name -> new ScrapeJob(plan, rules, context.nanoTime(), firstEvaluation));
    }
    if (isFirstIncarnation) {
      discoverAll(Origin.TIME_ZERO);
    }
    watch.start();
  }

  @Override
  public void receive(NodeId from, ServicesMessage message) {
    switch (message) {
      case WatchEvents events -> watch.receive(events);
      case RegisterTarget(boolean isInitial) ->
          addTarget(
              CallGraph.INGRESS,
              from,
              isInitial && isFirstIncarnation ? Origin.TIME_ZERO : Origin.BEFORE_START);
      case Metrics metrics -> {
        ScrapeJob job = jobsByTarget.get(from);
        if (job != null) {
          job.scraped(from, metrics, context.nanoTime());
        }
      }
      case ScrapeRefused(long number) ->
          Optional.ofNullable(jobsByTarget.get(from)).ifPresent(job -> job.refused(from, number));
      default -> {} // No other message is sent to monitoring.
    }
  }

  private void changed(List<ApiObject> objects) {
    for (ApiObject object : objects) {
      state.put(object);
      if (hasSynced && object instanceof Pod pod) {
        discover(pod, Origin.AFTER_START);
      }
    }
    if (!hasSynced) {
      discoverAll(Origin.BEFORE_START);
    }
  }

  /** After a restart, the pods are unknown until the API server responds, however late that is. */
  private void discoverAll(Origin origin) {
    hasSynced = true;
    state.pods().forEach(pod -> discover(pod, origin));
  }

  /** A pod is a target from its first start until it is deleted, whether or not it is ready. */
  private void discover(Pod pod, Origin origin) {
    if (pod.lifecycle() == Lifecycle.DELETED) {
      Optional.ofNullable(jobsByTarget.remove(pod.name())).ifPresent(job -> job.remove(pod.name()));
      scrapes.cancel(pod.name());
    } else if (pod.status().isRunning()) {
      addTarget(plan.service(pod.service()).name(), pod.name(), origin);
    }
  }

  private void addTarget(String jobName, NodeId target, Origin origin) {
    ScrapeJob job = jobs.get(jobName);
    if (job != null && jobsByTarget.putIfAbsent(target, job) == null) {
      job.add(target, origin);
      scrapes.set(target, TimerPhase.firstDelay(context, spec.scrapeInterval()));
    }
  }

  private void scrape(NodeId target) {
    scrapes.set(target, spec.scrapeInterval());
    ScrapeJob job = Objects.requireNonNull(jobsByTarget.get(target));
    context.send(target, job.nextScrape(target, context.nanoTime()));
  }

  private void evaluate() {
    evaluation.restart(spec.evaluationInterval());
    alerts.forEach(alert -> alert.evaluate(evaluateRule(alert.rule())));
  }

  private boolean evaluateRule(AlertingRule rule) {
    ScrapeJob job = Objects.requireNonNull(jobs.get(rule.service()));
    long now = context.nanoTime();
    return switch (rule.condition()) {
      case AlertingRule.BadRequests(
              List<Integer> counters,
              List<Duration> windows,
              double above) -> {
        // A window without requests has the ratio NaN, and then so has the minimum.
        double ratio =
            windows.stream()
                .mapToDouble(window -> job.ratio(counters, window, now))
                .min()
                .orElseThrow();
        if (ratio > 0 && rule.pages()) {
          rule.burnRate()
              .ifPresent(threshold ->
                  context.report(
                      new BurnRateEvaluated(rule.name(), threshold * ratio / above, threshold)));
        }
        if (ratio >= 0 && rule.pages() && rule.burnRate().isEmpty() && windows.size() > 1) {
          context.report(new BadShareEvaluated(rule.name(), rule.service(), ratio, above));
        }
        yield ratio > above;
      }
      case AlertingRule.TargetsDown(double above) -> job.shareDown(now) > above;
      case AlertingRule.UnavailableReplicas(int service, double above) -> {
        int desired = state.deployment(service).replicas();
        yield watch.isSynced() && (double) (desired - state.healthyPods(service)) / desired > above;
      }
    };
  }

  @Override
  public Record view() {
    return new View(
        jobsByTarget.size(),
        alerts.stream().filter(AlertState::isFiring).map(alert -> alert.rule().name()).toList());
  }
}
