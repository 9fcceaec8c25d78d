package dev.faultline.protocols.services.config;

import dev.faultline.values.About;
import dev.faultline.values.Defaults;
import dev.faultline.values.Inline;
import dev.faultline.values.Shorthand;
import java.util.List;

/** One step of an endpoint: a call, or calls that are made at once. */
@Shorthand("call")
public record CallStep(
    @Inline CallSpec single,
    @About("Calls that are made at once; the step ends when all of them have.")
        List<CallSpec> parallel) {

  @Defaults public static final CallStep DEFAULT = new CallStep(CallSpec.DEFAULT, List.of());

  public CallStep {
    parallel = List.copyOf(parallel);
    if (!parallel.isEmpty() && !single.equals(CallSpec.DEFAULT)) {
      throw new IllegalArgumentException(
          "parallel: must be the only key of its step; set the other keys on each call inside it");
    }
  }
}
