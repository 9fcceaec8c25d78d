package dev.faultline.cli.terminal;

/**
 * @deprecated Use {@link ClientLoadWarnings}.
 */
@Deprecated
public final class Clients extends ClientLoadWarnings {
  private Clients() {}
}
