package dev.faultline.protocols.exclusion;

import static java.util.Objects.requireNonNull;

import dev.faultline.history.Outcome;
import dev.faultline.network.Envelope;
import dev.faultline.node.Context;
import dev.faultline.node.Timer;
import dev.faultline.protocols.client.Errand;
import dev.faultline.protocols.client.ErrandClient;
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
import dev.faultline.values.Hash;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A client of the service {@code locks}: it takes a lock, reads, works, writes and releases. After
 * its work it writes without asking whether it still holds the lock. No answer would help: it could
 * stand still right after getting it.
 *
 * @param <M> the messages of its system; an {@link Envelope} carries those of resources
 */
public final class Holder<M> extends ErrandClient<M, Hold, Raised> {
  private final Context<ResourceMessage> context;
  private final Locker<M> locker;
  private final List<NodeId> resources;
  private final Duration patience;
  private final Timer retry;
  private final Timer work;
  private Session session;
  private long tenures;
  private @Nullable Section section;

  /**
   * @param patience how long it waits for a resource before it asks again
   */
  public Holder(
      Context<ResourceMessage> context,
      Locker<M> locker,
      List<NodeId> resources,
      Duration patience) {
    super(context);
    this.context = context;
    this.locker = locker;
    this.resources = resources;
    this.patience = patience;
    this.retry = context.timer("resource retry", () -> requireNonNull(section).askAgain());
    this.work = context.timer("work", () -> requireNonNull(section).write());
    this.session = new Session(context.self(), 0);
  }

  /** Which of several servers is in charge of a lock. */
  public static NodeId inChargeOf(String lock, List<NodeId> servers) {
    return servers.get(Math.floorMod(Hash.of(lock), servers.size()));
  }

  @Override
  protected void run(Hold hold, Errand<Raised> errand) {
    Section begun = new Section(hold, errand);
    section = begun;
    errand.whenGivenUp(begun::leave);
    context.report(new Queueing(1));
    locker.acquire(hold.lock(), begun::enter);
  }

  /** One critical section, and the wait before it. */
  private final class Section {
    private final Hold hold;
    private final Errand<Raised> errand;
    private final Tenure tenure = new Tenure(session, ++tenures);
    private boolean entered;
    private long token;

    /** What it will write; 0 until it has read. */
    private long next;

    /** What the resource has not answered yet. */
    private @Nullable ResourceMessage open;

    Section(Hold hold, Errand<Raised> errand) {
      this.hold = hold;
      this.errand = errand;
    }

    void enter(long granted) {
      entered = true;
      token = granted;
      context.report(new Queueing(0));
      context.report(new Holding(1));
      context.report(new Locked(hold.lock(), tenure));
      ask(new ReadValue(tenure, hold.lock(), token));
    }

    void receive(ResourceMessage answer) {
      if (answer instanceof TokenRefused) {
        open = null;
        end(new Outcome.Failed<>("the resource refused its token"));
      } else if (answer instanceof ValueIs(Tenure same, long value) && open instanceof ReadValue) {
        workOn(value);
      } else if (answer instanceof ValueWritten) {
        open = null;
        end(new Outcome.Ok<>(new Raised(next)));
      }
    }

    private void workOn(long value) {
      open = null;
      retry.cancel();
      next = value + 1;
      if (locker.lastsFor(hold.work())) {
        work.restart(hold.work());
      } else {
        end(new Outcome.Failed<>("the lock would not last for the work"));
      }
    }

    void write() {
      ask(new WriteValue(tenure, hold.lock(), token, next));
    }

    private void ask(ResourceMessage request) {
      open = request;
      context.send(inChargeOf(hold.lock(), resources), request);
      retry.restart(patience);
    }

    void askAgain() {
      if (locker.lastsFor(Duration.ZERO)) {
        ask(requireNonNull(open));
      } else if (open instanceof WriteValue) {
        end(new Outcome.Unknown<>());
      } else {
        end(new Outcome.Failed<>("the lock ran out before the resource answered"));
      }
    }

    private void end(Outcome<Raised> outcome) {
      if (outcome instanceof Outcome.Failed) {
        context.report(new HoldFailed(tenure));
      }
      errand.answer(outcome);
      leave();
    }

    void leave() {
      section = null;
      retry.cancel();
      work.cancel();
      context.report(entered ? new Holding(0) : new Queueing(0));
      if (open instanceof WriteValue) {
        locker.abandon(errand::end);
      } else {
        locker.release(errand::end);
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

  /**
   * @param holds the lock that it takes for its own
   * @param locker as its system shows it
   */
  private record View(Optional<String> holds, Record locker) {}

  @Override
  public Record view() {
    return new View(
        Optional.ofNullable(section).filter(each -> each.entered).map(each -> each.hold.lock()),
        locker.view());
  }
}
