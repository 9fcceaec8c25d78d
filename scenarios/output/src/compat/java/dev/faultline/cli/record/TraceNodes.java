package dev.faultline.cli.record;

/**
 * @deprecated Use {@link TraceParticipantFinder}.
 */
@Deprecated
public final class TraceNodes extends TraceParticipantFinder {
  private TraceNodes() {}
}
