package dev.faultline.protocols.services.app;

import dev.faultline.figures.MetricSubject;
import dev.faultline.history.Outcome;
import dev.faultline.network.Locality;
import dev.faultline.node.ConnectionListener;
import dev.faultline.node.ContainerRuntime;
import dev.faultline.node.Context;
import dev.faultline.protocols.balancer.Answer;
import dev.faultline.protocols.kit.PeriodicTimer;
import dev.faultline.protocols.services.ApiObject;
import dev.faultline.protocols.services.ControlPlaneNodeIds;
import dev.faultline.protocols.services.IngressWorkloadService.Succeeded;
import dev.faultline.protocols.services.IngressWorkloadService.Visit;
import dev.faultline.protocols.services.KubernetesSafetyRules;
import dev.faultline.protocols.services.LostCallFact;
import dev.faultline.protocols.services.ProxyStarted;
import dev.faultline.protocols.services.ServicesMessage;
import dev.faultline.protocols.services.ServicesMessage.GoAway;
import dev.faultline.protocols.services.ServicesMessage.Pong;
import dev.faultline.protocols.services.ServicesMessage.RegisterTarget;
import dev.faultline.protocols.services.ServicesMessage.Response;
import dev.faultline.protocols.services.ServicesMessage.Scope;
import dev.faultline.protocols.services.ServicesMessage.Scrape;
import dev.faultline.protocols.services.ServicesMessage.WatchEvents;
import dev.faultline.protocols.services.callgraph.CallGraph;
import dev.faultline.protocols.services.callgraph.Span;
import dev.faultline.protocols.services.config.CallEdgeSettings;
import dev.faultline.protocols.services.plan.ResolvedCallEdge;
import dev.faultline.protocols.services.plan.ResolvedCallGraph;
import dev.faultline.protocols.services.watch.ApiWatch;
import dev.faultline.protocols.services.watch.EndpointTable;
import dev.faultline.protocols.services.watch.InitialClusterState;
import dev.faultline.random.Distribution;
import dev.faultline.random.RandomValues;
import dev.faultline.servicelevel.FailureReason;
import dev.faultline.servicelevel.OperationLabels;
import dev.faultline.values.Hash;
import dev.faultline.values.NodeId;
import dev.faultline.workload.Client;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;

/** A client of the workload. It acts as an ingress proxy, which watches the endpoints itself. */
public final class IngressClient
    implements Client<ServicesMessage, Visit, Succeeded>, ConnectionListener<ServicesMessage> {

  private static final Outcome<Succeeded> SUCCEEDED = new Outcome.Ok<>(new Succeeded());

  /** The default {@code proxy-connect-timeout} of ingress-nginx. */
  private static final long NGINX_CONNECT_TIMEOUT_NANOS = Duration.ofSeconds(5).toNanos();

  private final Context<ServicesMessage> context;
  private final ResolvedCallGraph plan;
  private final IngressRoutes routes;
  private final EndpointTable endpoints;
  private final ApiWatch watch;
  private final Tracer tracer;
  private final DownstreamClients callers;
  private final RequestCounters counters;
  private final InitialClusterState initial;
  private boolean hasEndpoints;
  private long requests;
  private int open;

  private record View(int open, long revision) {}

  public IngressClient(
      Context<ServicesMessage> context,
      ResolvedCallGraph plan,
      IngressRoutes routes,
      InitialClusterState initial,
      KubernetesSafetyRules rules) {
    this.context = context;
    this.plan = plan;
    this.routes = routes;
    this.initial = initial;
    this.endpoints =
        new EndpointTable(
            context, plan, initial, rules, plan.config().ingress().registrationDelay());
    this.watch = new ApiWatch(context, Scope.NODE, this::changed);
    this.hasEndpoints = watch.isSynced();
    this.tracer = new Tracer(context, CallGraph.INGRESS);
    this.callers = new DownstreamClients(context, plan.ingressEdges(), endpoints, tracer, rules);
    this.counters = new RequestCounters(plan.latencyBounds(), watch.isSynced());
  }

  @Override
  public void start() {
    watch.start();
    callers.openPools();
    reportZone();
    if (plan.config().monitoring().isPresent()) {
      RegisterTarget register = new RegisterTarget(watch.isSynced());
      Runnable announce = () -> context.send(ControlPlaneNodeIds.MONITORING, register);
      announce.run();
      Duration interval = plan.config().monitoring().get().scrapeInterval();
      PeriodicTimer.start(context, "register", interval, announce);
    }
  }

  private void reportZone() {
    Locality own = context.topology().locality(context.self());
    List<NodeId> hosts =
        initial.objects().stream()
            .filter(ApiObject.HostState.class::isInstance)
            .map(ApiObject::name)
            .filter(host -> {
              Locality other = context.topology().locality(host);
              return other.region().equals(own.region()) && other.zone().equals(own.zone());
            })
            .toList();
    context.report(new ProxyStarted(own.zone().isEmpty() ? List.of() : hosts));
  }

  private void changed(List<ApiObject> objects) {
    endpoints.changed(objects, watch.revision(), !hasEndpoints);
    hasEndpoints = true;
  }

  @Override
  public void invoke(Visit visit, Consumer<Outcome<Succeeded>> done) {
    invoke(visit, Distribution.MAX_NANOS, done);
  }

  @Override
  public void invoke(Visit visit, long timeoutNanos, Consumer<Outcome<Succeeded>> done) {
    invoke(visit, timeoutNanos, new OperationLabels(), done);
  }

  @Override
  public void invoke(
      Visit visit, long timeoutNanos, OperationLabels labels, Consumer<Outcome<Succeeded>> done) {
    IngressRoute route = routes.select(context.random().nextDouble());
    for (MetricSubject subject : route.subjects()) {
      labels.subject(subject);
    }
    long start = context.nanoTime();
    counters.arrived(start);
    long trace = nextTrace();
    long span = tracer.start(trace, 0, Span.Kind.SERVER, route.call().name());
    open++;
    callers.call(
        route.call(),
        new RequestContext(Hash.of(visit.key()), start + timeoutNanos, trace, span),
        answer -> {
          long latency = context.nanoTime() - start;
          open--;
          tracer.end(trace, span, answer);
          counters.add(answer == Answer.SERVED, latency);
          if (answer != Answer.SERVED) {
            reportIfAvoidable(plan.ingressEdges().get(route.call().firstEdge()), answer, latency);
          }
          // At its own timeout the workload ends the operation, on a clock without drift.
          if (answer == Answer.SERVED || latency < timeoutNanos) {
            if (answer != Answer.SERVED) {
              boolean hasMesh =
                  plan.ingressEdges().get(route.call().firstEdge()).settings().mesh().isPresent();
              labels.error(errorName(answer, hasMesh));
            }
            done.accept(outcome(answer));
          }
        });
  }

  private void reportIfAvoidable(ResolvedCallEdge edge, Answer answer, long latency) {
    CallEdgeSettings settings = edge.settings();
    int service = edge.backends().getFirst().service();
    if (!edge.isOfIngressProxy()
        || settings.mesh().isPresent()
        || settings.hedging().isPresent()
        || (edge.backends().size() == 1 && endpoints.ready(service).size() < 2)) {
      return;
    }
    if ((answer == Answer.REFUSED || answer == Answer.RESET) && settings.retries().isEmpty()) {
      context.report(new LostCallFact.NotRetried(service));
    } else if ((answer == Answer.NONE || answer == Answer.GAVE_UP)
        && settings.attemptTimeout().isEmpty()
        && latency > NGINX_CONNECT_TIMEOUT_NANOS) {
      context.report(
          new LostCallFact.WaitedForOnePod(
              service,
              endpoints.ready(service).stream()
                  .anyMatch(pod -> ContainerRuntime.isCutOff(context, pod))));
    }
  }

  /** Returns a trace id, or 0 if the next request is not sampled. */
  private long nextTrace() {
    long bits = Hash.combine(Hash.combine(context.self().key(), callers.session()), ++requests);
    return RandomValues.chance(bits, plan.config().traceSampling().value())
        ? Hash.combine(bits, 1) | 1
        : 0;
  }

  private static Outcome<Succeeded> outcome(Answer answer) {
    return switch (answer) {
      case SERVED -> SUCCEEDED;
      case GAVE_UP, NONE, RESET -> new Outcome.Unknown<>();
      case QUEUE_FULL, BREAKER_OPEN, NO_HOST, ERROR, REFUSED, UNAVAILABLE ->
          new Outcome.Failed<>(Tracer.describe(answer));
    };
  }

  /** Returns the status with which a proxy would answer, or the error of its connection. */
  private static String errorName(Answer answer, boolean hasMesh) {
    return switch (answer) {
      case ERROR -> "HTTP 500";
      case QUEUE_FULL -> "HTTP 503 (overloaded)";
      case BREAKER_OPEN -> "HTTP 503 (circuit breaker open)";
      case NO_HOST -> "HTTP 503 (no endpoints)";
      case UNAVAILABLE -> "HTTP 503 (not listening)";
      case GAVE_UP, NONE -> "HTTP 504 (gateway timeout)";
      case RESET -> hasMesh ? "HTTP 503 (connection reset)" : FailureReason.CONNECTION_RESET;
      case REFUSED -> hasMesh ? "HTTP 503 (connect timeout)" : Tracer.describe(answer);
      case SERVED -> Tracer.describe(answer);
    };
  }

  @Override
  public void receive(NodeId from, ServicesMessage message) {
    switch (message) {
      case Response response -> callers.receive(from, response);
      case GoAway goAway -> callers.closeIdleConnections(from);
      case Pong pong -> callers.heard(from);
      case WatchEvents events -> watch.receive(events);
      case Scrape scrape -> context.send(from, counters.metrics(scrape));
      default -> {} // No other message is sent to an ingress.
    }
  }

  @Override
  public void refused(NodeId peer, ServicesMessage message) {
    callers.refused(peer, message);
  }

  @Override
  public void disconnected(NodeId peer) {
    callers.disconnected(peer);
  }

  @Override
  public Record view() {
    return new View(open, watch.revision());
  }
}
