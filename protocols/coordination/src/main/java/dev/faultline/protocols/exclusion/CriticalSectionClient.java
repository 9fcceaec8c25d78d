package dev.faultline.protocols.exclusion;

import static java.util.Objects.requireNonNull;

import dev.faultline.figures.MetricSubject;
import dev.faultline.history.Outcome;
import dev.faultline.network.Envelope;
import dev.faultline.node.Context;
import dev.faultline.node.Timer;
import dev.faultline.protocols.client.MultiStepClient;
import dev.faultline.protocols.client.MultiStepOperation;
import dev.faultline.protocols.exclusion.ExclusionFact.Holding;
import dev.faultline.protocols.exclusion.ExclusionFact.Locked;
import dev.faultline.protocols.exclusion.ExclusionFact.Queueing;
import dev.faultline.protocols.exclusion.LocksService.Hold;
import dev.faultline.protocols.exclusion.LocksService.Raised;
import dev.faultline.protocols.exclusion.ResourceMessage.ReadValue;
import dev.faultline.protocols.exclusion.ResourceMessage.TokenRefused;
import dev.faultline.protocols.exclusion.ResourceMessage.ValueIs;
import dev.faultline.protocols.exclusion.ResourceMessage.ValueWritten;
import dev.faultline.protocols.exclusion.ResourceMessage.WriteValue;
import dev.faultline.protocols.replicated.Session;
import dev.faultline.servicelevel.OperationLabels;
import dev.faultline.values.Hash;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A client of the service {@code locks}: it acquires a lock, reads, works, writes and releases. It
 * does not check the lock again before it writes, since it could pause right after any such check.
 *
 * @param <M> the system's messages; those of resources are wrapped in an {@link Envelope}
 */
public final class CriticalSectionClient<M> extends MultiStepClient<M, Hold, Raised> {
  private final Context<ResourceMessage> context;
  private final Locker<M> locker;
  private final List<NodeId> resources;
  private final Duration retryTimeout;
  private final Timer retry;
  private final Timer work;
  private Session session;
  private long acquisitions;
  private @Nullable CriticalSection section;

  public CriticalSectionClient(
      Context<ResourceMessage> context,
      Locker<M> locker,
      List<NodeId> resources,
      Duration retryTimeout) {
    super(context);
    this.context = context;
    this.locker = locker;
    this.resources = resources;
    this.retryTimeout = retryTimeout;
    this.retry = context.timer("resource retry", () -> requireNonNull(section).resend());
    this.work = context.timer("work", () -> requireNonNull(section).write());
    this.session = new Session(context.self(), 0);
  }

  /** Returns the server that is responsible for a lock, by the hash of the lock's name. */
  public static NodeId inChargeOf(String lock, List<NodeId> servers) {
    return servers.get(Math.floorMod(Hash.of(lock), servers.size()));
  }

  /** The lock comes first, so that it names an outage if each resource has only one lock. */
  @Override
  public List<MetricSubject> subjects(Hold hold) {
    String name = hold.lock();
    MetricSubject lock = MetricSubject.of("lock", name);
    return resources.size() == 1
        ? List.of(lock)
        : List.of(lock, MetricSubject.of("resource", inChargeOf(name, resources).name()));
  }

  @Override
  protected void reportErrorsTo(OperationLabels labels) {
    locker.reportErrorsTo(labels);
  }

  @Override
  protected void run(Hold hold, MultiStepOperation<Raised> operation) {
    CriticalSection begun = new CriticalSection(hold, operation);
    section = begun;
    operation.whenGivenUp(begun::leave);
    context.report(new Queueing(1));
    locker.acquire(hold.lock(), begun::enter);
  }

  /** One hold operation: waiting for the lock, and then the critical section. */
  private final class CriticalSection {
    private final Hold hold;
    private final MultiStepOperation<Raised> operation;
    private final Tenure tenure = new Tenure(session, ++acquisitions);
    private boolean entered;
    private long token;

    /** The value to write; 0 until the read has completed. */
    private long next;

    /** The request that the resource has not yet responded to. */
    private @Nullable ResourceMessage pending;

    CriticalSection(Hold hold, MultiStepOperation<Raised> operation) {
      this.hold = hold;
      this.operation = operation;
    }

    void enter(long granted) {
      entered = true;
      token = granted;
      context.report(new Queueing(0));
      context.report(new Holding(1));
      context.report(new Locked(hold.lock(), tenure));
      send(new ReadValue(tenure, hold.lock(), token));
    }

    void receive(ResourceMessage answer) {
      if (answer instanceof TokenRefused) {
        pending = null;
        end(new Outcome.Failed<>("the resource refused its token"));
      } else if (answer instanceof ValueIs(Tenure same, long value)
          && pending instanceof ReadValue) {
        workOn(value);
      } else if (answer instanceof ValueWritten) {
        pending = null;
        end(new Outcome.Ok<>(new Raised(next)));
      }
    }

    private void workOn(long value) {
      pending = null;
      retry.cancel();
      next = value + 1;
      if (locker.lastsFor(hold.work())) {
        work.restart(hold.work());
      } else {
        end(new Outcome.Failed<>("the lock would not last for the work"));
      }
    }

    void write() {
      send(new WriteValue(tenure, hold.lock(), token, next));
    }

    private void send(ResourceMessage request) {
      pending = request;
      context.send(inChargeOf(hold.lock(), resources), request);
      retry.restart(retryTimeout);
    }

    void resend() {
      if (locker.lastsFor(Duration.ZERO)) {
        send(requireNonNull(pending));
      } else if (pending instanceof WriteValue) {
        end(new Outcome.Unknown<>());
      } else {
        end(new Outcome.Failed<>("the lock ran out before the resource answered"));
      }
    }

    private void end(Outcome<Raised> outcome) {
      if (outcome instanceof Outcome.Failed) {
        context.report(new HoldFailed(tenure));
      }
      operation.answer(outcome);
      leave();
    }

    void leave() {
      section = null;
      retry.cancel();
      work.cancel();
      context.report(entered ? new Holding(0) : new Queueing(0));
      if (pending instanceof WriteValue) {
        locker.abandon(operation::end);
      } else {
        locker.release(operation::end);
      }
    }
  }

  @Override
  public void start() {
    session = new Session(context.self(), context.random().nextLong());
    locker.start();
  }

  @Override
  public void receive(NodeId from, M message) {
    if (message instanceof Envelope envelope
        && envelope.content() instanceof ResourceMessage answer) {
      if (section != null && section.tenure.equals(answer.tenure())) {
        section.receive(answer);
      }
    } else {
      locker.receive(from, message);
    }
  }

  /** {@code holds} is the lock that the client believes it holds. */
  private record View(Optional<String> holds, Record locker) {}

  @Override
  public Record view() {
    return new View(
        Optional.ofNullable(section).filter(each -> each.entered).map(each -> each.hold.lock()),
        locker.view());
  }
}
