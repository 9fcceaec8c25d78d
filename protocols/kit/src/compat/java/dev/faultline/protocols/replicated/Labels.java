package dev.faultline.protocols.replicated;

/**
 * @deprecated Use {@link LogEntryLabels}.
 */
@Deprecated
public final class Labels extends LogEntryLabels {
  private Labels() {}
}
