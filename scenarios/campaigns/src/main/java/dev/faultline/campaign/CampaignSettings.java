package dev.faultline.campaign;

import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The limits of a campaign. They do not affect the result of any single seed.
 *
 * @param seeds to run, in order
 * @param time the wall-clock time after which no seed starts; empty for no limit
 * @param jobs how many seeds run at once; at least 1
 * @param stopAfter the number of failed seeds that ends the campaign; empty for no limit
 * @param hangTimeout the timeout after which a handler or a check counts as hanging
 */
public record CampaignSettings(
    Seeds seeds, Optional<Duration> time, int jobs, OptionalLong stopAfter, Duration hangTimeout) {
  /** Returns settings with one thread, the default hang timeout and no other limit. */
  public static CampaignSettings of(Seeds seeds) {
    return new CampaignSettings(
        seeds, Optional.empty(), 1, OptionalLong.empty(), Duration.ofSeconds(10));
  }

  public CampaignSettings within(Duration limit) {
    return new CampaignSettings(seeds, Optional.of(limit), jobs, stopAfter, hangTimeout);
  }

  /** Returns whether the time limit has passed since the given {@link System#nanoTime}. */
  public boolean isUp(long began) {
    return time.isPresent() && System.nanoTime() - began > time.get().toNanos();
  }

  /** Returns a copy with the time that is left since {@code began}, a {@link System#nanoTime}. */
  public CampaignSettings since(long began) {
    return time.map(limit -> within(limit.minusNanos(System.nanoTime() - began))).orElse(this);
  }

  /** Returns a copy for other seeds. */
  public CampaignSettings over(Seeds range) {
    return new CampaignSettings(range, time, jobs, stopAfter, hangTimeout);
  }

  CampaignSettings withoutTimeLimit() {
    return new CampaignSettings(seeds, Optional.empty(), jobs, stopAfter, hangTimeout);
  }

  public CampaignSettings stoppingAfter(long failures) {
    return new CampaignSettings(seeds, time, jobs, OptionalLong.of(failures), hangTimeout);
  }

  public CampaignSettings withJobs(int count) {
    return new CampaignSettings(seeds, time, count, stopAfter, hangTimeout);
  }
}
