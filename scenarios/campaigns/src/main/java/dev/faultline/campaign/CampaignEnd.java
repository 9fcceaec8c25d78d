package dev.faultline.campaign;

import java.io.IOException;

/** Why a campaign ended. */
public sealed interface CampaignEnd {
  /** All seeds were run. */
  record AllSeeds() implements CampaignEnd {}

  /** The time limit was reached. */
  record TimeUp() implements CampaignEnd {}

  /** The limit on failed seeds was reached. */
  record EnoughFailures() implements CampaignEnd {}

  /** The user interrupted the campaign. */
  record Interrupted() implements CampaignEnd {}

  /** A handler or a check never returned. */
  record Stuck(Hang hang) implements CampaignEnd {}

  /**
   * A seed could not be run because of an internal error or a limit of the machine.
   *
   * @param seed the first such seed
   */
  record Broke(long seed, Throwable thrown) implements CampaignEnd {}

  /** A failure could not be written to disk. */
  record CannotWrite(IOException why) implements CampaignEnd {}
}
