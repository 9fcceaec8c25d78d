package dev.faultline.simulation;

import org.apiguardian.api.API;

/**
 * A setting that does not do what it seems to, on the network or with the faults of a run.
 *
 * @param setting its path in the system's configuration
 * @param problem in words that follow a colon
 * @param refused is a scenario with it bad input? Otherwise it gets a warning
 */
@API(status = API.Status.STABLE)
public record Misfit(String setting, String problem, boolean refused) {
  /** The setting and its problem. */
  public String sentence() {
    return setting + ": " + problem;
  }
}
