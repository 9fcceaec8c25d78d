package dev.faultline.maelstrom.workload.set;

import dev.faultline.maelstrom.message.Json;
import dev.faultline.maelstrom.message.ReplySchema;
import dev.faultline.maelstrom.workload.Acknowledged;
import dev.faultline.maelstrom.workload.ClientSession;
import dev.faultline.maelstrom.workload.Step;
import dev.faultline.maelstrom.workload.set.SetOperation.Add;

/** The workload {@code g-set}. */
public final class GrowOnlySetWorkload extends SetWorkload {

  public GrowOnlySetWorkload() {
    super("element", "add", Add.class, Add::new);
  }

  @Override
  public String name() {
    return "g-set";
  }

  @Override
  public String about() {
    return "Maelstrom's workload of an eventually consistent set that only grows.";
  }

  @Override
  public ClientSession newSession() {
    return operation -> operation instanceof Add add ? add(add) : read("value");
  }

  /** Maelstrom's client of this workload takes no error as definite. */
  private static Step add(Add add) {
    return Step.call(
            Json.body("add").put("element", add.element()),
            ReplySchema.of("add_ok"),
            reply -> Step.okFrom(Acknowledged::new))
        .withIndefiniteErrors();
  }
}
