package dev.faultline.scenario.form;

/**
 * A note or warning about a data file.
 *
 * @param warning whether the data may have been misread; otherwise it describes what was read
 */
record DataFileDiagnostic(boolean warning, String text) {
  static DataFileDiagnostic note(String text) {
    return new DataFileDiagnostic(false, text);
  }

  static DataFileDiagnostic warning(String text) {
    return new DataFileDiagnostic(true, text);
  }
}
