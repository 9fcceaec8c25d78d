package dev.faultline.check;

import java.util.List;
import org.apiguardian.api.API;

/** A violation reporter: the callback through which an invariant reports violations. */
@API(status = API.Status.STABLE)
public interface Verdicts {
  /**
   * Returns the current fact with its node, time and event; keep it to cite it as evidence.
   *
   * @throws IllegalStateException in {@link Invariant#atRest}, where there is no current fact
   */
  Sighting sighting();

  /**
   * Reports a violation.
   *
   * @param evidence the few facts that contradict each other, oldest first; the current one last,
   *     if there is one
   * @param format what is wrong, in one sentence, for {@code String.format} in the root locale
   */
  void violated(List<Sighting> evidence, String format, Object... args);

  /** Reports a violation whose message has details or states the failure's signature. */
  default void violated(List<Sighting> evidence, ViolationMessage message) {
    violated(evidence, "%s", message.text());
  }
}
