package dev.faultline.protocols.business;

import dev.faultline.protocols.orders.OrdersOperation.Order;
import dev.faultline.random.Distribution;
import dev.faultline.values.About;
import dev.faultline.values.DefinesWork;
import dev.faultline.values.NodeId;
import dev.faultline.values.Require;
import dev.faultline.values.Share;
import dev.faultline.values.Spelled;
import dev.faultline.values.Varied;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** A step of a workflow, with its compensation. {@link Plan} validates the steps together. */
@About("A step of each order.")
public record Step(
    @Spelled("do") @About("The name of the step.") String name,
    @About(
            "The name of its compensation, which runs when a later step fails; required for a"
                + " step before the pivot that takes a resource.")
        Optional<String> undo,
    @About("The service that executes it, one of services.") String at,
    @About("The steps that must finish first; the previous step if omitted, none if empty.")
        Optional<List<String>> after,
    @DefinesWork
        @About(
            "The amount and resource that it consumes, such as 1 item or 30 money. The order is refused if the balance is too low.")
        Optional<Amount> take,
    @DefinesWork
        @About("Whether the resource's balance is kept per customer or per item; item if omitted.")
        Optional<Owner> of,
    @DefinesWork @About("The share of orders that it refuses regardless of the balance.")
        Optional<Share> refuses,
    @About("The share of its compensations that fail until the order is resumed.")
        Optional<Share> undoFails,
    @About(
            "Whether it is the pivot: once it is executed nothing is compensated, and later"
                + " steps are retried until they succeed. The last step is the pivot if it has no"
                + " undo.")
        Optional<Boolean> pivot,
    @About(
            "Its timeout, after which the order is abandoned; the configuration's timeout if omitted. It applies neither to the pivot nor to later steps.")
        Optional<Duration> within,
    @DefinesWork
        @About(
            "How long the service takes to execute it, for any number of orders in parallel: a"
                + " duration or a distribution. A compensation takes no such time.")
        Optional<Distribution> duration,
    @About(
            "Whether its work stops when the order is abandoned; true if omitted. If false, it may"
                + " take effect after its caller gave up, as at an outside payment provider.")
        Optional<Boolean> cancellable,
    @About(
            "Whether its requests carry an idempotency key; true if omitted. If false, each retry or"
                + " redelivered event executes the step again.")
        Optional<Boolean> idempotencyKey,
    @About(
            "Whether the caller of a step that is not cancellable polls its status until it has"
                + " ended, and only then compensates it; false if omitted.")
        Optional<Boolean> statusQuery,
    @About(
            "The interval of a reconciliation job, which compensates late and duplicate executions"
                + " of the step; above 0, and no job if omitted.")
        Optional<Duration> reconcileEvery)
    implements Varied {
  private static final Duration DRAWN_RECONCILIATION = Duration.ofSeconds(1);

  public Step {
    after = after.map(List::copyOf);
    reconcileEvery.ifPresent(interval -> Require.positive("reconcileEvery", interval));
  }

  /** Creates a step that always succeeds and takes no resource. */
  static Step plain(String name, Optional<String> undo, String at) {
    return new Step(
        name,
        undo,
        at,
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty());
  }

  Step taking(Amount amount, Owner owner) {
    return new Step(
        name,
        undo,
        at,
        after,
        Optional.of(amount),
        Optional.of(owner),
        refuses,
        undoFails,
        pivot,
        within,
        duration,
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty());
  }

  /** Returns a copy for try-confirm-cancel: it has no predecessors and can be cancelled. */
  Step atOnce() {
    return new Step(
        name,
        undo.or(() -> Optional.of("cancel")),
        at,
        Optional.of(List.of()),
        take,
        of,
        refuses,
        Optional.empty(),
        Optional.empty(),
        within,
        duration,
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty());
  }

  /** Returns a copy for an atomic commit protocol, in which every step is rolled back alike. */
  Step inTransaction() {
    return new Step(
        name,
        Optional.of("roll-back"),
        at,
        after,
        take,
        of,
        refuses,
        Optional.empty(),
        Optional.empty(),
        within,
        duration,
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty());
  }

  Step asPivot() {
    return new Step(
        name,
        undo,
        at,
        after,
        take,
        of,
        refuses,
        undoFails,
        Optional.of(true),
        within,
        duration,
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty());
  }

  /**
   * Returns the key of the balance that this step changes for an order, such as {@code
   * "payment/money of customer k1"}; empty if it takes nothing.
   */
  public Optional<String> shelf(Order order) {
    return take.map(amount -> shelfPrefix(amount) + of.orElse(Owner.ITEM).in(order));
  }

  /** Returns the owner of a balance that {@link #shelf} named, such as {@code "customer k1"}. */
  String ownerOf(String shelf) {
    return shelf.substring(shelfPrefix(take.orElseThrow()).length());
  }

  private String shelfPrefix(Amount amount) {
    return at + "/" + amount.what() + " of ";
  }

  boolean isMarkedAsPivot() {
    return pivot.orElse(false);
  }

  /** Returns whether it takes a resource from the customer. */
  boolean charges() {
    return take.isPresent() && of.equals(Optional.of(Owner.CUSTOMER));
  }

  boolean isCancellable() {
    return cancellable.orElse(true);
  }

  boolean queriesStatus() {
    return !isCancellable() && statusQuery.orElse(false);
  }

  public boolean hasIdempotencyKey() {
    return idempotencyKey.orElse(true);
  }

  /**
   * Returns whether it can have an effect that no order accounts for: a late or a duplicate one.
   */
  boolean mayBeUnmatched() {
    return !hasIdempotencyKey() || (!isCancellable() && !queriesStatus());
  }

  /**
   * Returns versions of a slow step that are not cancellable, each with a countermeasure that keeps
   * a saga correct. A step that states any of these settings is left as it is.
   */
  @Override
  public List<Step> variants(List<NodeId> servers) {
    if (duration.isEmpty()
        || Stream.of(cancellable, idempotencyKey, statusQuery, reconcileEvery)
            .anyMatch(Optional::isPresent)) {
      return List.of();
    }
    Optional<Duration> interval = Optional.of(DRAWN_RECONCILIATION);
    return List.of(
        notCancellable(Optional.empty(), Optional.of(true), Optional.empty()),
        notCancellable(Optional.empty(), Optional.empty(), interval),
        notCancellable(Optional.of(false), Optional.empty(), interval));
  }

  private Step notCancellable(
      Optional<Boolean> key, Optional<Boolean> query, Optional<Duration> interval) {
    return new Step(
        name,
        undo,
        at,
        after,
        take,
        of,
        refuses,
        undoFails,
        pivot,
        within,
        duration,
        Optional.of(false),
        key,
        query,
        interval);
  }
}
