package dev.faultline.protocols.choreography;

import dev.faultline.node.Context;
import dev.faultline.protocols.business.BusinessFact;
import dev.faultline.protocols.business.BusinessFact.Recorded;
import dev.faultline.protocols.business.BusinessFact.SetAside;
import dev.faultline.protocols.business.Plan;
import dev.faultline.protocols.business.Progress;
import dev.faultline.protocols.business.Step;
import dev.faultline.protocols.business.Timeouts;
import dev.faultline.protocols.choreography.Change.Wish;
import dev.faultline.protocols.choreography.ChoreographyMessage.Answer;
import dev.faultline.protocols.choreography.ChoreographyMessage.Submit;
import dev.faultline.protocols.choreography.Event.Ended;
import dev.faultline.protocols.choreography.Event.Late;
import dev.faultline.protocols.choreography.Event.Placed;
import dev.faultline.protocols.choreography.Event.Resumed;
import dev.faultline.protocols.choreography.Event.Stuck;
import dev.faultline.protocols.client.Alarms;
import dev.faultline.protocols.kit.RequestId;
import dev.faultline.protocols.orders.OrdersOperation.Order;
import dev.faultline.protocols.orders.OrdersOperation.Resume;
import dev.faultline.protocols.orders.OrdersResult;
import dev.faultline.protocols.replicated.Session;
import dev.faultline.protocols.transactions.commitment.RequestFact.Attempted;
import dev.faultline.protocols.transactions.commitment.Txid;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Optional;

/**
 * Takes orders, and tells customers what became of them. It hears that like everybody else; only
 * when a step takes too long, or all is over, does it say so.
 */
final class Home {
  private final Context<ChoreographyMessage> context;
  private final ChoreographyConfig config;
  private final Plan plan;
  private final Memory memory;
  private final ServiceLog log;
  private final Progress progress;

  /** Steps that must not take for ever. */
  private final Alarms<Late> limits;

  Home(
      Context<ChoreographyMessage> context,
      ChoreographyConfig config,
      Plan plan,
      Memory memory,
      ServiceLog log) {
    this.context = context;
    this.config = config;
    this.plan = plan;
    this.memory = memory;
    this.log = log;
    this.progress = new Progress(context, plan);
    this.limits = new Alarms<>(context, "time limit", log::tell);
  }

  void start() {
    progress.begin();
    memory.wanted().forEach(id -> context.report(new Recorded(id)));
    for (Course course : memory.courses()) {
      course.stuck().forEach(step -> context.report(new SetAside(course.id(), step)));
    }
  }

  // Clients.

  void submit(NodeId client, Submit submit) {
    Session session = new Session(client, submit.life());
    RequestId request = new RequestId(session, submit.number());
    if (memory.replies().begin(request)) {
      switch (submit.operation()) {
        case Order order -> place(new Wish(session, submit.number(), Optional.empty()), order);
        case Resume(String customer) -> resume(session, submit.number(), customer);
      }
    } else {
      memory
          .replies()
          .reply(request)
          .filter(wish -> wish.result().isPresent())
          .ifPresent(wish -> log.onceSafe(() -> send(wish)));
    }
  }

  private void place(Wish wish, Order order) {
    Txid id = memory.next();
    context.report(new Attempted(wish.session(), wish.number(), id));
    log.note(new Change.Accepted(id, wish));
    log.tell(new Placed(id, order));
  }

  private void resume(Session session, long number, String customer) {
    List<Course> aside =
        memory.courses().stream()
            .filter(course -> !course.stuck().isEmpty())
            .filter(
                course -> course.order().filter(it -> it.customer().equals(customer)).isPresent())
            .toList();
    aside.forEach(course -> log.tell(new Resumed(course.id())));
    answer(session, number, new OrdersResult.Resumed(aside.size()));
  }

  private void answer(Session session, long number, OrdersResult result) {
    log.note(new Change.Answered(new Wish(session, number, Optional.of(result))));
  }

  /** Unless the client was told something before. */
  private void answer(Txid id, OrdersResult result) {
    memory.wish(id).ifPresent(wish -> answer(wish.session(), wish.number(), result));
  }

  /** Tells a client what became of its wish. */
  void send(Wish wish) {
    Session session = wish.session();
    wish.result()
        .ifPresent(result ->
            context.send(session.client(), new Answer(session.life(), wish.number(), result)));
  }

  // Orders.

  /** Something has happened to an order. */
  void goOn(Course course) {
    Txid id = course.id();
    List<String> left = course.left();
    Optional<String> refusedBy = course.refusedBy();
    if (course.isOver()) {
      progress.over(id);
    } else if (refusedBy.isPresent()) {
      progress.backward(id, course.done().stream().filter(left::contains).toList());
      course.stuck().stream()
          .findFirst()
          .ifPresent(step -> answer(id, new OrdersResult.SetAside(step)));
      if (left.isEmpty()) {
        end(id, false, failure(course, refusedBy.get()));
      }
    } else {
      progress.forward(id, course.done());
      if (course.done().size() == plan.steps().size()) {
        end(id, true, new OrdersResult.Completed());
      }
    }
    watch(course);
  }

  /**
   * A step is only declared late while no refusal is known. A refusal that follows is that of the
   * pivot, which gives the order up, or came after the time limit.
   */
  private OrdersResult failure(Course course, String step) {
    return course.late().isPresent() && Timeouts.areReported(context)
        ? new OrdersResult.TimedOut(step)
        : new OrdersResult.Refused(step);
  }

  private void end(Txid id, boolean completed, OrdersResult result) {
    answer(id, result);
    log.tell(new Ended(id, completed));
  }

  /** The steps that an order waits for have a time limit, as long as it can be given up. */
  private void watch(Course course) {
    boolean hasTime = course.isUndecided() && !course.isGivenUp();
    List<Step> awaited = hasTime ? plan.ready(course.done()) : List.of();
    for (Step step : plan.steps()) {
      Late late = new Late(course.id(), step.name());
      if (!awaited.contains(step)) {
        limits.cancel(late);
      } else if (!limits.isSet(late)) {
        limits.set(late, plan.limit(step, config.patience()));
      }
    }
  }

  /** Tells of an event what concerns the order as a whole. */
  void report(Event event) {
    switch (event) {
      case Stuck(Txid id, String step) -> context.report(new SetAside(id, step));
      case Resumed(Txid id) -> context.report(new BusinessFact.Resumed(id));
      case Ended(Txid id, boolean completed) ->
          context.report(new BusinessFact.Ended(id, completed));
      case Event other -> {} // of a service, which reports it
    }
  }
}
