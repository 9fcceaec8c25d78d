package dev.faultline.isolation;

import java.util.Locale;
import org.apiguardian.api.API;

/** An assumption from which the order of a register's versions is inferred, as in Elle. */
@API(status = API.Status.STABLE)
public enum VersionOrderAssumption {
  /** A transaction's write to a key follows the version that it read. */
  WFR_KEYS,
  /** Each process observes the versions of a key in their order. */
  SEQUENTIAL_KEYS,
  /** Each key is linearizable. */
  LINEARIZABLE_KEYS;

  /** Returns the name on the command line, such as {@code wfr-keys}. */
  public String key() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
