package dev.faultline.metrics;

import dev.faultline.check.Ending;
import dev.faultline.check.Validation;
import dev.faultline.values.About;

/**
 * A gate on message cost: the messages sent in the fault phase per successful operation. It is
 * undecided if none succeeded.
 *
 * @param threshold the limit, a number
 */
@About("A limit on the number of messages per successful operation.")
public record MessagesPerOperation(Threshold threshold)
    implements Validation, StatedLimit.OfThreshold {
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
    long operations = ClientStatistics.of(ending).outcomes().ok();
    if (operations == 0) {
      return ThresholdResultBuilder.undecided("no operation succeeded");
    }
    String measured =
        ThresholdResultBuilder.decimal(ending.messages(), operations)
            + " messages for each of "
            + operations
            + " operations";
    return ThresholdResultBuilder.judgement(
        name(),
        threshold.admits((double) ending.messages() / operations),
        operations,
        measured,
        threshold.toString(),
        ending);
  }
}
