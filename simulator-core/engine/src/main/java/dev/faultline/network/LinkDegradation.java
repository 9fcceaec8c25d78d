package dev.faultline.network;

import dev.faultline.random.Distribution;
import dev.faultline.values.Share;
import java.util.Optional;

/**
 * A temporary degradation of some links, such as added latency or loss. Each value that is present
 * overrides the links' own setting.
 *
 * @param keepsRoute whether geographic distance and bandwidth limits still apply on top of the
 *     latency
 */
public record LinkDegradation(
    LinkFilter links,
    Optional<Distribution> latency,
    Optional<Share> loss,
    Optional<Share> duplicate,
    Optional<Share> corrupt,
    Optional<BurstLoss> burst,
    boolean keepsRoute) {
  /** Creates an override that also lifts geographic latency and bandwidth limits, for recovery. */
  public LinkDegradation(
      LinkFilter links,
      Optional<Distribution> latency,
      Optional<Share> loss,
      Optional<Share> duplicate,
      Optional<Share> corrupt,
      Optional<BurstLoss> burst) {
    this(links, latency, loss, duplicate, corrupt, burst, false);
  }

  LinkSettings applyTo(LinkSettings settings) {
    return new LinkSettings(
        latency.orElse(settings.latency()),
        loss.orElse(settings.loss()),
        duplicate.orElse(settings.duplicate()),
        corrupt.orElse(settings.corrupt()),
        burst.or(settings::burst),
        settings.fifo(),
        settings.bandwidth());
  }
}
