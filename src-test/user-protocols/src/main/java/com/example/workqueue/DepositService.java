package com.example.workqueue;

import dev.faultline.check.Model;
import dev.faultline.service.Key;
import dev.faultline.service.Service;
import dev.faultline.values.About;
import dev.faultline.values.Share;
import java.util.List;
import java.util.Optional;

/** The producers' view of the queue. */
public final class DepositService implements Service {
  /** The only operation. */
  @About("Queues a deposit, and returns the number of its task.")
  public record Deposit(
      @Key @About("any text") String account, @About("the sum to add") long amount) {}

  /** The task is durable, and will be carried out. */
  public record Ticket(long task) {}

  @Override
  public String name() {
    return "deposits";
  }

  @Override
  public String about() {
    return "Deposits that are queued now and booked later.";
  }

  @Override
  public List<Kind> kinds() {
    return List.of(
        Kind.writing(
            "deposit",
            Deposit.class,
            new Share(1),
            choose -> new Deposit(choose.key(), 1 + choose.number(100))));
  }

  /** The tickets of an account increase. */
  @Override
  public Optional<Model<?, ?, ?>> model() {
    return Optional.of(
        new Model<Long, Deposit, Ticket>() {
          @Override
          public Long initial() {
            return 0L;
          }

          @Override
          public Optional<Long> step(Long last, Deposit deposit, Ticket ticket) {
            return Optional.of(ticket.task()).filter(task -> task > last);
          }

          @Override
          public Long stepUnseen(Long last, Deposit deposit) {
            return last;
          }

          @Override
          public Object partition(Deposit deposit) {
            return deposit.account();
          }
        });
  }
}
