package dev.faultline.maelstrom.workload.linkv;

import dev.faultline.check.Ending;
import dev.faultline.check.LinearizabilityValidation;
import dev.faultline.check.Validation;
import dev.faultline.history.Operation;
import dev.faultline.history.Outcome;
import dev.faultline.maelstrom.message.ErrorCode;
import dev.faultline.service.KvResult;
import java.util.Optional;

/**
 * The check {@code linearizable} of {@code lin-kv}. A read that is answered with error 20 or with
 * null found no value, which is wrong after an acknowledged write.
 *
 * @param jepsenCompatible whether such reads are left out: Maelstrom records the error as a
 *     failure, and Knossos accepts a read of nil in any state
 */
record LinKvCheck(boolean jepsenCompatible) implements Validation {
  private static final Outcome<?> NULL = new Outcome.Ok<>(new KvResult.Found(Optional.empty()));
  private static final Outcome<?> NO_KEY = new Outcome.Failed<>(ErrorCode.KEY_DOES_NOT_EXIST.key());

  @Override
  public String name() {
    return LinearizabilityValidation.NAME;
  }

  @Override
  public Judgement judge(Ending ending) {
    return new LinearizabilityValidation(new LinKvModel())
        .judge(ending.history().stream().map(this::interpreted).toList());
  }

  private Operation interpreted(Operation operation) {
    boolean foundNoValue =
        operation.operation() instanceof LinKvOperation.Read
            && (operation.outcome().equals(NULL) || operation.outcome().equals(NO_KEY));
    if (!foundNoValue) {
      return operation;
    }
    return new Operation(
        operation.id(),
        operation.client(),
        operation.process(),
        operation.operation(),
        jepsenCompatible ? NO_KEY : NULL,
        operation.intended(),
        operation.invoked(),
        operation.completed());
  }
}
