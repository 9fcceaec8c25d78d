package dev.faultline.cli.shard;

import dev.faultline.campaign.Hang;
import dev.faultline.output.support.ExitCode;
import java.util.Optional;

/**
 * A seed that cannot be run to its end on a {@link RemoteExecutionCluster}: it hangs, exhausts the
 * heap or ends its JVM. The other seeds are still run.
 *
 * @param message says what happened and names the seed
 * @param isViolation whether the system under test is known to be the cause
 */
public record FatalSeed(long seed, String message, boolean isViolation, Optional<Hang> hang) {
  public int exitCode() {
    return isViolation ? ExitCode.NOT_AS_EXPECTED : ExitCode.INTERNAL_ERROR;
  }
}
