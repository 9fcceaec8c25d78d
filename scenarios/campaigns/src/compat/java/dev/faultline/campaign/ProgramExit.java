package dev.faultline.campaign;

/**
 * @deprecated Use {@link SystemExitDetector}.
 */
@Deprecated
public final class ProgramExit extends SystemExitDetector {
  private ProgramExit() {}
}
