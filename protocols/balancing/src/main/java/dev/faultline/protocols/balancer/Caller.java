package dev.faultline.protocols.balancer;

import dev.faultline.node.Context;
import dev.faultline.protocols.balancer.calls.CallSettings;
import dev.faultline.protocols.balancer.calls.CircuitBreaker;
import dev.faultline.protocols.balancer.calls.HedgingPolicy;
import dev.faultline.protocols.balancer.calls.RetryBudget;
import dev.faultline.protocols.balancer.calls.RetryPolicy;
import dev.faultline.protocols.balancer.calls.RetryThrottle;
import dev.faultline.protocols.balancer.policy.Status;
import dev.faultline.protocols.client.Alarms;
import java.time.Duration;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Sees each request through its attempts: retries or hedges them as in gRPC A6, within one
 * deadline.
 */
final class Caller {
  private final Context<?> context;
  private final Dispatcher dispatcher;
  private final @Nullable RetryPolicy retries;
  private final @Nullable HedgingPolicy hedging;
  private final @Nullable RetryBudget budget;
  private final @Nullable RetryThrottle throttle;
  private final @Nullable CircuitBreaker breaker;
  private final Alarms<Exchange> nextAttempts;

  /** How many requests wait for a retry or have one open. */
  private int retrying;

  Caller(Context<?> context, Dispatcher dispatcher, CallSettings settings) {
    this.context = context;
    this.dispatcher = dispatcher;
    this.retries = settings.retries().orElse(null);
    this.hedging = settings.hedging().orElse(null);
    this.budget =
        settings.budget().map(its -> new RetryBudget(its, context.nanoTime())).orElse(null);
    this.throttle = settings.throttle().map(RetryThrottle::new).orElse(null);
    this.breaker = settings.breaker().map(its -> new CircuitBreaker(context, its)).orElse(null);
    this.nextAttempts = new Alarms<>(context, hedging == null ? "backoff" : "hedge", Exchange::due);
  }

  /**
   * A request that has not begun.
   *
   * @param firstNumber that of its first attempt
   * @param done hears once how it ended, by its deadline, unless it is cancelled
   */
  Exchange exchange(Demand demand, int firstNumber, long patienceNanos, Consumer<Answer> done) {
    return new Exchange(demand, firstNumber, context.nanoTime() + patienceNanos, done);
  }

  /** Asks the throttle first, which costs nothing. */
  private boolean affordsAnother() {
    return (throttle == null || throttle.allowsRetry())
        && (budget == null || budget.withdraw(context.nanoTime()));
  }

  /** One request on this hop; it hears how its attempts end. */
  final class Exchange implements Consumer<Answer> {
    private final Demand demand;
    private final int firstNumber;
    private final long deadlineNanos;
    private final Consumer<Answer> done;
    private @Nullable Attempt last;
    private int attempts;
    private int open;
    private int admittedIn;
    private long pauseNanos;
    private boolean hasAlarm;
    private boolean isRetrying;
    private boolean mayBeExecuted;

    private Exchange(Demand demand, int firstNumber, long deadlineNanos, Consumer<Answer> done) {
      this.demand = demand;
      this.firstNumber = firstNumber;
      this.deadlineNanos = deadlineNanos;
      this.done = done;
    }

    /** It may end before this returns. */
    void begin() {
      if (leftNanos() <= 0) {
        // An attempt would time out at once, and count against a host that is not to blame.
        done.accept(Answer.NONE);
        return;
      }
      if (breaker != null) {
        if (!breaker.admit()) {
          done.accept(Answer.BREAKER_OPEN);
          return;
        }
        admittedIn = breaker.period();
      }
      if (budget != null) {
        budget.deposit(context.nanoTime());
      }
      attempt();
    }

    private void attempt() {
      Attempt sent = dispatcher.dispatch(demand, firstNumber + attempts++, leftNanos(), last, this);
      if (sent == null) {
        failed(Answer.NO_HOST);
        return;
      }
      last = sent;
      open++;
      if (attempts > 1) {
        context.report(new BalancerFact.Repeated(demand.request(), attempts));
      }
      if (hedging != null && attempts < hedging.attempts()) {
        await(hedging.after());
      }
    }

    @Override
    public void accept(Answer answer) {
      open--;
      if (answer != Answer.SERVED) {
        failed(answer);
        return;
      }
      if (throttle != null) {
        throttle.succeeded();
      }
      end(answer);
    }

    private void failed(Answer answer) {
      mayBeExecuted |= answer.status() == Status.TIMED_OUT;
      boolean retryable = retries == null || answer.failure().isAmong(retries.on());
      if (retryable && throttle != null) {
        throttle.failed();
      }
      boolean goesOn = retryable && (backOff() || hedge());
      if (!goesOn && open == 0) {
        // Whoever hears of a failure may rely on it that nothing was done.
        end(mayBeExecuted ? unknown(answer) : answer);
      }
    }

    /** Plans a retry, if one is allowed and can begin before the deadline. */
    private boolean backOff() {
      if (retries == null || attempts == retries.attempts()) {
        return false;
      }
      pauseNanos = retries.pauseNanos(attempts, pauseNanos, context.random());
      boolean overflows = !isRetrying && retrying >= retries.maxConcurrent().most();
      if (pauseNanos >= leftNanos() || overflows || !affordsAnother()) {
        return false;
      }
      if (!isRetrying) {
        isRetrying = true;
        retrying++;
      }
      await(Duration.ofNanos(pauseNanos));
      return true;
    }

    /** Sends a hedge now, if one is allowed. */
    private boolean hedge() {
      if (hedging == null
          || attempts == hedging.attempts()
          || leftNanos() <= 0
          || !affordsAnother()) {
        return false;
      }
      attempt();
      return true;
    }

    private void await(Duration pause) {
      hasAlarm = true;
      nextAttempts.set(this, pause);
    }

    private void due() {
      hasAlarm = false;
      if (hedging != null) {
        hedge();
      } else if (leftNanos() > 0) {
        attempt();
      } else {
        end(Answer.NONE); // the node was paused
      }
    }

    private long leftNanos() {
      return deadlineNanos - context.nanoTime();
    }

    private Answer unknown(Answer latest) {
      if (leftNanos() <= 0) {
        return Answer.NONE;
      }
      return latest == Answer.RESET ? Answer.RESET : Answer.GAVE_UP;
    }

    private void end(Answer answer) {
      cancel();
      if (breaker != null) {
        breaker.ended(admittedIn, answer == Answer.SERVED);
      }
      done.accept(answer);
    }

    /** Gives up what is open or planned. */
    void cancel() {
      if (isRetrying) {
        isRetrying = false;
        retrying--;
      }
      if (hasAlarm) {
        nextAttempts.cancel(this);
      }
      for (Attempt attempt = last; open > 0 && attempt != null; attempt = attempt.earlier) {
        if (attempt.isOpen()) {
          dispatcher.cancel(attempt);
          open--;
        }
      }
    }
  }
}
