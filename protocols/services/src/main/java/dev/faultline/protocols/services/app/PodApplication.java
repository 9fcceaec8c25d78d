package dev.faultline.protocols.services.app;

import dev.faultline.node.ConnectionListener;
import dev.faultline.node.ContainerContext;
import dev.faultline.node.Context;
import dev.faultline.node.Node;
import dev.faultline.node.Shutdown;
import dev.faultline.order.Release;
import dev.faultline.protocols.balancer.Answer;
import dev.faultline.protocols.client.TimerQueue;
import dev.faultline.protocols.services.KubernetesSafetyRules;
import dev.faultline.protocols.services.LostCallFact;
import dev.faultline.protocols.services.RunNoteFact;
import dev.faultline.protocols.services.ServicesMessage;
import dev.faultline.protocols.services.ServicesMessage.Cancel;
import dev.faultline.protocols.services.ServicesMessage.Connect;
import dev.faultline.protocols.services.ServicesMessage.GoAway;
import dev.faultline.protocols.services.ServicesMessage.Handshake;
import dev.faultline.protocols.services.ServicesMessage.OpenConnections;
import dev.faultline.protocols.services.ServicesMessage.Ping;
import dev.faultline.protocols.services.ServicesMessage.Pong;
import dev.faultline.protocols.services.ServicesMessage.ProbeKind;
import dev.faultline.protocols.services.ServicesMessage.ProbeRequest;
import dev.faultline.protocols.services.ServicesMessage.ProbeResponse;
import dev.faultline.protocols.services.ServicesMessage.Request;
import dev.faultline.protocols.services.ServicesMessage.Response;
import dev.faultline.protocols.services.ServicesMessage.Scrape;
import dev.faultline.protocols.services.ServicesMessage.ScrapeRefused;
import dev.faultline.protocols.services.TrafficFact;
import dev.faultline.protocols.services.config.AutoscalerSpec;
import dev.faultline.protocols.services.config.PodSpec;
import dev.faultline.protocols.services.config.Probe;
import dev.faultline.protocols.services.plan.ResolvedCallGraph;
import dev.faultline.protocols.services.plan.ResolvedService;
import dev.faultline.protocols.services.watch.EndpointTable;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The process in a pod: it starts up, serves requests and probes, and shuts down. */
public final class PodApplication
    implements Node<ServicesMessage>, ConnectionListener<ServicesMessage> {

  /** The resolution of the metrics that autoscalers read, as that of metrics-server. */
  public static final Duration METRIC_RESOLUTION = Duration.ofSeconds(15);

  /** How long a draining process waits for requests that cross its GOAWAY, as Go's HTTP/2 does. */
  private static final Duration GO_AWAY_TIMEOUT = Duration.ofSeconds(1);

  private final Context<ServicesMessage> context;
  private final ContainerContext process;
  private final ResolvedService service;
  private final Release release;
  private final KubernetesSafetyRules rules;
  private final boolean isWarm;
  private final boolean reportsRefusedScrapes;
  private final DownstreamClients callers;
  private final ThreadPool threads;
  private final RequestHandlerContext handlers;
  private final Optional<DatabaseConnectionLimiter> connections;

  /** Null in a system without monitoring. */
  private final @Nullable RequestCounters counters;

  /** The callers that keep their connections alive. */
  private final SequencedSet<NodeId> keptAlive = new LinkedHashSet<>();

  private State state = State.STARTING;
  private @Nullable Shutdown shutdown;

  private enum State {
    STARTING,
    SERVING,
    /** Only the connections that are kept alive still get their requests in. */
    CLOSING,
    DRAINING
  }

  private record View(State state, int busyThreads, int queued) {}

  /**
   * What a process gets from its kubelet.
   *
   * @param isWarm whether it has been running since before time 0
   */
  public record Environment(
      ResolvedCallGraph plan,
      ResolvedService service,
      Release release,
      EndpointTable endpoints,
      KubernetesSafetyRules rules,
      boolean isWarm) {}

  public PodApplication(
      Context<ServicesMessage> context, ContainerContext process, Environment environment) {
    this.context = context;
    this.process = process;
    this.service = environment.service();
    this.release = environment.release();
    this.rules = environment.rules();
    this.isWarm = environment.isWarm();

    this.reportsRefusedScrapes = environment.plan().countsRefusedScrapes();
    Tracer tracer = new Tracer(context, service.name());
    this.callers =
        new DownstreamClients(context, service.edges(), environment.endpoints(), tracer, rules);
    this.threads = new ThreadPool(context, service.spec().process());
    this.counters =
        environment.plan().config().monitoring().isPresent()
            ? new RequestCounters(environment.plan().latencyBounds(), isWarm)
            : null;
    this.connections = service.spec().database().map(DatabaseConnectionLimiter::new);
    this.handlers =
        new RequestHandlerContext(
            context,
            process,
            release,
            callers,
            tracer,
            new TimerQueue<>(context, "wait", Runnable::run),
            service.spec().cache().map(spec -> new ReadThroughCache(context, spec, isWarm)));
  }

  @Override
  public void start() {
    release.crashAfter().ifPresent(time -> context.timer("crash", process::exit).restart(time));
    if (service.spec().autoscaler().flatMap(AutoscalerSpec::busyThreads).isPresent()) {
      threads.reportUsageEvery(METRIC_RESOLUTION);
    }
    if (isWarm) {
      state = State.SERVING;
      callers.openPools();
      return;
    }
    long startup = service.spec().process().startupTime().sample(context.random().nextLong());
    if (startup == 0) {
      initialize();
    } else {
      context.timer("startup", this::initialize).restart(startup);
    }
  }

  private void initialize() {
    callers.openPools();
    Optional<String> onStart = service.spec().process().onStart();
    if (onStart.isEmpty()) {
      initialized(Answer.SERVED);
    } else {
      RequestExecution.internal(handlers, service.endpoint(onStart.get()), this::initialized).run();
    }
  }

  private void initialized(Answer answer) {
    if (answer != Answer.SERVED) {
      process.exit();
    } else if (state == State.STARTING) {
      state = State.SERVING;
    }
  }

  @Override
  public void receive(NodeId from, ServicesMessage message) {
    switch (message) {
      case Request request -> onRequest(from, request);
      case Response response -> callers.receive(from, response);
      case Cancel cancel -> threads.cancel(from, cancel);
      case GoAway goAway -> callers.closeIdleConnections(from);
      case Pong pong -> callers.heard(from);
      case Handshake handshake -> context.send(from, new Pong());
      case Connect connect when state == State.SERVING -> {
        keptAlive.add(from);
        context.send(from, new Pong());
      }
      case OpenConnections(int count) when state == State.SERVING -> openConnections(from, count);
      case ProbeRequest probe -> onProbe(from, probe);
      case Scrape scrape when state == State.SERVING ->
          context.send(from, Objects.requireNonNull(counters).metrics(scrape));
      case Scrape(long number) when reportsRefusedScrapes ->
          context.send(from, new ScrapeRefused(number));
      case Ping ping when state == State.SERVING -> context.send(from, new Pong());
      default -> {} // The rest is for the control plane, or finds the port closed.
    }
  }

  /** The response makes this process a peer that is told when the caller's process ends. */
  private void openConnections(NodeId caller, int count) {
    connections.ifPresent(limit -> limit.fill(caller, count, context.nanoTime()));
    context.send(caller, new Pong());
  }

  private void onRequest(NodeId from, Request request) {

    if (!rules.accepts(!process.isHandlingDuplicate())) {
      return;
    }
    if (state != State.SERVING && !(state == State.CLOSING && keptAlive.contains(from))) {
      context.send(from, request.response(Answer.REFUSED));
      return;
    }
    context.report(new TrafficFact.RequestAccepted(request.edge()));
    if (request.isKeptAlive()) {
      keptAlive.add(from);
    }
    long arrived = context.nanoTime();
    if (counters != null) {
      counters.arrived(arrived);
    }
    if (connections.isPresent() && !connections.get().acquire(from, arrived)) {
      context.report(new LostCallFact.ConnectionsExhausted(service.index()));
      count(false, 0);
      context.send(from, request.response(Answer.QUEUE_FULL));
      return;
    }
    threads.submit(
        RequestExecution.of(
            handlers,
            service.endpoints().get(request.endpoint()),
            from,
            request,
            answer -> respond(from, request, arrived, answer)));
  }

  private void respond(NodeId to, Request request, long arrived, Answer answer) {
    long now = context.nanoTime();
    connections.ifPresent(limit -> limit.release(to, now));
    if (answer == Answer.GAVE_UP) {
      return; // A cancelled hedge is no error of this pod.
    }
    count(answer == Answer.SERVED, now - arrived);
    if (answer == Answer.SERVED) {
      context.report(new TrafficFact.RequestServed(request.edge()));
    }
    if (answer != Answer.NONE) {
      context.send(to, request.response(answer));
    }
  }

  private void count(boolean succeeded, long latencyNanos) {
    if (counters != null) {
      counters.add(succeeded, latencyNanos);
    }
  }

  private void onProbe(NodeId kubelet, ProbeRequest probe) {
    Consumer<Answer> respond =
        answer ->
            context.send(
                kubelet, new ProbeResponse(probe.kind(), probe.number(), answer == Answer.SERVED));
    Probe spec = probeOf(service.spec().pod(), probe.kind()).orElseThrow();
    Optional<String> endpoint = spec.endpoint();
    if (state != State.SERVING || (release.neverReady() && probe.kind() == ProbeKind.READINESS)) {
      respond.accept(Answer.REFUSED);
    } else if (endpoint.isEmpty()) {
      if (threads.longestWait().toSeconds() >= spec.timeoutSeconds()) {
        context.report(new RunNoteFact.ProbeBypassedQueue(service.index(), probe.kind()));
      }
      respond.accept(Answer.SERVED);
    } else {
      threads.submit(
          RequestExecution.internal(handlers, service.endpoint(endpoint.get()), respond));
    }
  }

  /** Returns a pod's probe of one kind. */
  public static Optional<Probe> probeOf(PodSpec pod, ProbeKind kind) {
    return switch (kind) {
      case STARTUP -> pod.startupProbe();
      case READINESS -> pod.readinessProbe();
      case LIVENESS -> pod.livenessProbe();
    };
  }

  @Override
  public void stop(Shutdown signal) {
    shutdown = signal;
    switch (service.spec().process().onSigterm()) {
      case EXIT -> signal.exit();
      case IGNORE -> {}
      case DRAIN -> {
        if (keptAlive.isEmpty()) {
          drain();
        } else {
          state = State.CLOSING;
          keptAlive.forEach(caller -> context.send(caller, new GoAway()));
          context.timer("go away", this::drain).restart(GO_AWAY_TIMEOUT);
        }
      }
    }
  }

  private void drain() {
    state = State.DRAINING;
    threads.whenIdle(Objects.requireNonNull(shutdown)::exit);
  }

  @Override
  public void refused(NodeId peer, ServicesMessage message) {
    callers.refused(peer, message);
  }

  @Override
  public void disconnected(NodeId peer) {
    callers.disconnected(peer);
    keptAlive.remove(peer);
    connections.ifPresent(limit -> limit.disconnected(peer));
  }

  @Override
  public Record view() {
    return new View(state, threads.busy(), threads.queued());
  }
}
