package dev.faultline.protocols.services.config;

import dev.faultline.values.Require;

/** Validates the settings that Kubernetes gives in whole seconds. */
final class WholeSecondsValidator {

  private static final int DAY = 86_400;

  private WholeSecondsValidator() {}

  static void require(String setting, int seconds, int least) {
    Require.between(setting, seconds, least, DAY);
  }
}
