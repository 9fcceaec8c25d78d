package dev.faultline.simulation;

import org.apiguardian.api.API;

/** What a run keeps of its operations. Nothing that happens in it depends on that. */
@API(status = API.Status.STABLE)
public enum Retention {
  /** Each of them. */
  FULL,
  /** Counts and histograms, unless a check reads single operations. */
  SUMMARY
}
