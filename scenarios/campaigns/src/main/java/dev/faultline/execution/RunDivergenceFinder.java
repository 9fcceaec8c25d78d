package dev.faultline.execution;

import dev.faultline.execution.Verification.Finding.Different;
import dev.faultline.trace.TraceEntry;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Compares a run step by step with the output of a second run, and keeps the first difference. */
final class RunDivergenceFinder implements Execution.Witness {
  private static final String NOTHING = "nothing: the run is over";

  private final BufferedReader others;
  private @Nullable Different difference;
  private String eventText = "";
  private long event;

  /** Compares with the steps of another run, one per line as {@link #line} formats them. */
  RunDivergenceFinder(BufferedReader others) {
    this.others = others;
  }

  static String line(TraceEntry entry, long fingerprint) {
    return FingerprintFormat.text(fingerprint) + " " + TraceStepFormatter.of(entry);
  }

  @Override
  public void on(TraceEntry entry, long fingerprint) {
    if (difference == null) {
      String here = line(entry, fingerprint);
      String there = next();
      if (!here.equals(there)) {
        difference = between(entry, here, there);
      }
      if (entry instanceof TraceEntry.Handled handled) {
        event = handled.id();
        eventText = TraceStepFormatter.of(handled);
      }
    }
  }

  private @Nullable String next() {
    try {
      return others.readLine();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private Different between(TraceEntry entry, String here, @Nullable String there) {
    String mine = withoutFingerprint(here);
    String theirs = there == null ? NOTHING : withoutFingerprint(there);
    if (mine.equals(theirs)) {
      // A fingerprint covers all earlier events, so the previous event differed internally.
      String before = "fingerprint " + fingerprint(here) + " afterwards";
      String other = "fingerprint " + fingerprint(String.valueOf(there)) + " afterwards";
      return new Different(event, entry.time(), eventText, before, other);
    }
    if (entry instanceof TraceEntry.Handled handled) {
      return new Different(
          handled.id(), entry.time(), TraceStepFormatter.of(handled), mine, theirs);
    }
    return new Different(TraceStepFormatter.event(entry), entry.time(), eventText, mine, theirs);
  }

  private static String withoutFingerprint(String line) {
    return line.substring(line.indexOf(' ') + 1);
  }

  private static String fingerprint(String line) {
    int end = line.indexOf(' ');
    return end < 0 ? line : line.substring(0, end);
  }

  /** Returns the first difference, which may be a step of the other run after this one's end. */
  Optional<Different> difference(long end) {
    if (difference == null) {
      String there = next();
      if (there != null) {
        difference = new Different(event, end, eventText, NOTHING, withoutFingerprint(there));
      }
    }
    return Optional.ofNullable(difference);
  }
}
