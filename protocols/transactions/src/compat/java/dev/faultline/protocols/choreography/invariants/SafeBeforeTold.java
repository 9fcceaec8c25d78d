package dev.faultline.protocols.choreography.invariants;

/**
 * @deprecated Use {@link DurableBeforePublishInvariant}.
 */
@Deprecated
public final class SafeBeforeTold extends DurableBeforePublishInvariant {
  public SafeBeforeTold(String protocol) {
    super(protocol);
  }
}
