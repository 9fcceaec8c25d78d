package dev.faultline.campaign.publish;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * A problem that a campaign found, described for users.
 *
 * @param kind how it was found
 * @param check the violated check
 * @param name of the group, unique in the campaign
 * @param message what is wrong, in one sentence
 * @param details the invariant, the conflicting facts and the stack trace, as lines of text
 * @param seeds the first seeds that show it; empty when no seed is meant
 * @param count how many seeds show it
 * @param steps the number of required steps in the minimal scenario; empty if there is none
 * @param folder where its files are
 * @param replay the command that shows it again
 * @param goOn the command that continues shrinking; empty if nothing smaller was found or shrinking
 *     was off
 * @param headline what people read first: the anomaly where there is one, otherwise the message
 */
public record Finding(
    Kind kind,
    String check,
    String name,
    String message,
    String details,
    List<Long> seeds,
    long count,
    OptionalInt steps,
    Path folder,
    String replay,
    Optional<String> goOn,
    String headline) {
  private static final Path NO_FOLDER = Path.of("not written");

  /** The way in which a campaign found a problem. */
  public enum Kind {
    /** Seeds of the campaign failed. */
    FAILURE,
    /** A scenario of the regression corpus failed again. */
    GRAVEYARD,
    /** A handler or a check never returned. */
    HANG,
    /** A seed ran differently in another JVM. */
    NONDETERMINISM
  }

  public Finding {
    seeds = List.copyOf(seeds);
  }

  /** Returns the same for a campaign that keeps no files, with a command that needs none. */
  public Finding withoutFiles(String command) {
    return new Finding(
        kind,
        check,
        name,
        message,
        details,
        seeds,
        count,
        steps,
        NO_FOLDER,
        command,
        Optional.empty(),
        headline);
  }

  public boolean hasFolder() {
    return !folder.equals(NO_FOLDER);
  }

  /** Creates a finding without a command to continue shrinking. */
  public Finding(
      Kind kind,
      String check,
      String name,
      String message,
      String details,
      List<Long> seeds,
      long count,
      OptionalInt steps,
      Path folder,
      String replay) {
    this(
        kind,
        check,
        name,
        message,
        details,
        seeds,
        count,
        steps,
        folder,
        replay,
        Optional.empty(),
        message);
  }
}
