package dev.faultline.scenario.form;

/**
 * Something that the user is told about a data file.
 *
 * @param warning may the figures differ from what was meant? Otherwise it says what was read
 */
record Remark(boolean warning, String text) {
  static Remark note(String text) {
    return new Remark(false, text);
  }

  static Remark warning(String text) {
    return new Remark(true, text);
  }
}
