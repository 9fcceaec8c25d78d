package dev.faultline.scenario.form;

/**
 * A note or warning about a data file.
 *
 * @param warning whether the data may have been misread; otherwise it describes what was read
 */
record Remark(boolean warning, String text) {
  static Remark note(String text) {
    return new Remark(false, text);
  }

  static Remark warning(String text) {
    return new Remark(true, text);
  }
}
