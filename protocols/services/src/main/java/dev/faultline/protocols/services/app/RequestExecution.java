package dev.faultline.protocols.services.app;

import dev.faultline.engine.Slowdown;
import dev.faultline.node.NodeHardware;
import dev.faultline.protocols.balancer.Answer;
import dev.faultline.protocols.services.ServicesMessage.Cancel;
import dev.faultline.protocols.services.ServicesMessage.Request;
import dev.faultline.protocols.services.callgraph.Span;
import dev.faultline.protocols.services.plan.ResolvedCall;
import dev.faultline.protocols.services.plan.ResolvedEndpoint;
import dev.faultline.protocols.services.plan.ResolvedEndpoint.StepPlan;
import dev.faultline.values.Hash;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** One request in a process: its CPU work, the cache lookup, its wait and its calls. */
final class RequestExecution {

  private final RequestHandlerContext shared;
  private final ResolvedEndpoint endpoint;
  private final RequestContext context;
  private final Consumer<Answer> done;

  /** The sender and its request; null for a probe and for {@code onStart}. */
  private final @Nullable NodeId sender;

  private final @Nullable Request request;

  /** When it entered the queue, if it had to wait for a thread. */
  long queuedNanos;

  /** The pool whose thread it holds, if any. */
  private @Nullable ThreadPool threads;

  private boolean fillsCache;
  private int step;
  private int repetition;
  private int openCalls;
  private boolean hasFailed;
  private boolean isStartingCalls;

  private RequestExecution(
      RequestHandlerContext shared,
      ResolvedEndpoint endpoint,
      RequestContext context,
      @Nullable NodeId sender,
      @Nullable Request request,
      Consumer<Answer> done) {
    this.shared = shared;
    this.endpoint = endpoint;
    this.context = context;
    this.sender = sender;
    this.request = request;
    this.done = done;
  }

  /** Creates the execution of a request that has just arrived. */
  static RequestExecution of(
      RequestHandlerContext shared,
      ResolvedEndpoint endpoint,
      NodeId sender,
      Request request,
      Consumer<Answer> done) {
    long deadline =
        request.timeoutNanos() == Request.NO_DEADLINE
            ? Long.MAX_VALUE
            : shared.context().nanoTime() + request.timeoutNanos();
    long span =
        shared
            .tracer()
            .start(request.trace(), request.parentSpan(), Span.Kind.SERVER, endpoint.name());
    RequestContext context = new RequestContext(request.key(), deadline, request.trace(), span);
    return new RequestExecution(shared, endpoint, context, sender, request, done);
  }

  /** Creates an execution that no caller has asked for. Injected errors do not apply to it. */
  static RequestExecution internal(
      RequestHandlerContext shared, ResolvedEndpoint endpoint, Consumer<Answer> done) {
    RequestContext context =
        new RequestContext(shared.context().random().nextLong(), Long.MAX_VALUE, 0, 0);
    return new RequestExecution(shared, endpoint, context, null, null, done);
  }

  boolean isCancelledBy(NodeId from, Cancel cancel) {
    return request != null
        && from.equals(sender)
        && request.session() == cancel.session()
        && request.sequence() == cancel.sequence();
  }

  boolean hasExpired() {
    return context.timeoutNanos(shared.context().nanoTime(), 1) <= 0;
  }

  /** Runs on a thread of a pool, and gives it back after the response. */
  void runOn(ThreadPool pool) {
    threads = pool;
    run();
  }

  void run() {
    long work = endpoint.cpu().sample(shared.context().random().nextLong());
    shared.process().compute(Slowdown.stretched(work, shared.release().slowdown()), this::computed);
  }

  private void computed() {
    if (draw(endpoint.errorRate())
        || (request != null && (draw(shared.release().errors().value()) || drawInjectedError()))) {
      finish(Answer.ERROR);
      return;
    }
    ReadThroughCache.Lookup lookup =
        shared.cache().isEmpty() || request == null
            ? ReadThroughCache.Lookup.BYPASS
            : shared.cache().get().lookUp(cacheKey(), this::finish);
    switch (lookup) {
      case HIT -> finish(Answer.SERVED);
      case COALESCED -> {}
      case MISS, BYPASS -> {
        fillsCache = lookup == ReadThroughCache.Lookup.MISS;
        await();
      }
    }
  }

  private boolean drawInjectedError() {
    boolean fails = draw(shared.process().injectedErrorRate());
    if (fails) {
      shared.process().errorInjected();
    }
    return fails;
  }

  private long cacheKey() {
    return Hash.combine(context.key(), Hash.of(endpoint.name()));
  }

  private boolean draw(double probability) {
    return probability >= 1
        || (probability > 0 && shared.context().random().nextDouble() < probability);
  }

  private void await() {
    long nanos = endpoint.waitTime().sample(shared.context().random().nextLong());
    if (nanos == 0) {
      proceed();
    } else if (shared.process().isSlowed()) {
      // Unlike a timer, a computation follows the machine's speed, also when the fault ends.
      NodeHardware.of(shared.context()).compute(nanos, this::proceed);
    } else {
      shared.waits().set(this::proceed, Duration.ofNanos(nanos));
    }
  }

  /** Starts steps until one has to be waited for. A loop, as calls can fail at once. */
  private void proceed() {
    while (openCalls == 0) {
      if (hasExpired()) {
        finish(Answer.NONE);
        return;
      }
      if (hasFailed || step == endpoint.steps().size()) {
        finish(hasFailed ? Answer.ERROR : Answer.SERVED);
        return;
      }
      isStartingCalls = true;
      startCalls(endpoint.steps().get(step));
      isStartingCalls = false;
    }
  }

  private void startCalls(StepPlan current) {
    if (current.isParallel()) {
      step++;
      for (ResolvedCall call : current.calls()) {
        for (int i = 0; i < call.times(); i++) {
          maybeCall(call);
        }
      }
    } else {
      ResolvedCall call = current.calls().getFirst();
      if (++repetition == call.times()) {
        repetition = 0;
        step++;
      }
      maybeCall(call);
    }
  }

  private void maybeCall(ResolvedCall call) {
    if (draw(call.probability())) {
      openCalls++;
      shared.callers().call(call, context, answer -> called(call, answer));
    }
  }

  private void called(ResolvedCall call, Answer answer) {
    if (answer != Answer.SERVED && call.fallback().isPresent() && !hasExpired()) {
      shared.callers().call(call.fallback().get(), context, instead -> settled(call, instead));
    } else {
      settled(call, answer);
    }
  }

  private void settled(ResolvedCall call, Answer answer) {
    hasFailed |= answer != Answer.SERVED && !call.isOptional();
    openCalls--;
    if (!isStartingCalls) {
      proceed();
    }
  }

  /** Ends a request that has no thread yet with {@link Answer#GAVE_UP}, as its caller has. */
  void cancel() {
    shared.tracer().cancel(context.trace(), context.span());
    done.accept(Answer.GAVE_UP);
  }

  /** Ends the request; {@link Answer#NONE} sends no response. */
  void finish(Answer answer) {
    shared.tracer().end(context.trace(), context.span(), answer);
    done.accept(answer);
    if (fillsCache) {
      shared.cache().orElseThrow().filled(cacheKey(), answer == Answer.SERVED);
    }
    if (threads != null) {
      threads.release();
    }
  }
}
