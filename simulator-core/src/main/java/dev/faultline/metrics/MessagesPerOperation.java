package dev.faultline.metrics;

import dev.faultline.check.Ending;
import dev.faultline.check.Validation;
import dev.faultline.values.About;

/**
 * Messages sent in the fault phase for each operation that was due in it and succeeded: what a
 * success costs. Undecided when none succeeded.
 *
 * @param threshold what it is held to, a number
 */
@About("Messages for each operation that succeeds.")
public record MessagesPerOperation(Threshold threshold) implements Validation {
  public MessagesPerOperation {
    threshold.require(Threshold.Unit.NUMBER);
  }

  @Override
  public String name() {
    return "messagesPerOperation";
  }

  @Override
  public boolean readsHistory() {
    return false;
  }

  @Override
  public Judgement judge(Ending ending) {
    long operations = Traffic.of(ending).outcomes().ok();
    if (operations == 0) {
      return Measured.nothing("no operation succeeded");
    }
    String measured =
        Measured.decimal(ending.messages(), operations)
            + " messages for each of "
            + operations
            + " operations";
    return Measured.judgement(
        name(),
        threshold.admits((double) ending.messages() / operations),
        operations,
        measured,
        threshold.toString(),
        ending);
  }
}
