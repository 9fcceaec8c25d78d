package dev.faultline.recording;

/**
 * The part of a long run that is recorded: {@link #LENGTH} events from the first that reaches one
 * of the three bounds.
 *
 * @param event the number of an event
 * @param time a virtual time in nanoseconds
 * @param operation the id of an operation
 */
public record RecordingWindow(long event, long time, long operation) {
  public static final int LENGTH = 150_000;

  boolean hasBegun(long currentEvent, long now) {
    return currentEvent >= event || now >= time;
  }
}
