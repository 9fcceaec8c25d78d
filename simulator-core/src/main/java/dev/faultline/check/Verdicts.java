package dev.faultline.check;

import java.util.List;
import org.apiguardian.api.API;

/** Where a check says what it found. */
@API(status = API.Status.STABLE)
public interface Verdicts {
  /**
   * The fact being judged, with its node, time and event: keep it to cite it later.
   *
   * @throws IllegalStateException at rest, when no fact is being judged
   */
  Sighting sighting();

  /**
   * The rule is broken.
   *
   * @param evidence the few facts that contradict each other, oldest first; the current one last,
   *     if there is one
   * @param format what is wrong, in one sentence, for {@code String.format} in the root locale
   */
  void violated(List<Sighting> evidence, String format, Object... args);
}
