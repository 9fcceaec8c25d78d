package dev.faultline.cli.terminal;

/**
 * @deprecated Use {@link DelayedProgressBar}.
 */
@Deprecated
public final class LateBar extends DelayedProgressBar {
  public LateBar(String task, Ink ink, boolean interactive) {
    super(task, ink, interactive);
  }
}
